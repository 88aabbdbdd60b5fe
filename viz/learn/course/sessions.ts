/** How long a lock lasts, and who knows that it has ended. */
import { type Lesson, type Part, right, wrong } from '../lesson.ts';

const layers = ['clients', 'sessions', 'locks', 'watches'] as const;

const session = {
  name: 'session',
  story: 'session-moves',
  layers: ['clients', 'sessions', 'locks'],
  steps: [
    {
      at: { line: 'killed', isJustBefore: true },
      headline: 'alice holds a lock',
      says: 'The lock is /lock, an ephemeral znode: it lasts as long as her session, drawn as a ring. She is connected to #1.',
      scene: ['alice holds', 'alice owns /lock', 'alice has a session', 'alice is connected to 1'],
      asks: 'Server #1 crashes. Does she keep the lock?',
      choices: [
        right('Yes', 'Each server knows her session.'),
        wrong('No', 'She does: she loses a connection, not her session.'),
      ],
    },
    {
      at: { line: 'sessionConnected' },
      headline: 'A connection is not a session',
      says: 'alice continues her session through #2, and still has the lock.',
      scene: ['1 is down', 'alice is connected to 2', 'alice holds'],
    },
  ],
} as const satisfies Part;

const expiry = {
  name: 'expiry',
  story: 'dead-client',
  layers,
  steps: [
    {
      at: { line: 'killed' },
      headline: 'The holder is dead',
      says: 'alice has died with the lock. bob waits for it: he has a watch on /lock, the dashed line.',
      scene: ['alice is dead', 'alice holds', 'bob watches /lock'],
      asks: 'Who removes the lock?',
      choices: [
        wrong('bob', 'bob cannot know whether alice is dead or slow.'),
        right('the leader', 'It ends a session that is silent for too long.'),
        wrong('it stays', 'An ephemeral znode ends with its session.'),
      ],
    },
    {
      at: { line: 'requestAnswered', by: 5 },
      headline: 'bob holds the lock',
      says: 'The end of her session deleted /lock, and bob has created it again.',
      scene: ['bob holds', '!alice holds', '!alice has a session'],
    },
  ],
} as const satisfies Part;

const lock = {
  name: 'lock',
  story: 'paused-client',
  layers,
  steps: [
    {
      at: { line: 'paused', by: 4 },
      headline: 'The holder is paused',
      says: 'alice has the lock. Her program stops for 10 s; her session ends after 4 s of silence.',
      scene: ['alice is paused', 'alice holds', 'alice has a session'],
      asks: 'Can bob get the lock meanwhile?',
      choices: [
        right('Yes', 'To the leader, a paused client looks dead.'),
        wrong('No', 'He can: her session ends while she is paused.'),
      ],
    },
    {
      at: { line: 'resumed', by: 4 },
      headline: 'Two clients, one lock',
      says: 'bob holds /lock. alice still believes that she does: her lock is dashed.',
      scene: ['bob holds', 'alice believes'],
      asks: 'She writes to a database now. Who can stop her?',
      choices: [
        wrong('ZooKeeper', 'Her write does not pass through ZooKeeper.'),
        right('only the database', 'ZooKeeper can only inform her later.'),
      ],
    },
    {
      at: { line: 'sessionEnded' },
      headline: 'She learns it too late',
      says: 'Each new lock is created with a larger zxid. So send that number with each write, and let the database refuse a smaller one than it has seen.',
      scene: ['bob holds', '!alice believes', 'alice is expired'],
    },
  ],
} as const satisfies Part;

const master = {
  name: 'master',
  story: 'cut-off-master',
  layers,
  steps: [
    {
      at: { line: 'partitioned' },
      headline: 'The master is cut off',
      says: 'alice is master of a job: she holds /master. Her server, #1, is cut off, but still answers her.',
      scene: ['alice holds', 'alice is connected to 1', 'sides 1|2,3', 'bob watches /master'],
      asks: 'Can there be two masters?',
      choices: [
        right('Yes', 'The leader does not hear her pings.'),
        wrong('No', 'There can: her pings reach #1, but not the leader.'),
      ],
    },
    {
      at: { line: 'requestAnswered', by: 5 },
      headline: 'Two masters',
      says: 'bob holds /master, and alice, still connected, does not know. Workers must refuse the commands of the older master.',
      scene: ['bob holds', 'alice believes', 'alice is connected to 1'],
    },
  ],
} as const satisfies Part;

export const sessions = {
  name: 'sessions',
  title: 'Sessions and locks',
  about: 'When a lock ends, and how two clients can both believe that they hold it.',
  minutes: 8,
  parts: [session, expiry, lock, master],
} as const satisfies Lesson;
