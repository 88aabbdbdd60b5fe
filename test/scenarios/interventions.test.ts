import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  type AuthoredStep,
  type Language,
  readIntervention,
  ScenarioError,
  tellError,
  withInterventions,
  writeIntervention,
} from '../../api/index.ts';
import { momentAt } from '../../scenarios/story/intervention/moments.ts';
import { interventionVerbs } from '../../scenarios/story/intervention/verbs.ts';
import { messageTypes } from '../../scenarios/story/words/messages.ts';
import { verbs } from '../../scenarios/story/verbs/all.ts';
import { targetNames } from '../../model/index.ts';

const ofClient = (verb: string) =>
  [`1s ${verb} 1`, { at: '1s', [verb]: 1 } as unknown as AuthoredStep] as const;
/** Texts, and the steps that they stand for. */
const pairs: readonly (readonly [string, AuthoredStep])[] = [
  ['1.24s kill 3', { at: '1.24s', kill: 3 }],
  ['1.24s/2 kill 3', { at: '1.24s', behind: 2, kill: 3 }],
  ['0s kill leader', { at: '0s', kill: 'leader' }],
  ['1240003us kill follower for 2s', { at: '1240003us', kill: 'a follower', for: '2s' }],
  ['1s kill 1,2', { at: '1s', kill: [1, 2] }],
  ['1s kill all', { at: '1s', kill: 'all' }],
  ['1s powerOff 3', { at: '1s', powerOff: 3 }],
  ['1s powerOff theLastToSync torn', { at: '1s', powerOff: 'the last to sync', unsynced: 'torn' }],
  ['1s restart 3', { at: '1s', restart: 3 }],
  [
    '1s restart 3 release 3.8.0 startup 1s listening 20ms',
    { at: '1s', restart: 3, release: '3.8.0', startup: '1s', listening: '20ms' },
  ],
  ['1s start 4', { at: '1s', start: 4 }],
  ['1s start 4,5 apart 100ms', { at: '1s', start: [4, 5], apart: '100ms' }],
  ['1s pause 3 for 2s', { at: '1s', pause: 3, for: '2s' }],
  ['1s resume observer', { at: '1s', resume: 'an observer' }],
  ['1s clock 3 rate 1.5', { at: '1s', clock: 3, rate: 1.5 }],
  ['1s clock aServer rate 0.5 jump -5s', { at: '1s', clock: 'a server', rate: 0.5, jump: '-5s' }],
  ['1s settle 1,2,3', { at: '1s', settle: [1, 2, 3] }],
  ['1s cut 1-3', { at: '1s', cut: [1, 3] }],
  ['1s cut 1>3', { at: '1s', cut: [1, 3], ways: 'one' }],
  ['1s cut leader-follower', { at: '1s', cut: ['leader', 'a follower'] }],
  ['1s forget 1-3', { at: '1s', forget: [1, 3] }],
  ['1s slow 1 200ms for 2s', { at: '1s', slow: 1, latency: '200ms', for: '2s' }],
  ['1s expire all', { at: '1s', expire: 'all' }],
  ['1s dropPackets 1-3 12.5', { at: '1s', dropPackets: [1, 3], percent: 12.5 }],
  ['1s dropPackets 1>3 10 for 5s', { at: '1s', dropPackets: [1, 3], ways: 'one', percent: 10, for: '5s' }],
  ['1s blockPort 3 quorum', { at: '1s', blockPort: 3, port: 'quorum' }],
  ['1s blockPort 3 election refuse', { at: '1s', blockPort: 3, port: 'election', refuse: true }],
  ['1s cut 1-3 port quorum', { at: '1s', cut: [1, 3], port: 'quorum' }],
  ['1s loseName 3', { at: '1s', loseName: 3 }],
  ['1s ownAddress 3 foreign', { at: '1s', ownAddress: 3, is: 'foreign' }],
  ['1s restoreName 3', { at: '1s', restoreName: 3 }],
  ['1s reconfig remove 1,2', { at: '1s', reconfig: { remove: [1, 2] } }],
  ['1s restart 3 myid 2', { at: '1s', restart: 3, myid: 2 }],
  ['1s lag 1,2 500ms for 2s', { at: '1s', lag: [1, 2], upTo: '500ms', for: '2s' }],
  ['1s newAddress 3', { at: '1s', newAddress: 3 }],
  ['1s heal 1-3', { at: '1s', heal: [1, 3] }],
  ['1s heal all', { at: '1s', heal: 'all' }],
  [
    '1s partition 1,2|3,4,5 for 200ms',
    {
      at: '1s',
      partition: [
        [1, 2],
        [3, 4, 5],
      ],
      for: '200ms',
    },
  ],
  ['1s partition leader|follower', { at: '1s', partition: [['leader'], ['a follower']] }],
  ['1s delay 1-3 200ms', { at: '1s', delay: [1, 3], latency: '200ms' }],
  [
    '1s delay 1>3 1ms..200ms for 5s',
    { at: '1s', delay: [1, 3], ways: 'one', latency: '1ms..200ms', for: '5s' },
  ],
  ['1s delay 1-3 normal', { at: '1s', delay: [1, 3], latency: 'normal' }],
  ['1s flap 1-3 down 10ms up 20ms', { at: '1s', flap: [1, 3], down: '10ms', up: '20ms' }],
  ['1s bridge 3 among 1,2,3', { at: '1s', bridge: 3, among: [1, 2, 3] }],
  ['1s ring all', { at: '1s', ring: 'all' }],
  ['1s majoritiesRing 1,2,3,4,5', { at: '1s', majoritiesRing: [1, 2, 3, 4, 5] }],
  ['1s reset 1-3', { at: '1s', reset: [1, 3] }],
  ['1s hold 1>3', { at: '1s', hold: [1, 3] }],
  ['1s hold 1>3 notification as a', { at: '1s', hold: [1, 3], message: { type: 'notification' }, as: 'a' }],
  [
    '1s hold leader>3 ack zxid=1.2 #2 as a for 1s',
    { at: '1s', hold: ['leader', 3], message: { type: 'ack', zxid: '1.2' }, nth: 2, as: 'a', for: '1s' },
  ],
  [
    '1s hold 1>3 connectResponse session="7"',
    { at: '1s', hold: [1, 3], message: { type: 'connectResponse', session: '7' } },
  ],
  [
    '1s hold 1>3 ackEpoch currentEpoch=null',
    { at: '1s', hold: [1, 3], message: { type: 'ackEpoch', currentEpoch: null } },
  ],
  ['1s letGo a', { at: '1s', letGo: 'a' }],
  ['1s slowDisk 3 100ms', { at: '1s', slowDisk: 3, latency: '100ms' }],
  [
    '1s slowDisk 3 normal operations sync,append',
    { at: '1s', slowDisk: 3, latency: 'normal', operations: ['sync', 'append'] },
  ],
  [
    '1s failDisk 3 operations append failures 1',
    { at: '1s', failDisk: 3, operations: ['append'], failures: 1 },
  ],
  ['1s repairDisk 3', { at: '1s', repairDisk: 3 }],
  ['1s fillDisk 3 for 1s', { at: '1s', fillDisk: 3, for: '1s' }],
  ['1s freeDisk 3', { at: '1s', freeDisk: 3 }],
  ['1s loseDisk 3', { at: '1s', loseDisk: 3 }],
  ['1s flipByte 3 record 0', { at: '1s', flipByte: 3, of: { record: 0 } }],
  ['1s flipByte 3 cell currentEpoch', { at: '1s', flipByte: 3, of: { cell: 'currentEpoch' } }],
  ['1s flipByte 3 file snapshot.0', { at: '1s', flipByte: 3, of: { file: 'snapshot.0' } }],
  ['1s write 1 /a=1', { at: '1s', write: { through: 1, path: '/a', value: '1' } }],
  [
    '1s write leader /a/b="two words" client 2 session kept count 20 window 5',
    {
      at: '1s',
      write: {
        through: 'leader',
        path: '/a/b',
        value: 'two words',
        client: 2,
        session: 'kept',
        count: 20,
        window: 5,
      },
    },
  ],
  ['1s write 1 /a=', { at: '1s', write: { through: 1, path: '/a', value: '' } }],
  ['1s write 1 "/a=b"=c=d', { at: '1s', write: { through: 1, path: '/a=b', value: 'c=d' } }],
  ['1s read 1 /a', { at: '1s', read: { through: 1, path: '/a' } }],
  ['1s sync 1 client 2', { at: '1s', sync: { through: 1, client: 2 } }],
  ['1s open 1', { at: '1s', open: { through: 1 } }],
  ['1s close 1', { at: '1s', close: { through: 1 } }],
  ['1s create /a', { at: '1s', create: { path: '/a' } }],
  ['1s create "/a=b"', { at: '1s', create: { path: '/a=b' } }],
  [
    '1s create /a="two words" ephemeral sequential through 2 timeout 6s by alice',
    {
      at: '1s',
      create: {
        path: '/a',
        data: 'two words',
        ephemeral: true,
        sequential: true,
        through: 2,
        timeout: '6s',
        by: 'alice',
      },
    },
  ],
  ['1s create /a= container', { at: '1s', create: { path: '/a', data: '', container: true } }],
  ['1s create /a ttl 10s by 2', { at: '1s', create: { path: '/a', ttl: '10s', by: 2 } }],
  [
    '1s set /a=1 version 3 through leader',
    { at: '1s', set: { path: '/a', data: '1', version: 3, through: 'leader' } },
  ],
  ['1s delete /a version 0', { at: '1s', delete: { path: '/a', version: 0 } }],
  ['1s get /a watch sync by bob', { at: '1s', get: { path: '/a', watch: true, sync: true, by: 'bob' } }],
  ['1s children / watch', { at: '1s', children: { path: '/', watch: true } }],
  ['1s exists /a', { at: '1s', exists: { path: '/a' } }],
  ['1s watch /a below', { at: '1s', watch: { path: '/a', below: true } }],
  ['1s closeSession', { at: '1s', closeSession: {} }],
  ['1s isolate 1 with 1,2 expires', { at: '1s', isolate: 1, with: [1, 2], expires: true }],
  ['1s moveClient 1 leader', { at: '1s', moveClient: 1, to: 'leader' }],
  ...['disconnect', 'loseRequest', 'loseReply', 'commitLate'].map(ofClient),
  ['1s on 2nd get: kill 1', { at: '1s', on: '2nd get', kill: 1 }],
  ['1s killClient by alice', { at: '1s', killClient: { by: 'alice' } }],
  ['1s pauseClient by alice for 5s', { at: '1s', pauseClient: { by: 'alice' }, for: '5s' }],
];

function mistakeIn(text: string, language: Language = 'en'): string {
  try {
    readIntervention(text);
    return 'no mistake';
  } catch (error) {
    if (error instanceof ScenarioError) return tellError(error, language, 'story.yaml');
    throw error;
  }
}

const time = fc.nat(10_000_000_000).map((us) => momentAt(us).at);
const target = fc.oneof(fc.integer({ min: 1, max: 255 }), fc.constantFrom(...targetNames, 'the rest'));
const pair = fc.tuple(target, target);
const action: fc.Arbitrary<object> = fc.oneof(
  fc.record({ kill: target, for: time }, { requiredKeys: ['kill'] }),
  fc.record(
    { restart: fc.array(fc.integer({ min: 1, max: 255 }), { minLength: 2, maxLength: 4 }), startup: time },
    { requiredKeys: ['restart'] },
  ),
  fc.record({ cut: pair, ways: fc.constant('one'), for: time }, { requiredKeys: ['cut'] }),
  fc.record({ delay: pair, latency: fc.oneof(time, fc.constant('normal')) }),
  fc.record({
    partition: fc.array(fc.array(target, { minLength: 1, maxLength: 3 }), { minLength: 1, maxLength: 3 }),
  }),
  fc.record(
    {
      clock: target,
      rate: fc.integer({ min: 1, max: 999_999 }).map((ppm) => ppm / 1_000),
      jump: time.map((one) => `-${one}`),
    },
    { requiredKeys: ['clock', 'rate'] },
  ),
  fc.record(
    {
      hold: pair,
      message: fc.record(
        {
          type: fc.constantFrom(...messageTypes),
          text: fc.string({ minLength: 1, maxLength: 20 }),
          number: fc.integer(),
          flag: fc.boolean(),
        },
        { requiredKeys: ['type'] },
      ),
      nth: fc.integer({ min: 1, max: 1_000_000 }),
      as: fc.constantFrom('a', 'held-2'),
    },
    { requiredKeys: ['hold'] },
  ),
  fc.record({
    write: fc.record(
      {
        through: target,
        path: fc.constantFrom('/a', '/a/b=c', '/x:y'),
        value: fc.string({ maxLength: 30 }),
        client: fc.integer({ min: 1, max: 255 }),
      },
      { requiredKeys: ['through', 'path', 'value'] },
    ),
  }),
);
const anyStep = fc
  .tuple(time, fc.option(fc.nat(1_000_000)), action)
  .map(
    ([at, behind, what]) =>
      ({ at, ...(behind === null ? {} : { behind }), ...what }) as unknown as AuthoredStep,
  );
/** What the shape of a step refuses, no text says either. */
const isPossible = (step: AuthoredStep): boolean =>
  !JSON.stringify(step).match(/\\u00|:"0s"/) &&
  !Object.is((step as { readonly message?: { readonly number?: number } }).message?.number, -0);

describe('an intervention as a text', () => {
  it.each(pairs)('%s', (text, step) => {
    expect(readIntervention(text)).toEqual(step);
    expect(writeIntervention(step)).toBe(text);
  });

  it('and as a step are the same, whatever it is', async () => {
    await fc.assert(
      fc.property(anyStep.filter(isPossible), (step) => {
        expect(readIntervention(writeIntervention(step))).toEqual(step);
      }),
      { numRuns: 500 },
    );
  });

  it('has every verb of the format but expectations, waits and multi; each is in the table once', () => {
    const listed = interventionVerbs.map(({ verb }) => verb);
    const inStoriesOnly: readonly string[] = ['expect', 'waitFor', 'multi'];
    expect(listed.toSorted()).toEqual(verbs.filter((verb) => !inStoriesOnly.includes(verb)).toSorted());
  });

  it('has a usage that says what may follow', () => {
    const usage = (verb: string) => interventionVerbs.find((one) => one.verb === verb)?.usage;
    expect(usage('cut')).toBe('cut A-B|A>B [port election|quorum] [refuse] [for TIME]');
    expect(usage('powerOff')).toBe('powerOff SERVERS [lost|prefix|torn] [for TIME]');
    expect(usage('hold')).toBe('hold A>B [MESSAGE] [FIELD=VALUE …] [#N] [as NAME] [for TIME]');
    expect(usage('write')).toBe('write SERVER PATH=VALUE [client N] [session own|kept] [count N] [window N]');
  });

  it('takes what may follow in any order, and blanks as they come', () => {
    expect(readIntervention('  1s  hold 1>3 as a  #2 commit ')).toEqual({
      at: '1s',
      hold: [1, 3],
      message: { type: 'commit' },
      nth: 2,
      as: 'a',
    });
  });

  it('cannot say everything that a step can', () => {
    const steps: readonly AuthoredStep[] = [
      { after: 'appended', kill: 1 },
      { at: '1s', expect: { leader: 1 } },
      { at: '1s', delay: [1, 2], latency: { exponential: '2ms' } },
    ];
    for (const step of steps) expect(() => writeIntervention(step)).toThrow(TypeError);
  });

  it('has its moment to the microsecond', async () => {
    expect([0, 1, 1_240_000, 1_240_003, 61_000_000].map((us) => momentAt(us, 0))).toEqual([
      { at: '0s' },
      { at: '0.000001s' },
      { at: '1.24s' },
      { at: '1.240003s' },
      { at: '61s' },
    ]);
    expect(momentAt(5, 2)).toEqual({ at: '0.000005s', behind: 2 });
    await fc.assert(
      fc.property(fc.nat(3_600_000_000_000), (us) => {
        const text = writeIntervention({ ...momentAt(us, 1), kill: 1 });
        expect(readIntervention(text)).toEqual({ ...momentAt(us, 1), kill: 1 });
      }),
    );
  });
});

describe('an error in an intervention names its place and what was expected', () => {
  const mistakes: readonly (readonly [string, string])[] = [
    ['', '--do "":1:1: expected a step, such as "1.24s kill 3"'],
    [
      'soon kill 3',
      '--do "soon kill 3":1:1: expected a time (1.24s, or 1.24s/2 for after two events of that time), found "soon"',
    ],
    ['-1s kill 3', '--do "-1s kill 3":1:1: "-1s" is negative: virtual time begins at 0s'],
    [
      '1.0000001s kill 3',
      '--do "1.0000001s kill 3":1:1: "1.0000001s" is too precise: the smallest unit is a microsecond',
    ],
    [
      '1s/x kill 3',
      '--do "1s/x kill 3":1:4: expected the number of events of that time to wait for (0 to 1000000), found "x"',
    ],
    ['1s kil 3', '--do "1s kil 3":1:4: unknown verb "kil": did you mean "kill"?'],
    [
      '1s kill',
      `--do "1s kill":1:8: expected servers (an id, ids such as 1,2, all, leader, follower, observer, aServer, theLastToSync, rest), found the end; usage: kill SERVERS [for TIME]`,
    ],
    [
      '1s cut 1+3',
      '--do "1s cut 1+3":1:8: expected a link (1-3, or 1>3 for one way), found "1+3"; usage: cut A-B|A>B [port election|quorum] [refuse] [for TIME]',
    ],
    ['1s kill 3 fro 2s', '--do "1s kill 3 fro 2s":1:11: unknown word "fro": did you mean "for"?'],
    ['1s heal all for 2s', '--do "1s heal all for 2s":1:13: unexpected "for"; usage: heal [A-B|all]'],
    ['1s kill 3 for eternity', '--do "1s kill 3 for eternity":1:15: "eternity" is not a time'],
    ['1s kill 999', '--do "1s kill 999":1:9: 999 is out of range: expected 0 to 255'],
    [
      '1s kill 3 for 1s for 2s',
      '--do "1s kill 3 for 1s for 2s":1:22: "2s" repeats an earlier option; usage: kill SERVERS [for TIME]',
    ],
    ['1s clock 3', '--do "1s clock 3":1:10: "clock" also needs'],
    [
      '1s hold 1>3 comit',
      '--do "1s hold 1>3 comit":1:13: unknown message type "comit": did you mean "commit"?',
    ],
    ['1s write 1 /a', '--do "1s write 1 /a":1:12: expected a path and a value (/a=1), found "/a"'],
    ['1s write 1 /a="b', '--do "1s write 1 /a="b":1:15: this quotation mark is not closed'],
    ['1s write 1 a=1', '--do "1s write 1 a=1":1:12: "a" is not the path of a znode'],
    ['1s flipByte 3', '--do "1s flipByte 3":1:13: "flipByte" also needs'],
  ];

  it.each(mistakes)('%s', (text, message) => {
    expect(mistakeIn(text)).toContain(message);
  });

  it('for a text that is too long', () => {
    expect(mistakeIn(`1s set /a=${'x'.repeat(2_000_000)}`)).toContain('at most 2000000 characters are read');
    expect(mistakeIn(`1s set /a="${'x'.repeat(1_999_000)}"`)).toBe('no mistake');
  });

  it('in Chinese, too', () => {
    const incomplete = interventionVerbs
      .filter(({ verb, needs }) => needs.some((part) => part.otherwise === undefined) && verb !== 'close')
      .map(({ verb }) => `1s ${verb}`);
    const texts = [...mistakes.map(([text]) => text), '1s', '1s xyzzy 3', ...incomplete];
    for (const text of texts) {
      const message = mistakeIn(text, 'zh-CN');
      expect(message).toMatch(/[\u4e00-\u9fff]/);
      expect(message).not.toMatch(/undefined|\[object|[\u4e00-\u9fff][,:;?()]|[,;?()][\u4e00-\u9fff]/);
    }
  });

  it('is about the one that is to blame where the story cannot take it', () => {
    const story = { zablab: 3, ensemble: { servers: 3 }, steps: [{ at: '0s', start: 'all' }] } as const;
    const message = (interventions: readonly string[] | readonly AuthoredStep[]): string => {
      try {
        withInterventions(story, interventions);
        return 'no mistake';
      } catch (error) {
        if (error instanceof ScenarioError) return tellError(error, 'en');
        throw error;
      }
    };
    expect(message(['2s kill 1', '1s kill 9'])).toBe(
      '--do "1s kill 9":1:9: there is no server 9 (servers are 1, 2, 3)',
    );
    expect(message(['1s write 7 /a=1'])).toBe(
      '--do "1s write 7 /a=1":1:10: there is no server 7 (servers are 1, 2, 3)',
    );
    expect(message([{ at: '1s', cut: [1, 1] }])).toBe(
      '--do "1s cut 1-1": expected two different servers, found 1 twice',
    );
    expect(message(['1s letGo a'])).toBe('--do "1s letGo a":1:10: no step of this story holds a message');
  });
});
