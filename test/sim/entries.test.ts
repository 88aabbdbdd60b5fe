import { expect, it } from 'vitest';
import { listsOf, withOneOfMany, withoutEntry } from '../../sim/disk/entries.ts';

it('a record of many files reads as a plain one, and earlier versions stay as they were', () => {
  const versions: Readonly<Record<string, number>>[] = [{}];
  const plain: Readonly<Record<string, number>>[] = [{}];
  for (let step = 0; step < 300; step++) {
    const name = `snapshot.${step % 140}`;
    versions.push(withOneOfMany(versions[step] ?? {}, name, step));
    plain.push({ ...plain[step], [name]: step });
  }
  expect(versions.map(listsOf)).toEqual(plain.map(listsOf));
  expect(versions.map((one) => JSON.stringify(one))).toEqual(plain.map((one) => JSON.stringify(one)));
  const fresh = () => withOneOfMany(versions[300] ?? {}, 'last', 1);
  expect([fresh()['last'], 'last' in fresh(), Object.hasOwn(fresh(), 'other')]).toEqual([1, true, false]);
  expect(Object.keys(Object.freeze(fresh()))).toHaveLength(141);
  expect(withoutEntry(fresh(), 'last')).toEqual(plain[300]);
});
