/** Reads `documented.yaml`, and compares the JSON of a command with it. */
import { readFileSync } from 'node:fs';
import { parse } from 'yaml';
import { answerOf, builtProgram } from '../cli/host.ts';

type Lists = Readonly<Record<string, readonly string[]>>;
type Samples = Readonly<Record<string, Lists>>;

export const documented = parse(
  readFileSync(new URL('documented.yaml', import.meta.url), 'utf8'),
) as Readonly<
  Record<'exports' | 'flags' | 'names' | 'rareJson', Lists> &
    Record<'json' | 'slowJson', Samples> &
    Record<'profiles', readonly string[]>
>;

/** The stories and the configuration that the command lines name. */
export const inputs = {
  'split.yaml': `zablab: 3
ensemble: { servers: 4, variants: [half-is-a-quorum] }
steps: [{ at: 0s, partition: [[1, 2], [3, 4]] }, { at: 0s, start: all }]
until: 3s`,
  'roll.yaml': `zablab: 3
ensemble: { servers: 3, tickTime: 100 }
steps: [{ at: 0s, start: all }, { at: 1s, roll: all }]`,
  'idle.yaml': `zablab: 3
ensemble: { servers: 1 }
steps: [{ at: 0s, start: all }]
expect: [{ holds: [leader completeness] }]
until: 1s`,
  'zoo.cfg': 'tickTime=2000\ndataDir=/data\nclientPort=2181\n',
};

/** @param path - `.` is the document itself. @returns All objects at this path. */
const objectsAt = (document: object, path: string): readonly object[] =>
  path
    .split('.')
    .filter((key) => key !== '')
    .reduce<readonly object[]>(
      (objects, key) =>
        objects
          .flatMap((object): unknown[] => (key === '*' ? Object.values(object) : [Reflect.get(object, key)]))
          .filter((value) => value instanceof Object),
      [document],
    );

/** Runs a command with `--json`. @returns The fields that no object at their path has. */
export async function missingFields(
  words: readonly string[],
  fieldsByPath: Lists,
  directory: string,
): Promise<readonly string[]> {
  const terminal = { directory, env: process.env };
  const { out, err } = await answerOf(await builtProgram(), [...words, '--json'], terminal);
  if (out === '') throw new Error(err);
  const document = JSON.parse(out) as object;
  return Object.entries(fieldsByPath).flatMap(([path, fields]) =>
    fields
      .filter((field) => !objectsAt(document, path).some((object) => field in object))
      .map((field) => `${path} ${field}`),
  );
}
