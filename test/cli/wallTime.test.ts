import { expect, it } from 'vitest';
import { wallTime } from '../../cli/arguments/values.ts';

it.each([
  ['500ms', 500],
  ['0.001s', 1],
  ['1.5m', 90_000],
  ['1min', 60_000],
  ['720h', 2_592_000_000],
  ['721h', null],
  ['100us', null],
  ['0s', null],
  ['-1s', null],
  ['60', null],
])('a real time of %s is %s ms', (word, ms) => {
  expect(wallTime(word)).toBe(ms);
});
