/** Ephemeral znodes, parents and lists of children in histories, and the formats of other checkers. */
import { describe, expect, it } from 'vitest';
import { checkHistory } from '../../../clients/history/checkHistory.ts';
import { readHistory } from '../../../clients/history/readHistory.ts';
import { folderWith, zablab } from '../../cli/terminal.ts';

/** `a create /lock`, each after the reply to the one before. */
type Step = string | readonly [string, object];
const operationsOf = (steps: readonly Step[]): readonly object[] =>
  steps.map((step, index) => {
    const [words, more] = typeof step === 'string' ? [step, {}] : step;
    const [client, op, path] = words.split(' ');
    return { client, op, path, from: 2 * index, to: 2 * index + 1, ...more };
  });
const textOf = (steps: readonly Step[]): string =>
  operationsOf(steps)
    .map((one) => JSON.stringify(one))
    .join('\n');
const reasonsIn = (text: string, options = {}) =>
  checkHistory(readHistory(text, options)).findings.flatMap(({ reason }) => reason ?? []);

const lock = (client: string, more = {}): Step => [`${client} create /lock`, { vanishes: true, ...more }];
const queue: readonly Step[] = [
  'a create /q',
  ['a create /q/1', { ephemeral: true }],
  ['b create /q/2', { ephemeral: true }],
  ['b children /q', { children: ['2'] }],
];

it('a history without a reply has no verdict', () => {
  expect(checkHistory(readHistory(textOf([['a create /p', { to: null }]]))).isDecided).toBe(false);
});

describe.each<readonly [string, string | null, readonly Step[]]>([
  ['two owners, and the first one writes later', 'liveOwner', [lock('a'), lock('b'), 'a create /x']],
  [
    'its write is refused by the leader',
    'liveOwner',
    [lock('a'), lock('b'), ['a set /x', { result: 'NONODE' }]],
  ],
  ['the first one may have expired', null, [lock('a'), lock('b')]],
  ['it only reads later', null, [lock('a'), lock('b'), ['a exists /x', { result: 'NONODE' }]]],
  [
    'it writes in a new session',
    null,
    [lock('a', { session: 1 }), lock('b'), ['a create /x', { session: 2 }]],
  ],
  ['it has released the lock', null, [lock('a'), 'a delete /lock', lock('b'), 'a create /x']],
  ['the znode has a time to live', null, [lock('a', { ephemeral: false }), lock('b'), 'a create /x']],
  [
    'the end of one session frees no lock of another',
    'liveOwner',
    [lock('a'), 'a delete /lock', lock('b'), lock('c'), 'b create /x'],
  ],
  [
    'the lock is seen to be gone',
    'liveOwner',
    [lock('a'), ['b set /lock', { result: 'NONODE' }], 'a create /x'],
  ],
  ['its owner creates it again', 'liveOwner', [lock('a'), lock('a')]],
  ['its owner cannot delete it', 'liveOwner', [lock('a'), ['a delete /lock', { result: 'NONODE' }]]],
  ['the second in a queue misses the first', 'liveOwner', [...queue, 'a create /x']],
  ['the first in a queue may have expired', null, queue],
  ['or has left it', null, [...queue.slice(0, 3), 'a delete /q/1', ...queue.slice(3), 'a create /x']],
  ['a child of an ephemeral znode', 'noOrder', [lock('a', { ephemeral: true }), 'a create /lock/c']],
  [
    'a list of the root without an own child',
    'ownWriteMissing',
    ['a create /p', ['a children /', { children: [] }]],
  ],
  ['a parent is deleted before its child', 'noOrder', ['a create /p', 'a create /p/c', 'a delete /p']],
  ['and after it', null, ['a create /p', 'a create /p/c', 'a delete /p/c', 'a delete /p']],
  ['a child of a deleted parent', 'noOrder', ['a create /p', 'a delete /p', 'b create /p/c']],
  ['NONODE although the parent exists', 'noOrder', ['a create /p', ['b create /p/c', { result: 'NONODE' }]]],
  ['NOTEMPTY without a child', 'noChild', ['a create /p', ['a delete /p', { result: 'NOTEMPTY' }]]],
  [
    'NOTEMPTY after a create without a reply',
    null,
    [
      'a create /p',
      ['b create /p/n-', { sequential: true, to: null }],
      ['a delete /p', { result: 'NOTEMPTY' }],
    ],
  ],
  [
    'a list without an own child',
    'ownWriteMissing',
    ['a create /p', 'a create /p/c', ['a children /p', { children: [] }]],
  ],
  [
    'an old list of another client',
    null,
    ['a create /p', 'a create /p/c', ['b children /p', { children: [] }]],
  ],
  [
    'a list with a child that no client created',
    'noOrder',
    ['a create /p', ['a children /p', { children: ['c'] }]],
  ],
  ['a list of a znode that was there before', null, [['a children /p', { children: ['c'] }]]],
  [
    'any name and any value',
    null,
    [
      ['a create /服务,é#1', { value: '\u0001' }],
      ['a get /服务,é#1', { value: '\u0001' }],
    ],
  ],
  [
    'a multi without a reply creates only one of its possible names',
    null,
    [
      'a create /q',
      ['a create /q/n-0000000000', { value: 'x' }],
      'a delete /q/n-0000000000',
      ['a multi', { to: null, parts: [{ op: 'create', path: '/q/n-', value: 'y', sequential: true }] }],
      ['b get /q/n-0000000001', { value: 'y' }],
      ['b children /q', { children: ['n-0000000001'] }],
    ],
  ],
])('%s', (_name, reason, steps) => {
  it(`is judged: ${reason ?? 'holds'}`, () => {
    expect(reasonsIn(textOf(steps))).toEqual(reason === null ? [] : [reason]);
    expect(reasonsIn(JSON.stringify(operationsOf(steps), null, 2))).toEqual(reason === null ? [] : [reason]);
  });
});

describe('registers', () => {
  const entries = [
    [0, 'invoke', 'write', '1'],
    [0, 'ok', 'write', '1'],
    [1, 'invoke', 'cas', '[1 2]'],
    [1, 'fail', 'cas', '[1 2]'],
  ];
  const edn = entries
    .map(([process, type, f, value]) => `{:process ${process}, :type :${type}, :f :${f}, :value ${value}}`)
    .join('\n');
  const log = entries
    .map(([process, type, f, value]) => `INFO  jepsen.util - ${process}\t:${type}\t:${f}\t${value}`)
    .join('\n');

  it('a failed :cas did not happen in EDN, and found another value in a log', () => {
    expect(reasonsIn(edn)).toEqual([]);
    expect(reasonsIn(edn, { failedCas: 'mismatch' })).toContain('noOrder');
    expect(reasonsIn(log)).toContain('noOrder');
    expect(reasonsIn(log, { failedCas: 'nothing' })).toEqual([]);
    expect(reasonsIn(`${log}\t:connection-refused`)).toEqual([]);
  });

  it('may have an initial value', () => {
    const reads = (value: string): string =>
      `{:process 0, :type :invoke, :f :read}\n{:process 0, :type :ok, :f :read, :value ${value}}`;
    expect(reasonsIn(reads('0'))).not.toEqual([]);
    expect(reasonsIn(reads('0'), { initial: '0' })).toEqual([]);
    expect(reasonsIn(reads('nil'), { initial: '0' })).not.toEqual([]);
  });

  it('may have a long value', () => {
    expect(reasonsIn(`{:process 0, :type :invoke, :f :write, :value "${'x'.repeat(12_000_000)}"}`)).toEqual(
      [],
    );
  });
});

it.each([
  ['no operation', '{"history": 3}', [], 3],
  [
    'parts within parts',
    `{"client":1,"op":"multi","from":0,"parts":[${'{"parts":['.repeat(20_000)}${']}'.repeat(20_001)}`,
    [],
    2,
  ],
  ['an option of registers', textOf(['a create /x']), ['--initial', '0'], 2],
])('%s does not pass', async (_name, text, options, code) => {
  const folder = folderWith({ 'h.ndjson': text });
  expect((await zablab(['check-history', 'h.ndjson', ...options], { directory: folder.path })).code).toBe(
    code,
  );
  folder.remove();
});

it('a verdict of unknown is not a decision', () => {
  // Each write has a reader, and the last write cannot have the version that it reports.
  const operations = Array.from({ length: 8 }, (_, client) => [
    { client, op: 'set', path: '/x', value: `${client}`, from: 2, to: 3 },
    { client, op: 'get', path: '/x', value: `${client}`, from: 4, to: 5 },
  ]).flat();
  const first = { client: 'z', op: 'create', path: '/x', from: 0, to: 1 };
  const last = { client: 'z', op: 'set', path: '/x', version: 8, from: 6, to: 7 };
  const history = readHistory([first, ...operations, last].map((one) => JSON.stringify(one)).join('\n'));
  const report = checkHistory(history, { statesMax: 100 });
  expect(report).toMatchObject({ isOk: true, isDecided: false });
  expect(report.findings.filter(({ verdict }) => verdict === 'holds')).toEqual([]);
  expect(checkHistory(history)).toMatchObject({ isOk: false });
});
