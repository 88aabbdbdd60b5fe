/** `fits` takes short cuts, which must not change its answer. */
import { expect, it } from 'vitest';
import * as is from '../../scenarios/story/shape/typed.ts';

const plain = [null, true, -1, 0, 0.5, 1e21, '', 'a', [], {}];
const values = plain.flatMap((one) => [
  one,
  [one],
  [0, one],
  [one, one, one],
  { a: one },
  { b: one },
  { a: 0, b: one },
  { a: one, c: 1 },
]);
const shapes: readonly is.Typed<unknown>[] = [is.text, is.count, is.word('a'), is.anything].flatMap((one) => [
  one,
  is.orNull(one),
  is.listOf(one, 1, 2),
  is.byKey(one),
  is.object({ a: one }, { b: one }),
  is.exactly({ a: one }),
]);

it.each(shapes)('fits agrees with checked: %#', (shape) => {
  const passes = (value: unknown): boolean => {
    try {
      is.checked(shape, value);
      return true;
    } catch {
      return false;
    }
  };
  expect(values.filter((value) => is.fits(shape, value))).toEqual(values.filter(passes));
});
