/** Programs for the package of an earlier commit still compile and run. */
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { type Consumer, consumerOf } from '../../support/consumer.ts';
import { commits, goldenJson, goldenText } from '../../compat/golden.ts';

interface Entry {
  /** Names by the `typeof` of their values. */
  readonly values: Readonly<Record<string, readonly string[]>>;
  readonly types: Readonly<Record<string, ExportedType>>;
}

interface ExportedType {
  /** Type parameters without a default. */
  readonly parameters: number;
  /** Public fields. None are recorded for the state of the model, which follows ZooKeeper. */
  readonly fields: readonly string[];
}

const entries = commits.flatMap((commit) =>
  Object.entries(goldenJson(commit, 'exports.json') as Readonly<Record<string, Entry>>),
);
const moduleOf = (entry: string): string => entry.replace('.', 'zablab');

/** Names each type, and each of its fields, once: a line for each, so that the compiler names what is gone. */
const types = entries
  .flatMap(([entry, { types: exported }], index) => [
    `import type * as entry${index} from '${moduleOf(entry)}';`,
    ...Object.entries(exported).flatMap(([name, { parameters, fields }]) => {
      const type = `entry${index}.${name}${parameters === 0 ? '' : `<${Array(parameters).fill('any').join(', ')}>`}`;
      return [
        `export type T${index}_${name} = ${type};`,
        ...fields.map(
          (field) => `export type T${index}_${name}_${field.replace(/\W/g, '_')} = ${type}['${field}'];`,
        ),
      ];
    }),
  ])
  .join('\n');

const values = `${entries.map(([entry], index) => `import * as entry${index} from '${moduleOf(entry)}';`).join('\n')}
const kinds = [${entries.map((_, index) => `entry${index}`).join(', ')}].map((entry) =>
  Object.fromEntries(Object.entries(entry).map(([name, value]) => [name, typeof value])),
);
console.log(JSON.stringify(kinds));
`;

/**
 * Each commit has a program that uses its types in both directions. A line that ends with `// upgrading` contradicts a later
 * commit, such as one that reads an option to which that commit gives more values. docs/releases/0.3.0.md lists those,
 * and the compiler must refuse exactly them.
 */
const programs = Object.fromEntries(
  commits.map((commit) => [
    `types-of-${commit}.ts`,
    goldenText(commit, 'types.ts.txt').replaceAll(/^.* \/\/ upgrading$/gm, '// @ts-expect-error\n$&'),
  ]),
);

let project: Consumer;
// The programs were written for fast-check 4.
beforeAll(() => {
  project = consumerOf(
    {
      'types.ts': types,
      'values.ts': values,
      ...programs,
      'program.ts': goldenText('6ac6e70', 'program.ts.txt'),
    },
    undefined,
    'fast-check-4',
  );
});
afterAll(() => project.remove());

describe('the package', () => {
  it('has every type and field that it had, and the programs written for it compile', () => {
    expect(project.mistakes).toBe('');
  });

  it('exports every value that it exported, of the same kind', () => {
    const kinds = JSON.parse(project.run('values.js').stdout) as readonly Readonly<Record<string, string>>[];
    const expected = entries.map(([, entry]) =>
      Object.fromEntries(
        // Names of one letter are links between bundles. They have no types, and each build gives them to other values.
        Object.entries(entry.values).flatMap(([kind, names]) =>
          names.filter((name) => name.length > 1).map((name) => [name, kind]),
        ),
      ),
    );
    expect(kinds).toMatchObject(expected);
  });

  it('gives that program the results that it gave', () => {
    const { stdout, stderr } = project.run('program.js');
    expect(stderr).toBe('');
    expect(JSON.parse(stdout)).toEqual(goldenJson('6ac6e70', 'program.json'));
  });
});
