/** One order of all requests, on all keys; and what the checker says where it cannot tell. */
import { describe, expect, it } from 'vitest';
import { checkHistory, type HistoryReport } from '../../../clients/history/checkHistory.ts';
import { readHistory } from '../../../clients/history/readHistory.ts';
import { folderWith, zablab } from '../../cli/terminal.ts';
import { oneIn } from '../../support/amount.ts';
import { soundHistory, textOf, withWrongReply } from './drawHistory.ts';
import { hasTreeOrder } from './treeOracle.ts';

/** `a create /p`, each after the reply to the one before. */
type Step = string | readonly [string, object];
const operationsOf = (steps: readonly Step[]): readonly object[] =>
  steps.map((step, index) => {
    const [words, more] = typeof step === 'string' ? [step, {}] : step;
    const [client, op, path] = words.split(' ');
    return { client, op, path, from: 2 * index, to: 2 * index + 1, ...more };
  });
const check = (operations: readonly object[]): HistoryReport => checkHistory(readHistory(textOf(operations)));

const list = (client: string, names: string, more = {}): Step => [
  `${client} children /p`,
  { children: names.split(''), ...more },
];
const at = (from: number) => ({ from, to: from + 1 });
const [lost, ephemeral, during] = [{ to: null }, { ephemeral: true }, { from: 2, to: 5 }];
const twoChildren = ['a create /p', 'a create /p/a', 'a create /p/b'];
const overlapping: readonly Step[] = ['a create /p', ['a create /p/a', during], ['b create /p/b', during]];
const creates = (...paths: readonly string[]) => ({ parts: paths.map((path) => ({ op: 'create', path })) });
const NEVER = 'sequential consistency: noMoment';

it.each<readonly [string, string | null, readonly Step[]]>([
  ['a list with the second child alone', NEVER, [...twoChildren, list('b', 'b')]],
  ['old lists', null, [...twoChildren, list('b', ''), list('b', 'a'), list('b', 'ab')]],
  ['the second child after the first is deleted', null, [...twoChildren, 'a delete /p/a', list('b', 'b')]],
  ['and before that', NEVER, [...twoChildren, list('b', 'b'), 'a delete /p/a']],
  [
    'children that never met',
    NEVER,
    ['a create /p', 'a create /p/a', 'a delete /p/a', 'a create /p/b', list('b', 'ab')],
  ],
  [
    'a child after a later one is deleted',
    null,
    [...twoChildren, 'a delete /p/a', 'a delete /p/b', list('b', 'a')],
  ],
  ['a parent from before the history', NEVER, [...twoChildren.slice(1), list('b', 'b')]],
  ['either of two concurrent children', null, [...overlapping, list('c', 'b')]],
  ['but not both orders', NEVER, [...overlapping, list('c', 'b'), list('d', 'a')]],
  [
    'a child of a create without a reply may be missing',
    null,
    ['a create /p', ['a create /p/a', lost], 'a create /p/b', list('b', 'b')],
  ],
  [
    'unless it shows later',
    NEVER,
    ['a create /p', ['a create /p/a', lost], 'a create /p/b', list('b', 'b'), list('c', 'ab')],
  ],
  [
    'half of a multi',
    'atomicity: partOfMulti',
    ['a create /p', ['a multi', creates('/p/a', '/p/b')], list('b', 'b')],
  ],
  [
    'one of two ephemeral znodes of a session',
    NEVER,
    ['a create /p', ['a create /p/a', ephemeral], ['a create /p/b', ephemeral], list('b', 'b')],
  ],
  [
    'a delete without a reply, after a later write of its session',
    'sequential consistency: noOrder',
    [
      'a create /x',
      ['a delete /x', lost],
      'a create /y',
      'a exists /x',
      ['a exists /x', { result: 'NONODE' }],
    ],
  ],
  [
    'a deleted child that is listed a minute later, and created again',
    'timeliness: staleBeyondBound',
    [
      'a create /p',
      'a create /p/a',
      'a delete /p/a',
      list('b', 'a', at(60_000)),
      ['a create /p/a', at(70_000)],
    ],
  ],
  [
    'an ephemeral znode that is read a minute after it was gone',
    'timeliness: staleBeyondBound',
    ['a create /p', ['a create /p/a', ephemeral], list('b', 'a'), list('b', ''), list('c', 'a', at(60_000))],
  ],
  [
    'a multi that is refused without a cause',
    'linearizable writes: noOrder',
    ['a create /p', ['a multi', { ...creates('/p/a', '/p/b'), result: 'NODEEXISTS' }]],
  ],
  [
    'a check that passes with the wrong version',
    'linearizable writes: noOrder',
    ['a create /p', ['a multi', { parts: [{ op: 'check', path: '/p', ifVersion: 3 }] }]],
  ],
  [
    'NOTEMPTY after creates that cannot happen any more',
    'linearizable writes: noOrder',
    [
      'a create /p',
      ['a create /p/a', lost],
      ['a create /p/b', lost],
      ['a set /p/a', { result: 'NONODE' }],
      ['a set /p/b', { result: 'NONODE' }],
      ['a delete /p', { result: 'NOTEMPTY' }],
    ],
  ],
])('%s: %s', (_name, violation, steps) => {
  const { findings, isDecided } = check(operationsOf(steps));
  const violations = findings.flatMap(({ guarantee, reason }) =>
    reason === null ? [] : [`${guarantee}: ${reason}`],
  );
  expect({ violations, isDecided }).toEqual({
    violations: violation === null ? [] : [violation],
    isDecided: true,
  });
});

describe('a guarantee is not checked where an anomaly could hide', () => {
  const writes = (more: (version: number) => object): readonly Step[] => [
    'a create /x',
    ['a set /x', { value: '1', ...more(1) }],
    ['a set /x', { value: '2', ...more(2) }],
  ];
  const lock: Step = ['a create /l', { ...ephemeral, session: 1 }];
  const expired: Step = ['a exists /l', { session: 1, result: 'SESSIONEXPIRED' }];
  const seen = (ms: number): Step => ['b exists /l', at(ms)];
  const renewed: Step = ['a create /x', { session: 2 }];

  it.each<readonly [string, readonly string[], number, readonly Step[]]>([
    ['a write is overwritten', ['reliability: overwrittenWrite'], 0, writes(() => ({}))],
    ['versions count it', [], 0, writes((version) => ({ version }))],
    ['a read shows it', [], 0, [...writes(() => ({})), ['b get /x', { value: '1' }]]],
    ['the owner of a znode is silent', ['timeliness: silentOwner'], 0, [lock, seen(60_000)]],
    ['it is heard of later', [], 0, [lock, seen(60_000), ['a exists /l', { session: 1, ...at(70_000) }]]],
    ['it has just expired', [], 0, [lock, expired, seen(1_000)]],
    ['it has expired long ago', ['timeliness: outlivedSession'], 3, [lock, expired, seen(60_000)]],
    ['its client has a new session', ['timeliness: silentOwner'], 0, [lock, renewed, seen(30_000)]],
    ['and has had it for long', ['timeliness: outlivedSession'], 3, [lock, renewed, seen(600_000)]],
    [
      'another session has tried to take the lock',
      ['timeliness: silentOwner'],
      0,
      [lock, ['c create /l', { ...ephemeral, result: 'SESSIONEXPIRED' }], seen(60_000)],
    ],
    ['a lock changes hands', ['reliability: unexplainedEnd'], 0, [lock, ['b create /l', ephemeral]]],
    ['after its session has expired', [], 0, [lock, expired, ['b create /l', ephemeral]]],
    [
      'an old znode disappears',
      ['reliability: oldZnodeGone', 'timeliness: oldZnodeGone'],
      3,
      [list('a', 'a'), list('a', '')],
    ],
    ['a list has no names', ['sequential consistency: listWithoutNames'], 0, ['a children /p']],
  ])('%s', async (_name, gaps, code, steps) => {
    const folder = folderWith({ 'h.ndjson': textOf(operationsOf(steps)) });
    const result = await zablab(['check-history', 'h.ndjson', '--json'], { directory: folder.path });
    folder.remove();
    const { guarantees } = JSON.parse(result.out) as {
      guarantees: { name: string; gap: string | null; text: string }[];
    };
    const open = guarantees.filter(({ gap }) => gap !== null);
    expect({ code: result.code, gaps: open.map(({ name, gap }) => `${name}: ${gap}`) }).toEqual({
      code,
      gaps,
    });
    for (const { name, text } of open) {
      expect(text).toMatch(/^not checked: /);
      expect(result.err).toMatch(new RegExp(`${name} +not checked: `));
    }
  });
});

it('agrees with a check that tries every order', () => {
  const reasons = new Set<string | null>();
  for (const seed of oneIn(
    10,
    Array.from({ length: 1_500 }, (_, index) => index),
  )) {
    const number = Math.floor(seed / 10) + seed;
    const shape = {
      requests: 4 + (number % 5),
      clients: 2 + (number % 3),
      hasZxids: number % 11 < 4,
      lostPercent: 6 * (number % 7),
      endPercent: 15,
      lag: 3,
      overlap: number % 4,
    };
    const sound = soundHistory(String(seed), shape);
    for (const operations of [sound, withWrongReply(String(seed), sound)]) {
      const { isOk, isDecided, findings } = check(operations);
      const expected = { isOk: operations === sound || hasTreeOrder(operations), isDecided: true };
      expect({ isOk, isDecided }, textOf(operations)).toEqual(expected);
      for (const { reason } of findings) reasons.add(reason);
    }
  }
  expect(reasons).toContain('noMoment');
});

it.each([true, false])(
  'a long history needs few dead ends, and has a short witness (zxids: %s)',
  (hasZxids) => {
    const sound = soundHistory('1', {
      requests: 1_000,
      clients: 8,
      hasZxids,
      lostPercent: 0.5,
      endPercent: 1,
      lag: 10,
      overlap: 2,
    });
    const options = { statesMax: 20_000 };
    expect(checkHistory(readHistory(textOf(sound)), options)).toMatchObject({ isOk: true, isDecided: true });
    const mixed = operationsOf([
      ['x create /q', at(1_000)],
      ['x create /q/a', at(1_002)],
      ['x create /q/b', at(1_004)],
      ['y children /q', { children: ['b'], ...at(1_010) }],
    ]);
    const { findings } = checkHistory(readHistory(textOf([...mixed, ...sound])), options);
    expect(findings.find(({ reason }) => reason === 'noMoment')?.witness.map(({ line }) => line)).toEqual([
      1, 2, 3, 4,
    ]);
  },
);
