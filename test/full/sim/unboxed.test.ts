/** One boxed time or epoch changes the layout of some sixty fields, and costs a search 6 % of its time (`sim/data/unboxed.ts`). */
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { expect, it } from 'vitest';
import { binary } from '../../cli/host.ts';

/** The clock of the world takes the time of each event. Other times, such as `atUs`, also name fields of records that pass nothing on. */
const SMALL_FIELDS = ['nowUs', 'first', 'second', 'epoch'];

it('times and epochs stay small integers during a search', async () => {
  const search = 'fuzz --bugs fixed --runs 100 --seed t9 --workers 1'.split(' ');
  const { stdout } = await promisify(execFile)(
    process.execPath,
    ['--trace-generalization', binary, ...search],
    { maxBuffer: 2 ** 26 },
  );
  // V8 writes `s` for a small integer, and `d` for a boxed number.
  const boxed = [...stdout.matchAll(/\[generalizing\](\w+):s\{.*?\}->d/g)].map(([, field = '']) => field);
  // A zxid is too large for a small integer, so this shows that the trace was understood.
  expect(boxed).toContain('zxid');
  expect(boxed.filter((field) => SMALL_FIELDS.includes(field))).toEqual([]);
}, 120_000);
