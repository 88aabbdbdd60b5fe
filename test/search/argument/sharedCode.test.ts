/** The properties and the safety argument call no rule that they judge. */
import { globSync, readFileSync } from 'node:fs';
import { join, sep } from 'node:path';
import { expect, it } from 'vitest';
import { sharedCodeIn } from '../../../tools/check/sharedCode.ts';

const repository = join(import.meta.dirname, '../../..');

it('holds in the source', () => {
  const paths = globSync('{model/properties,search/argument}/**/*.ts', { cwd: repository });
  const found = paths.flatMap((path) =>
    sharedCodeIn(path.replaceAll(sep, '/'), readFileSync(join(repository, path), 'utf8')),
  );
  expect(paths.length).toBeGreaterThan(100);
  expect(found).toEqual([]);
});

it.each([
  [
    'search/argument/a.ts',
    "import { containsQuorum, epochOf } from '../../model/index.ts';",
    'containsQuorum',
  ],
  [
    'search/argument/a.ts',
    "import {\n  type Tree,\n  withTransaction as epochOf,\n} from '../../model/a.ts';",
    'withTransaction',
  ],
  ['model/properties/guards/a.ts', "import * as votes from '../../server/vote.ts';", '*'],
  ['model/properties/a.ts', "export { isSameVote } from '../server/vote.ts';", 'isSameVote'],
])('notices in %s: %s', (path, source, name) => {
  expect(sharedCodeIn(path, source)).toEqual([expect.stringContaining(`-> ${name} of model/`)]);
});

it('leaves types, constants and the reference server alone', () => {
  const source = [
    "import type { containsQuorum } from '../index.ts';",
    "import { CONFIG_PATH, type Server } from '../index.ts';",
    "import { isQuorum } from './reference/quorums.ts';",
  ].join('\n');
  expect(sharedCodeIn('model/properties/a.ts', source)).toEqual([]);
});
