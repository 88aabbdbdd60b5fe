/** What the order of all writes implies for reads, and what a history leaves open. */
import { expect, it } from 'vitest';
import { readHistory } from '../../../clients/history/readHistory.ts';
import { checkHistory } from '../../../clients/history/checkHistory.ts';

/** Each operation begins after the one before it. */
function brokenBy(...operations: readonly object[]) {
  const lines = operations.map((one, at) =>
    JSON.stringify({ client: 'a', path: '/x', from: 2 * at, to: 2 * at + 1, ...one }),
  );
  const { findings } = checkHistory(readHistory(lines.join('\n')));
  return findings.filter(({ verdict }) => verdict === 'broken').map(({ guarantee }) => guarantee);
}

const created = { op: 'create', value: '0' };
const reads = (value: string, more = {}) => ({ client: 'b', op: 'get', value, ...more });

it('a client that has seen the later write must see the earlier one', () => {
  const writes = [created, { op: 'set', value: '1' }, { ...created, path: '/ready' }];
  expect(brokenBy(...writes, reads('0', { path: '/ready' }), reads('0'))).toEqual(['sequential consistency']);
  expect(brokenBy(...writes, reads('0'), reads('0', { path: '/ready' }))).toEqual([]);
});

it('a read cannot show a write with a higher zxid than its own', () => {
  expect(brokenBy(created, { op: 'set', value: '1', zxid: 9 }, reads('1', { zxid: 5 }))).toEqual([
    'sequential consistency',
  ]);
});

it('exists cannot find a znode that was deleted below its zxid', () => {
  const exists = { client: 'b', op: 'exists', version: 0, zxid: 12 };
  expect(brokenBy({ ...created, zxid: 3 }, { op: 'delete', zxid: 9 }, exists)).toEqual(['reliability']);
});

it('a znode from before the history may have the value of a failed write', () => {
  expect(brokenBy({ op: 'set', value: 'v', ifVersion: 7, result: 'BADVERSION' }, reads('v'))).toEqual([]);
});

it('the path of a sequential create that failed may end in a slash', () => {
  expect(brokenBy({ ...created, path: '/no/', result: 'NONODE' })).toEqual([]);
});

it('an answered write is lost if the version of a later one does not count it', () => {
  const first = { op: 'set', value: '1', version: 1 };
  expect(brokenBy(created, first, { ...first, value: '2' })).toEqual(['linearizable writes']);
  // Only zxids show which of two concurrent writes was later.
  const [lost, other] = [
    { op: 'set', value: '1', to: 9, zxid: 5 },
    { ...first, client: 'b', value: '2' },
  ];
  expect(brokenBy(created, lost, { ...other, zxid: 6 })).toEqual(['linearizable writes']);
  expect(brokenBy(created, lost, { ...other, zxid: 4 })).toEqual([]);
});

it('a read that lacks a write of the same value shows it by its version', () => {
  const writes = [
    { ...created, zxid: 3 },
    { op: 'set', value: '0', version: 1, zxid: 5 },
  ];
  expect(brokenBy(...writes, reads('0', { version: 0, zxid: 5 }))).toEqual(['sequential consistency']);
  expect(brokenBy(...writes, reads('0', { version: 0, zxid: 4 }))).toEqual([]);
});

it('a write without a reply cannot overwrite a later write of its session', () => {
  const lost = { op: 'set', value: '1', result: 'CONNECTIONLOSS' };
  const later = { op: 'set', value: '2', zxid: 5 };
  expect(brokenBy(created, lost, later, reads('1', { zxid: 6 }))).toEqual(['sequential consistency']);
  expect(brokenBy(created, lost, later, reads('1', { zxid: 4 }))).toEqual([]);
  expect(brokenBy(created, lost, { ...later, client: 'c' }, reads('1', { zxid: 6 }))).toEqual([]);
});

it('a create without a reply may appear after a sync, but not after a write', () => {
  const lost = { ...created, result: 'CONNECTIONLOSS' };
  const appears = [{ op: 'exists', result: 'NONODE' }, { op: 'exists' }];
  const write = { op: 'delete', path: '/nothing', result: 'NONODE', zxid: 5 };
  expect(brokenBy(lost, { op: 'sync', zxid: 5 }, ...appears)).toEqual([]);
  expect(brokenBy(lost, write, ...appears)).toEqual(['sequential consistency']);
});
