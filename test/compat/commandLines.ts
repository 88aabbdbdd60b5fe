/** The command lines of an earlier commit, as tests. */
import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { expect, it } from 'vitest';
import { type Answer, binary } from '../cli/host.ts';
import { correctionOf, isOfFixedDelays } from './corrections.ts';
import { type copyOfFiles, goldenJson } from './golden.ts';
import { lossesIn, type Shape, shapeOf } from '../../tools/generate/pins/shape.ts';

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

function withInput(argv: readonly string[], lines: readonly string[], cwd: string): Answer {
  const options = { cwd, input: `${lines.join('\n')}\n`, encoding: 'utf8', timeout: 60_000 } as const;
  const { status, stdout, stderr } = spawnSync(process.execPath, [binary, ...argv], options);
  return { code: status ?? -1, out: stdout, err: stderr };
}

/** The name of a capsule has the seed and the first run that failed. Which run that is was never promised. */
const withoutRun = (name: string): string => name.replace(/-\d+-\d+-(?=\D)/, '-SEED-RUN-');

function isWritten(path: string): boolean {
  const names = existsSync(dirname(path)) ? readdirSync(dirname(path)) : [];
  return names.map(withoutRun).includes(withoutRun(basename(path)));
}

/**
 * Only a named profile promises what the runs of a seed are. In any other search, a few runs may now miss their failure, or have no fault.
 * @returns The same search with other seeds; nothing for any other line.
 */
function withOtherSeeds(argv: readonly string[]): readonly (readonly string[])[] {
  const isSearch = argv[0] === 'fuzz' || argv.includes('--fuzz');
  if (!isSearch || argv.includes('--profile') || argv.includes('--exec')) return [];
  const unseeded = argv.filter((word, at) => word !== '--seed' && argv[at - 1] !== '--seed');
  return Array.from({ length: 10 }, (_, index) => [...unseeded, '--seed', String(index + 2)]);
}

/** @returns Whether a search has found less than is expected of it. */
const hasFoundLess = ({ code }: Answer, expected: number): boolean =>
  (expected === 1 && code === 0) || (expected <= 1 && code === 3);

/** Adds a test for each line to the current suite. They run in one folder, in their order. */
export function testLines(commit: string, { directory, type }: ReturnType<typeof copyOfFiles>): void {
  const typed = goldenJson(commit, 'commands.json') as readonly Typed[];
  it.each(typed.map((one) => ({ ...one, line: one.argv.join(' ') })))(
    '$line',
    async ({ argv, interrupts = false, input, code, place = '', files = [], has = {}, shape = {} }) => {
      let answer = input === undefined ? await type(argv, { interrupts }) : withInput(argv, input, directory);
      const { code: corrected = code, empty = [], filled, hasOtherDigest } = correctionOf(argv.join(' '));
      for (const other of withOtherSeeds(argv))
        if (hasFoundLess(answer, corrected)) answer = await type(other);
      expect(answer.code, answer.err).toBe(corrected);
      expect(answer.err).toContain(place);
      for (const file of files) expect(isWritten(join(directory, file)), file).toBe(true);
      if (Object.keys({ ...has, ...shape }).length === 0) return;
      const document = JSON.parse(
        input === undefined ? answer.out : `[${answer.out.trim().replaceAll('\n', ',')}]`,
      ) as unknown;
      const kept = Object.entries({ ...shape, ...filled }).filter(
        ([path]) => !isOfFixedDelays(path) && !empty.some((list) => path.startsWith(`${list}[]`)),
      );
      expect(lossesIn(shapeOf(document), Object.fromEntries(kept))).toEqual([]);
      for (const list of empty) expect(document).toHaveProperty(list.replace('[]', '[0]'), []);
      const anyDigest: unknown = expect.stringMatching(/^[\da-f]{16}$/);
      const now = { ...has, ...(hasOtherDigest && { digest: anyDigest }) };
      expect(document).toMatchObject(
        corrected === code
          ? now
          : {
              ...now,
              ok: false,
              ...('verdict' in now && { verdict: corrected === 1 ? 'failed' : 'noVerdict' }),
            },
      );
    },
  );
}
