/** Histories that are wrong on purpose: each breaks one guarantee. */
import { describe, expect, it } from 'vitest';
import { checkHistory, type HistoryReport } from '../../../clients/history/checkHistory.ts';
import { readHistory } from '../../../clients/history/readHistory.ts';

const check = (text: string): HistoryReport => checkHistory(readHistory(text));

/** @returns What is broken, with the lines that show it. */
const brokenIn = (report: HistoryReport): Readonly<Record<string, readonly number[]>> =>
  Object.fromEntries(
    report.findings
      .filter(({ verdict }) => verdict === 'broken')
      .map(({ guarantee, witness }) => [guarantee, witness.map(({ line }) => line)]),
  );

const created = '{"client": "a", "op": "create", "path": "/x", "value": "0", "from": 0, "to": 1}';

describe('a history that is wrong on purpose', () => {
  it.each([
    [
      'linearizable writes',
      'two writers got the same version',
      [2, 3],
      `{"client": "a", "op": "set", "path": "/x", "value": "1", "version": 1, "from": 2, "to": 3}
{"client": "b", "op": "set", "path": "/x", "value": "2", "version": 1, "from": 4, "to": 5}`,
    ],
    [
      'linearizable writes',
      'a later write has a lower zxid',
      [2, 3],
      `{"client": "a", "op": "set", "path": "/x", "value": "1", "from": 2, "to": 3, "zxid": "1.9"}
{"client": "b", "op": "set", "path": "/x", "value": "2", "from": 4, "to": 5, "zxid": "1.8"}`,
    ],
    [
      'sequential consistency',
      'writes of one client were applied in another order',
      [2, 3],
      `{"client": "a", "op": "set", "path": "/x", "value": "1", "from": 2, "to": 6, "zxid": "1.9"}
{"client": "a", "op": "set", "path": "/x", "value": "2", "from": 3, "to": 5, "zxid": "1.8"}`,
    ],
    [
      'sequential consistency',
      'two clients saw concurrent writes in different orders',
      [1, 2, 3, 4, 6, 5, 7],
      `{"client": "a", "op": "set", "path": "/x", "value": "1", "from": 2, "to": 9}
{"client": "b", "op": "set", "path": "/x", "value": "2", "from": 2, "to": 9}
{"client": "c", "op": "get", "path": "/x", "value": "1", "from": 3, "to": 4}
{"client": "c", "op": "get", "path": "/x", "value": "2", "from": 5, "to": 6}
{"client": "d", "op": "get", "path": "/x", "value": "2", "from": 3, "to": 4}
{"client": "d", "op": "get", "path": "/x", "value": "1", "from": 5, "to": 6}`,
    ],
    [
      'atomicity',
      'a failed write was seen',
      [2, 3],
      `{"client": "a", "op": "set", "path": "/x", "value": "1", "ifVersion": 7, "from": 2, "to": 3, "result": "BADVERSION"}
{"client": "b", "op": "get", "path": "/x", "value": "1", "from": 4, "to": 5}`,
    ],
    [
      'atomicity',
      'a client saw half of a multi',
      [2, 3, 4],
      `{"client": "a", "op": "multi", "from": 2, "to": 3, "parts": [{"op": "set", "path": "/x", "value": "1"}, {"op": "create", "path": "/y", "value": "1"}]}
{"client": "b", "op": "get", "path": "/x", "value": "1", "from": 4, "to": 5}
{"client": "b", "op": "get", "path": "/y", "from": 6, "to": 7, "result": "NONODE"}`,
    ],
    [
      'single system image',
      'a client read a new value, then an old one',
      [2, 3, 4],
      `{"client": "a", "op": "set", "path": "/x", "value": "1", "from": 2, "to": 3}
{"client": "b", "op": "get", "path": "/x", "value": "1", "from": 4, "to": 5}
{"client": "b", "op": "get", "path": "/x", "value": "0", "from": 6, "to": 7}`,
    ],
    [
      'single system image',
      'a reply came from an older state',
      [2, 3],
      `{"client": "b", "op": "children", "path": "/", "from": 4, "to": 5, "zxid": "2.4"}
{"client": "b", "op": "children", "path": "/", "from": 6, "to": 7, "zxid": "2.3"}`,
    ],
    [
      'reliability',
      'a client did not find its own write',
      [2, 3],
      `{"client": "a", "op": "set", "path": "/x", "value": "1", "from": 2, "to": 3}
{"client": "a", "op": "get", "path": "/x", "value": "0", "from": 4, "to": 5}`,
    ],
    [
      'reliability',
      'a write is missing in a later state',
      [2, 3],
      `{"client": "a", "op": "set", "path": "/x", "value": "1", "from": 2, "to": 3, "zxid": "1.2"}
{"client": "b", "op": "get", "path": "/x", "value": "0", "from": 4, "to": 5, "zxid": "1.3"}`,
    ],
    [
      'timeliness',
      'data was a minute old',
      [2, 3],
      `{"client": "a", "op": "set", "path": "/x", "value": "1", "from": 2, "to": 3}
{"client": "b", "op": "get", "path": "/x", "value": "0", "from": 60000, "to": 60001}`,
    ],
  ])('%s: %s', (guarantee, _, lines, rest) => {
    const zxid = rest.includes('"1.2"') ? ', "zxid": "1.1"}' : '}';
    const report = check(`${created.replace(/\}$/, zxid)}\n${rest}\n`);
    expect(brokenIn(report)).toEqual({ [guarantee]: lines });
    expect(report.isOk).toBe(false);
  });
});

describe('what ZooKeeper allows', () => {
  it('is an old value for another client, also after a sync', () => {
    const report = check(`${created}
{"client": "a", "op": "set", "path": "/x", "value": "1", "from": 2, "to": 3}
{"client": "b", "op": "sync", "path": "/x", "from": 4, "to": 5}
{"client": "b", "op": "get", "path": "/x", "value": "0", "from": 6, "to": 7}`);
    expect(brokenIn(report)).toEqual({ 'reads after sync': [2, 3, 4] });
    expect(report.isOk).toBe(true);
  });

  it('is an old value in a new session', () => {
    const report = check(`${created}
{"client": "a", "op": "set", "path": "/x", "value": "1", "from": 2, "to": 3}
{"client": "b", "session": 1, "op": "get", "path": "/x", "value": "1", "from": 4, "to": 5}
{"client": "b", "session": 2, "op": "get", "path": "/x", "value": "0", "from": 6, "to": 7}`);
    expect(brokenIn(report)).toEqual({});
  });

  it('is a lost create that appears later', () => {
    const report =
      check(`{"client": "a", "op": "create", "path": "/l", "value": "a", "from": 0, "to": 1, "result": "CONNECTIONLOSS"}
{"client": "a", "op": "get", "path": "/l", "from": 2, "to": 3, "result": "NONODE"}
{"client": "a", "op": "get", "path": "/l", "value": "a", "from": 4, "to": 5}`);
    expect(brokenIn(report)).toEqual({});
  });

  it('is a znode that is missing before a multi deletes it, and a failed read of its children', () => {
    const report =
      check(`{"client": "a", "op": "get", "path": "/y", "from": 0, "to": 1, "result": "NONODE", "zxid": 5}
{"client": "a", "op": "children", "path": "/y", "from": 2, "to": 3, "result": "NONODE", "zxid": 5}
{"client": "a", "op": "get", "path": "/x", "value": "1", "from": 4, "to": 5, "zxid": 5}
{"client": "b", "op": "multi", "from": 4.5, "parts": [{"op": "delete", "path": "/y"}, {"op": "create", "path": "/x", "value": "2"}]}
{"client": "b", "op": "delete", "path": "/z", "from": 0, "to": 1, "result": "NONODE", "zxid": 5}`);
    expect(brokenIn(report)).toEqual({});
  });

  it('is an ephemeral znode that vanishes', () => {
    const report =
      check(`{"client": "a", "op": "create", "path": "/e", "value": "a", "vanishes": true, "from": 0, "to": 1, "zxid": 5}
{"client": "b", "op": "get", "path": "/e", "value": "a", "from": 2, "to": 3, "zxid": 5}
{"client": "b", "op": "get", "path": "/e", "from": 4, "to": 5, "result": "NONODE", "zxid": 6}
{"client": "b", "op": "create", "path": "/e", "value": "b", "vanishes": true, "from": 6, "to": 7, "zxid": 7}`);
    expect(brokenIn(report)).toEqual({});
  });
});
