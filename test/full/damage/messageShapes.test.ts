/** A message in a file of results is checked by the shape of its parameters. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { type Message, say } from '../../../api/message.ts';
import { languages } from '../../../scenarios/text/language.ts';
import { messageShapes } from '../../../cli/search/generated/messageShapes.ts';
import type { Shape } from '../../../scenarios/story/shape/shape.ts';
import { messageShapesSource } from '../../../tools/generate/source/messageShapes.ts';
import { repository } from '../../cli/host.ts';

it('the shapes agree with the types of the sentences; if not, run `npm run docs`', () => {
  expect(readFileSync(join(repository, 'cli/search/generated/messageShapes.ts'), 'utf8')).toBe(
    messageShapesSource,
  );
});

function anyOf(shape: Shape): fc.Arbitrary<unknown> {
  if (shape.kind === 'either') return fc.oneof(...shape.shapes.map(anyOf));
  if (shape.kind === 'list') return fc.array(anyOf(shape.of), { maxLength: 2 });
  if (shape.kind === 'word') return fc.constantFrom(...shape.words);
  if (shape.kind === 'number') return fc.constantFrom(-1, 0, 1, 7, 0.5, 1e21);
  if (shape.kind === 'anyText') return fc.constantFrom('', 'x', 'constructor');
  if (shape.kind === 'boolean') return fc.boolean();
  if (shape.kind !== 'record') return fc.constant(null);
  const fields = Object.entries(shape.keys).map(([key, of]) => [key, anyOf(of)] as const);
  return fc.record(Object.fromEntries(fields), { requiredKeys: [...shape.required] });
}

it.each(Object.entries(messageShapes))(
  '%s has a whole sentence for all that fits its shape',
  async (id, shape) => {
    await fc.assert(
      fc.property(anyOf(shape), fc.constantFrom(...languages), (params, language) => {
        // That sentence is about a claim which returns undefined.
        fc.pre(Reflect.get(params as object, 'idle') !== 'noResult');
        expect(say({ id, params } as Message, language)).not.toMatch(/NaN|undefined|Infinity|\[object /);
      }),
    );
  },
);
