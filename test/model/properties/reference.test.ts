import { describe, expect, it } from 'vitest';
import { recordOf } from '../../../model/server/database/record.ts';
import { applyToTree, emptyTree, withZnodes, znodesOf } from '../../../model/server/database/tree.ts';
import { firstSteps, stepAt, takenOver, withProposal } from '../../../model/properties/reference/order.ts';
import { judgeRead, judgeWrite } from '../../../model/properties/reference/replies.ts';
import { initialState } from '../../../model/properties/reference/state.ts';
import { newWatcher, onEvent, onReply } from '../../../model/properties/reference/watcher.ts';
import { execute, type Write } from '../../../model/properties/reference/writes.ts';
import type { TransactionBody } from '../../../model/znodes/tree/transaction.ts';
import { SharedMap } from '../../../sim/index.ts';
import { outcomeOf, runOf } from './playedStory.ts';
import { randomRequests } from './randomRequests.ts';
import { isFull } from '../../support/amount.ts';

const acl = [{ perms: 31, scheme: 'world', id: 'anyone' }];
const create = (path: string, flags = 0) => ({ type: 'create', path, data: '', acl, flags }) as const;
const created = (path: string, isEphemeral = false): TransactionBody => ({
  type: 'create',
  path,
  data: '',
  acl,
  parentCreations: -1,
  isEphemeral,
});
const record = (zxid: number, body: TransactionBody) =>
  recordOf(zxid, zxid, { type: 'service', session: 's', timeMs: 0, body });
const asked = (write: Write) =>
  ({ write, session: 'unsure', isNumbered: false, asker: null, isSettled: true }) as const;

function stepOf(steps: ReturnType<typeof firstSteps>, zxid: number) {
  const step = stepAt(steps, zxid);
  if (step === null) throw new Error(`no step at ${zxid}`);
  return step;
}

describe('the reference server', () => {
  const one = withProposal(firstSteps(), record(1, created('/a')), asked(create('/a')));
  const ok = { error: 'OK', body: { type: 'path', path: '/a' } } as const;

  it('changes nothing for a multi with a part that fails', () => {
    const multi = { type: 'multi', parts: [create('/a'), create('/a'), create('/b')] } as const;
    const { state, reply, changes } = execute(initialState, multi, 's', { zxid: 1, timeMs: 0 });
    const results = ['OK', 'NODEEXISTS', 'RUNTIMEINCONSISTENCY'].map((error) => ({ type: 'error', error }));
    expect([state, changes, reply.body]).toEqual([initialState, [], { type: 'results', results }]);
  });

  it.each([
    [-1, -1],
    [-2, 0],
  ] as const)('with the last version %d, sets version -2 to %d', (lastVersion, version) => {
    const first = { ...create('/a'), counters: { sequence: 0, version: -2 } };
    const write = { type: 'setData', path: '/a', data: '', version: -2 } as const;
    const before = withProposal(firstSteps(), record(1, created('/a')), asked(first));
    const after = withProposal(before, record(2, { ...write, version }), asked(write), lastVersion);
    expect(stepOf(after, 2).state.nodes.get('/a')?.version).toBe(version);
  });

  it('decides by the request, whatever the transaction says', () => {
    const two = withProposal(one, record(2, created('/a')), asked(create('/a')));
    expect(judgeWrite(stepOf(two, 1), 's', 1, { zxid: 1, ...ok })).toBe('held');
    expect(judgeWrite(stepOf(two, 2), 's', 2, { zxid: 2, ...ok })).toEqual({
      expected: 'NODEEXISTS',
      got: 'OK',
    });
  });

  it('accepts a refusal for a quota, and none for an ACL while all are open', () => {
    const replyTo = (error: 'QUOTAEXCEEDED' | 'NOAUTH') =>
      withProposal(one, record(2, { type: 'error', error }), asked(create('/b'))).last()?.reply?.error;
    expect([replyTo('QUOTAEXCEEDED'), replyTo('NOAUTH')]).toEqual([undefined, 'OK']);
  });

  it('follows a transaction whose request is unknown, and predicts the reads after it', () => {
    const step = stepOf(withProposal(firstSteps(), record(1, created('/a')), null), 1);
    const missing = { zxid: 1, error: 'NONODE', body: null } as const;
    const named = (path: string) => ({ zxid: 1, error: 'OK', body: { type: 'path', path } }) as const;
    expect(judgeWrite(step, 's', 1, named('/a'))).toBe('held');
    expect(judgeWrite(step, 's', 1, named('/b'))).toEqual({ expected: '/a', got: '/b' });
    expect(judgeWrite(step, 's', 1, missing)).toEqual({ expected: 'OK', got: 'NONODE' });
    expect(judgeRead(step, 's', { type: 'exists', path: '/a', watch: false }, missing, null)).toEqual({
      expected: 'OK',
      got: 'NONODE',
    });
  });

  it('names only the fields in which a reply differs', () => {
    const times = { czxid: 1, mzxid: 1, pzxid: 1, ctimeMs: 0, mtimeMs: 0 };
    const counts = { version: 2, cversion: 0, aversion: 0, dataLength: 0, numChildren: 0 };
    const body = { type: 'data', data: 'old', stat: { ...times, ...counts, ephemeralOwner: null } } as const;
    const get = { type: 'getData', path: '/a', watch: false } as const;
    expect(judgeRead(stepOf(one, 1), 's', get, { zxid: 1, error: 'OK', body }, null)).toEqual({
      expected: 'data "" and stat.version 0',
      got: 'data "old" and stat.version 2',
    });
  });

  it('takes back what the next leader lacks', () => {
    expect(
      takenOver(one, 0, 2 ** 32)
        .toJSON()
        .map(({ zxid, state }) => [zxid, state]),
    ).toEqual([
      [0, initialState],
      [2 ** 32, initialState],
    ]);
  });

  it('keeps a bounded number of steps', () => {
    let steps = one;
    for (let zxid = 2; zxid < 5_000; zxid++) steps = withProposal(steps, record(zxid, created('/a')), null);
    expect(steps.length).toBe(2_000);
  });

  it('finds an event that is missing, one without a watch, and one with the wrong zxid', () => {
    const committed = { steps: one, committedZxid: 1, modesCoexist: true };
    const exists = { type: 'exists', path: '/a', watch: true } as const;
    const absent = { zxid: 0, error: 'NONODE', body: null } as const;
    const watcher = onReply(newWatcher, exists, absent, stepOf(one, 0), committed)[0] ?? newWatcher;
    const event = { type: 'NodeCreated', path: '/a', zxid: 1 } as const;
    expect(onEvent(watcher, event, committed)[1]).toBe('held');
    expect(onEvent(watcher, { ...event, zxid: 2 }, committed)[1]).toEqual({
      expected: 'zxid 1',
      got: 'zxid 2',
    });
    expect(onEvent(newWatcher, event, committed)[1]).toEqual({ expected: 'no event', got: 'NodeCreated /a' });
    const pong = { zxid: 1, error: 'OK', body: null } as const;
    expect(onReply(watcher, { type: 'ping' }, pong, stepOf(one, 1), committed)[1]).toEqual({
      expected: 'NodeCreated /a',
      got: 'a reply',
    });
  });
});

it('all kinds of requests under faults violate nothing, and give each promise cases to judge', () => {
  const verdicts = Array.from({ length: isFull ? 20 : 5 }, (_, number) => {
    const story = randomRequests(number);
    const run = runOf(story);
    run.advance(story.untilMs * 1_000);
    return run.verdicts();
  }).flat();
  expect(verdicts.filter(({ mood, held }) => mood === 'always' && !held)).toEqual([]);
  for (const wanted of [
    'replies match the reference',
    'events match the reference',
    'writes keep their client order',
    'a live session does not expire',
    'a session resumes if it is open',
    'a silent session expires',
    'a watch fires',
  ]) {
    const own = verdicts.filter(({ name }) => name === wanted);
    expect([wanted, own.every(({ held }) => held), own.some(({ exercised }) => exercised > 0)]).toEqual([
      wanted,
      true,
      true,
    ]);
  }
});

it.each([
  ['lost packets still arrive late after the loss has ended', randomRequests(256), 3_000],
  ['3.4 has no /zookeeper/config', randomRequests(309, '3.4.14'), 1_200],
])('no false alarm because %s', (_, story, untilMs) => {
  expect(outcomeOf({ ...story, untilMs }).broken).toEqual([]);
});

it('servers share equal trees, but not one that was loaded from a snapshot', () => {
  const [first, second] = [record(1, created('/a', true)), record(2, created('/b'))];
  const sound = applyToTree(emptyTree(), first);
  const loaded = withZnodes(sound, { ...znodesOf(sound), ephemerals: SharedMap.empty() });
  const shared = applyToTree(sound, second);
  expect(znodesOf(applyToTree(loaded, second)).ephemerals.size).toBe(0);
  expect(applyToTree({ ...sound }, second)).toBe(shared);
  expect(znodesOf(shared).ephemerals.size).toBe(1);
});
