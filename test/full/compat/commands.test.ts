/** Whatever was typed at an earlier commit is understood, ends with the same exit code, and gives scripts the fields that they read. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { zablabProcess } from '../../cli/host.ts';
import { testLines } from '../../compat/commandLines.ts';
import { commits, copyOfFiles, goldenJson } from '../../compat/golden.ts';
import { lossesIn, type Shape, shapeOf } from '../../../tools/generate/pins/shape.ts';

interface TraceShape {
  readonly head: Shape;
  readonly row: Shape;
  /** Of the column `data`, by the kind of row. */
  readonly data: Readonly<Record<string, Shape>>;
}

describe.each(commits)('zablab of %s', (commit) => {
  const { directory, type } = copyOfFiles(commit);

  testLines(commit, { directory, type });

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
  const files = join(import.meta.dirname, '../../compat/golden/6ac6e70/files');
  const lines = [['list'], ['run', join(files, 'stories/fails.yaml')], ['run', join(files, 'wrong.yaml')]];
  const codes = await Promise.all(lines.map(async (argv) => (await zablabProcess(argv)).code));
  expect(codes).toEqual([0, 1, 2]);
});

/** The shape of a list of such values. */
const listOf = (shape: Shape): Shape =>
  Object.fromEntries(
    Object.entries(shape).map(([path, types]) => [/^\w/.test(path) ? `[].${path}` : `[]${path}`, types]),
  );
