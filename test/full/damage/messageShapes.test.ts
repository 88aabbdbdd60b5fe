/** A message in a file of results is checked by the shape of its parameters. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { messageShapesSource } from '../../../tools/generate/source/messageShapes.ts';
import { repository } from '../../cli/host.ts';

it('the shapes agree with the types of the sentences; if not, run `npm run docs`', () => {
  expect(readFileSync(join(repository, 'cli/search/generated/messageShapes.ts'), 'utf8')).toBe(
    messageShapesSource,
  );
});
