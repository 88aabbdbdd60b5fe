/** Whatever was typed at an earlier commit is understood, ends with the same exit code, and gives scripts the fields that they read. */
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { type Answer, binary, zablabProcess } from '../cli/host.ts';
import { commits, copyOfFiles, goldenJson } from './golden.ts';
import { lossesIn, type Shape, shapeOf } from './shape.ts';

/** One command line. Together they have every command, argument and option of the help pages. */
interface Typed {
  readonly argv: readonly string[];
  readonly interrupts?: true;
  /** Lines of standard input. The JSON lines that answer them are compared as a list. */
  readonly input?: readonly string[];
  readonly code: number;
  /** Where its input is wrong: what was typed before that has been understood. */
  readonly place?: string;
  /** What it wrote. */
  readonly files?: readonly string[];
  /** Fields of its JSON document in which its options show. */
  readonly has?: object;
  /** Of that document. */
  readonly shape?: Shape;
}

interface TraceShape {
  readonly head: Shape;
  readonly row: Shape;
  /** Of the column `data`, by the kind of row. */
  readonly data: Readonly<Record<string, Shape>>;
}

function withInput(argv: readonly string[], lines: readonly string[], cwd: string): Answer {
  const options = { cwd, input: `${lines.join('\n')}\n`, encoding: 'utf8', timeout: 60_000 } as const;
  const { status, stdout, stderr } = spawnSync(process.execPath, [binary, ...argv], options);
  return { code: status ?? -1, out: stdout, err: stderr };
}

describe.each(commits)('zablab of %s', (commit) => {
  const typed = goldenJson(commit, 'commands.json') as readonly Typed[];
  const { directory, type } = copyOfFiles(commit);

  it.each(typed.map((one) => ({ ...one, line: one.argv.join(' ') })))(
    '$line',
    async ({ argv, interrupts = false, input, code, place = '', files = [], has = {}, shape = {} }) => {
      const answer =
        input === undefined ? await type(argv, { interrupts }) : withInput(argv, input, directory);
      expect(answer.code, answer.err).toBe(code);
      expect(answer.err).toContain(place);
      for (const file of files) expect(existsSync(join(directory, file)), file).toBe(true);
      if (Object.keys({ ...has, ...shape }).length === 0) return;
      const document = JSON.parse(
        input === undefined ? answer.out : `[${answer.out.trim().replaceAll('\n', ',')}]`,
      ) as unknown;
      expect(lossesIn(shapeOf(document), shape)).toEqual([]);
      expect(document).toMatchObject(has);
    },
  );

  it('a trace has the rows and fields that it had', async () => {
    const recorded = goldenJson(commit, 'trace.json') as TraceShape;
    await type(['run', 'everything.yaml', '--trace', 'everything.ndjson']);
    const lines = readFileSync(join(directory, 'everything.ndjson'), 'utf8').trim().split('\n');
    const [head, ...rows] = lines.map((line) => JSON.parse(line) as { kind: string; data: unknown });
    expect(lossesIn(shapeOf(head), recorded.head)).toEqual([]);
    expect(lossesIn(shapeOf(rows), listOf(recorded.row))).toEqual([]);
    const losses = Object.entries(recorded.data).flatMap(([kind, shape]) => {
      const data = rows.filter((row) => row.kind === kind).map((row) => row.data);
      return lossesIn(shapeOf(data), listOf(shape)).map((loss) => `${kind}: ${loss}`);
    });
    expect(losses).toEqual([]);
  });
});

it('the process exits with the code of the command', async () => {
  const files = join(import.meta.dirname, 'golden/6ac6e70/files');
  const lines = [['list'], ['run', join(files, 'stories/fails.yaml')], ['run', join(files, 'wrong.yaml')]];
  const codes = await Promise.all(lines.map(async (argv) => (await zablabProcess(argv)).code));
  expect(codes).toEqual([0, 1, 2]);
});

/** The shape of a list of such values. */
const listOf = (shape: Shape): Shape =>
  Object.fromEntries(
    Object.entries(shape).map(([path, types]) => [/^\w/.test(path) ? `[].${path}` : `[]${path}`, types]),
  );
