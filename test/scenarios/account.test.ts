import { describe, expect, it } from 'vitest';
import { readStory, resolveScenario, runScenario } from '../../api/index.ts';
import { type Entry, together, verdictOf } from '../../scenarios/run/account/account.ts';
import { said, SESSION, storyOf } from './accounts.ts';
import { oneIn } from '../support/amount.ts';

const AT_3 = '{ at: 1s, create: { path: /a, through: 3 } }';

describe('a step', () => {
  /** The step that does not happen, its reason, and a step like it that does. `before` comes first in both stories. */
  const cases: readonly (readonly [missed: string, why: string, twin: string, before?: string])[] = [
    [
      'after: 5th leaderEstablished, kill: 1',
      'the event that it waits for',
      'after: leaderEstablished, kill: 1',
    ],
    [
      'after: leaderEstablished, wait: 1m, kill: 1',
      'came too late',
      'after: leaderEstablished, wait: 1s, kill: 1',
    ],
    [
      'then: 1s, pause: 2',
      'the event that it waits for',
      'at: 1s, pause: 2',
      '{ after: 5th leaderEstablished, kill: 1, optional: true }',
    ],
    ['at: 2s, resume: 2', 'nothing to act on', 'at: 2s, resume: 1', '{ at: 1s, pause: 1 }'],
    [
      'at: 2s, heal: [1, 2]',
      'nothing to act on',
      'at: 2s, heal: [1, 3]',
      '{ at: 1s, cut: [3, 1], ways: one }',
    ],
    [
      'at: 0s, failDisk: 1, operations: [truncate]',
      'no such operation',
      'at: 500ms, failDisk: 2, operations: [sync]',
      SESSION,
    ],
    ['at: 2s, slowDisk: 1, latency: 1s', 'no such operation', 'at: 500ms, slowDisk: 1, latency: 1s', SESSION],
    ['at: 1s, lag: leader, upTo: 1s', 'nothing to act on', 'at: 1s, lag: a follower, upTo: 1s'],
    ['at: 1s, lag: 3, upTo: 1s', 'nothing to act on', 'at: 1s, lag: 2, upTo: 1s'],
    ['at: 1s, partition: [[1, 2, 3], [1, 2, 3]]', 'nothing to act on', 'at: 1s, partition: [[1, 2], [2, 3]]'],
    ['at: 2s, closeSession: { by: 2 }', 'no such client', 'at: 2s, closeSession: { by: 1 }', SESSION],
    ['at: 2s, fillDisk: [1, 2]', 'no such operation', 'at: 500ms, fillDisk: 2', SESSION],
    ['at: 2s, killClient: { by: 2 }', 'no such client', 'at: 2s, killClient: { by: 1 }', SESSION],
    ['at: 1ms, kill: leader', 'nothing to act on', 'at: 1s, kill: leader'],
    ['at: 1ms, cut: [leader, 1]', 'nothing to act on', 'at: 1s, cut: [leader, 1]'],
    ['at: 1s, cut: [leader, 3]', 'nothing to act on', 'at: 1s, cut: [leader, 2]'],
    ['at: 2s, pause: 1', 'nothing to act on', 'at: 2s, pause: [1, 2]', '{ at: 1s, kill: 1 }'],
    ['at: 2s, loseDisk: 2', 'nothing to act on', 'at: 2s, loseDisk: 1', '{ at: 1s, kill: 1, for: 2s }'],
    [
      'at: 4s, flipByte: 1, of: { record: 0 }',
      'did not read its disk',
      'at: 4s, flipByte: 2, of: { record: 0 }',
      `${SESSION}, { at: 5s, restart: 2 }`,
    ],
    [
      'at: 2500ms, partition: [[3], [1, 2]], for: 1ms',
      'it affected no packet',
      'at: 2500ms, partition: [[3], [1, 2]], for: 1s',
    ],
    ['at: 2s, cut: [1, 2]', 'it affected no packet', 'at: 2s, cut: [1, 3]'],
    ['at: 2s, delay: [1, 2], latency: 5ms', 'it affected no packet', 'at: 2s, delay: [1, 3], latency: 5ms'],
    [
      'at: 2s, dropPackets: [1, 3], percent: 0, for: 1s',
      'nothing to act on',
      'at: 2s, dropPackets: [1, 3], percent: 1, for: 1s',
    ],
    ['at: 2s, clock: 3, rate: 1', 'nothing to act on', 'at: 2s, clock: 3, rate: 1.1'],
    ['at: 2500ms, pause: 1, for: 1ms', 'nothing was due', 'at: 2500ms, pause: 1, for: 1s'],
    ['at: 8s, kill: 1', 'last instant', 'at: 7999ms, kill: 1'],
    [
      'at: 2s, flipByte: 1, of: { record: 50 }',
      'nothing to act on',
      'at: 2s, flipByte: 1, of: { record: 0 }',
      `${SESSION}, { at: 3s, restart: 1 }`,
    ],
    ['at: 2s, reset: [1, 3]', 'nothing to act on', 'at: 2s, reset: [2, 3]', '{ at: 1s, kill: 1 }'],
    [
      'at: 1s, hold: [3, 1], message: { type: trunc }',
      'held nothing',
      'at: 1s, hold: [3, 1], message: { type: ping }',
    ],
    ['at: 0s, on: 2nd create, kill: 1', 'never fired', 'at: 0s, on: 1st create, kill: 1', SESSION],
    [
      'at: 0s, on: 1st create, kill: an observer',
      'nothing to act on',
      'at: 0s, on: 1st create, kill: a follower',
      SESSION,
    ],
    ['at: 2s, loseReply: 1', 'never fired', 'at: 0s, loseReply: 1', SESSION],
    ['at: 500ms, disconnect: 1', 'no such client', 'at: 2s, disconnect: 1', SESSION],
    ['at: 500ms, expire: 1', 'no such client', 'at: 2s, expire: 1', SESSION],
    ['at: 500ms, expire: all', 'no such client', 'at: 2s, expire: all', SESSION],
    [
      'at: 3s, moveClient: 1, to: 1',
      'did not connect',
      'at: 3s, moveClient: 1, to: 2',
      `${AT_3}, { at: 2s, kill: 1 }`,
    ],
    [
      'at: 3s, moveClient: all, to: 1',
      'did not connect',
      'at: 3s, moveClient: all, to: leader',
      `${AT_3}, { at: 2s, cut: [1, 2] }, { at: 2s, cut: [1, 3] }, { at: 2s, restart: 1 }`,
    ],
    [
      'at: 2s, on: get, moveClient: any, to: 1',
      'did not connect',
      'at: 2s, on: get, moveClient: any, to: 2',
      `${AT_3}, { at: 2s, kill: 1 }, { at: 3s, get: { path: /a } }`,
    ],
    [
      'at: 0s, on: create, hold: [3, 1], message: { type: trunc }, for: 1s',
      'held nothing',
      'at: 0s, on: create, hold: [3, 1], for: 1s',
      SESSION,
    ],
    [
      'at: 2001ms, disconnect: 1',
      'no such client',
      'at: 5s, disconnect: 1',
      `${SESSION}, { at: 2s, disconnect: 1 }`,
    ],
    ['at: 2s, isolate: 1', 'nothing to act on', 'at: 2s, heal: all'],
    ['at: 2s, create: { path: /b/c }', 'refused with NONODE', 'at: 2s, create: { path: /a/c }', SESSION],
    [
      'at: 2s, create: { path: /a }',
      'refused with NODEEXISTS',
      'at: 2s, create: { path: /a, sequential: true }',
      SESSION,
    ],
    [
      'at: 2s, set: { path: /a, data: x, version: 3 }',
      'refused with BADVERSION',
      'at: 2s, set: { path: /a, data: x, version: 0 }',
      SESSION,
    ],
    [
      'at: 2s, multi: { parts: [{ create: { path: /c } }, { check: { path: /b } }] }',
      'refused with NONODE',
      'at: 2s, multi: { parts: [{ create: { path: /c } }, { check: { path: /a } }] }',
      SESSION,
    ],
    [
      'at: 2s, get: { path: /b, watch: true }',
      'refused with NONODE',
      'at: 2s, exists: { path: /b, watch: true }',
    ],
    [
      'at: 2s, write: { path: /x, value: 1, through: 1 }',
      'no reply',
      'at: 2s, write: { path: /x, value: 1, through: 2, count: 3 }',
      '{ at: 1s, kill: 1 }',
    ],
    [
      'at: 2s, read: { path: /x, through: 1 }',
      'no reply',
      'at: 2s, read: { path: /x, through: 2 }',
      '{ at: 1s, kill: 1 }',
    ],
    ['at: 2s, open: { through: 1 }', 'no reply', 'at: 2s, open: { through: 2 }', '{ at: 1s, kill: 1 }'],
    ['at: 5s, create: { path: /b }', 'no reply', 'at: 1s, create: { path: /b }', '{ at: 2s, kill: [1, 2] }'],
    ['at: 8s, set: { path: /a, data: x }', 'no reply', 'at: 7s, set: { path: /a, data: x }', SESSION],
  ];

  it.each(oneIn(5, cases).map(([missed, why, twin, before]) => ({ missed, why, twin, before })))(
    '{ $missed } has not happened: $why',
    ({ missed, why, twin, before }) => {
      const after = (step: string) => said(storyOf([before ?? [], `{ ${step} }`].flat().join(', ')));
      expect(after(missed)).toMatch(new RegExp(`^noVerdict: the step \\{ ${missed.split(',')[0]}.*${why}`));
      expect(after(`${missed}, optional: true`)).toBe('passed');
      expect(after(twin)).toBe('passed');
    },
  );

  it('has happened if a leader has proposed its write, or it was lost with its connection', () => {
    const through = '{ at: 1s, create: { path: /a, through: 3 } }';
    const set = '{ at: 2s, set: { path: /a, data: x } }';
    expect(said(storyOf(`${through}, { at: 2s, pause: [1, 2] }, ${set}`, 'until: 3s'))).toBe('passed');
    expect(said(storyOf(`${through}, { at: 2s, kill: 3 }, ${set}`))).toBe('passed');
  });

  it('that is too large is refused, although it only loses its connection', () => {
    const step = { at: '1s', create: { path: '/a', data: 'x'.repeat(2_000) } };
    const story = {
      zablab: 3,
      ensemble: { servers: 3, juteMaxBuffer: 1_024 },
      steps: [{ at: '0s', start: 'all' }, step],
    };
    expect(said(resolveScenario(readStory(JSON.stringify(story)).scenario))).toMatch(
      /^noVerdict: .*refused with jute.maxbuffer/,
    );
  });

  it('need not be answered if the story expects that', () => {
    const steps = '{ at: 1s, kill: 1 }, { at: 2s, write: { path: /x, value: 1, through: 1 } }';
    expect(said(storyOf(steps, 'expect: [{ unanswered: [/x] }]'))).toBe('passed');
  });

  it('has the same digest when it is optional', () => {
    const digestOf = (mark: string) => runScenario(storyOf(`{ at: 1s, kill: 1${mark} }`)).digest;
    expect(digestOf(', optional: true')).toBe(digestOf(''));
  });
});

describe('an expectation', () => {
  it.each([
    'node: { path: /nowhere, at: running, data: x }',
    'value: { path: /x, at: running, is: 1 }',
    'value: { path: /x, at: 1, is: null }',
    'state: { running: LEADING }',
    'mode: { running: leader }',
    "zxid: { running: '9.9' }",
    'epoch: { running: 9 }',
    "log: { running: '9.9' }",
    'followers: everyone else',
    'holds: [a request is answered]',
  ])('{ %s } has nothing to judge when all servers are down', (claim) => {
    const steps = `{ at: 1s, kill: all }, { at: 2s, expect: { ${claim} } }, { at: 3s, start: all }`;
    expect(said(storyOf(steps))).toMatch(/^noVerdict: not checked: /);
  });

  it('does not judge the length of an outage that still lasts', () => {
    const limited = (until: string) =>
      said(storyOf('{ at: 1s, kill: 3 }', `until: ${until}, expect: [{ outage: { atMost: 5s } }]`));
    expect([limited('1.1s'), limited('3s')]).toEqual([
      expect.stringMatching(/^noVerdict: .*not ended yet/),
      'passed',
    ]);
  });

  it('whose event never comes is not checked', () => {
    expect(said(storyOf('{ after: 5th leaderEstablished, expect: { leader: 1 } }'))).toMatch(
      /^noVerdict: not checked: 1 leads/,
    );
  });

  it('that is not met outweighs what was missed', () => {
    expect(said(storyOf('{ at: 1ms, kill: leader }', 'expect: [{ leader: 1 }]'))).toMatch(
      /^failed: not met: 1 leads.*: the step/,
    );
  });
});

it.each([
  [
    '[/no/x]',
    '',
    'noVerdict: not checked: the write to /no/x was answered (each write to /no/x was refused)',
  ],
  ['all', '', expect.stringMatching(/^noVerdict.*refused/) as string],
  ['all', SESSION, 'passed'],
])('`answered: %s` needs a write that was not refused: %s', (paths, more, verdict) => {
  const steps = `{ at: 2s, create: { path: /no/x }, optional: true }, ${more}`;
  expect(said(storyOf(steps, `expect: [{ answered: ${paths} }]`))).toEqual(verdict);
});

it.each(['cut: [1, 3]', 'partition: [[1, 2], [3]]', 'clock: 3, jump: 5s', 'delay: [3, 1], latency: 1s'])(
  '%s needs server 3 to run at some time',
  (fault) => {
    const story = (more: string) =>
      resolveScenario(
        readStory(
          `{ zablab: 3, ensemble: { servers: 3 }, steps: [{ at: 0s, start: [1, 2] }, { at: 1s, ${fault} }${more}] }`,
        ).scenario,
      );
    expect(said(story(''))).toMatch(/^noVerdict: .*found nothing to act on/);
    expect(said(story(', { at: 2s, start: 3 }'))).toBe('passed');
  },
);

it('a cut to a server that never runs has happened if the others wait for their dials', () => {
  const text = `{ zablab: 3, ensemble: { servers: 3, release: 3.4.14 }, until: 30s,
    steps: [{ at: 0s, cut: [1, 3] }, { at: 0s, start: [1, 2] }] }`;
  expect(said(resolveScenario(readStory(text).scenario))).toBe('passed');
});

it('an empty expectation has nothing to judge', () => {
  expect(said(storyOf(SESSION, 'expect: [{ state: {} }]'))).toMatch(/^noVerdict: .*it is empty/);
});

describe('an account', () => {
  const entry = (kind: Entry['kind'], name: string, outcome: Entry['outcome']): Entry => ({
    kind,
    name,
    outcome,
    text: { en: name },
  });
  const judged = entry('property', 'any', 'seen');

  it('needs a claim that was judged', () => {
    expect(verdictOf([])).toBe('noVerdict');
    expect(verdictOf([entry('step', '1', 'seen')])).toBe('noVerdict');
    expect(verdictOf([judged])).toBe('passed');
  });

  it.each([
    ['missed', 'missed', 'noVerdict'],
    ['missed', 'seen', 'passed'],
    ['seen', 'bad', 'failed'],
    ['missed', 'bad', 'failed'],
  ] as const)('of a search with runs that are %s and %s is %s, in any order', (one, other, verdict) => {
    const runs = [one, other].map((outcome) => [judged, entry('step', '1', outcome)]);
    expect(verdictOf(together(...runs))).toBe(verdict);
    expect(verdictOf(together(...runs.toReversed()))).toBe(verdict);
  });
});

describe('a step that names an error', () => {
  const again = (more: string) => `${SESSION}, { at: 2s, create: { path: /a }, ${more} }`;

  it.each([
    [again('error: NODEEXISTS'), /^passed$/],
    [again('error: [OK, NODEEXISTS]'), /^passed$/],
    [again('error: NONODE'), /^failed: not met: .* gets NONODE; found: NODEEXISTS$/],
    [again('error: NONODE, optional: true'), /^failed/],
    [again('optional: false'), /^noVerdict: .*add "error: NODEEXISTS"/],
    [
      '{ at: 1s, create: { path: /a }, error: NODEEXISTS }, { at: 2s, create: { path: /a }, error: NODEEXISTS }',
      /^failed: [^;]*at: 1s[^;]*; found: it succeeded$/,
    ],
    ['{ at: 1s, get: { path: /a, sync: true }, error: NONODE }', /^passed$/],
    ['{ at: 1s, write: { path: /a, value: v }, error: NONODE }', /found: it succeeded$/],
    [
      '{ at: 1s, multi: { parts: [{ create: { path: /a } }, { delete: { path: /b } }] }, error: NONODE }',
      /^passed$/,
    ],
    ['{ after: truncated, delete: { path: /a }, error: NONODE }', /^noVerdict: .*never happened/],
  ])('%s', (steps, verdict) => {
    expect(said(storyOf(steps))).toMatch(verdict);
  });
});

it('servers that are all paused at the end give no verdict', () => {
  expect(said(storyOf('{ at: 2s, pause: all }'))).toContain('no server runs at the end');
  expect(said(storyOf('{ at: 2s, pause: all }', 'expect: [{ established: any }], until: 8s'))).toMatch(
    /^noVerdict/,
  );
});
