/** Waiting for a change, and waiting in line. */
import { type Lesson, type Part, right, wrong } from '../lesson.ts';

const watch = {
  name: 'watch',
  story: 'watch-misses',
  layers: ['logs', 'clients', 'watches'],
  steps: [
    {
      at: { line: 'killed', isJustBefore: true },
      headline: 'bob watches a znode',
      says: 'bob has a watch on /config, through server #1.',
      scene: ['bob watches /config', 'bob is connected to 1'],
      asks: '#1 crashes. While bob is away, alice deletes the znode and creates it again. How many events does he get?',
      choices: [
        wrong('none', 'His new server sees that the znode is newer than what he has read.'),
        right('one', 'He learns only that it has new data.'),
        wrong('two', 'A watch fires once, and keeps no list of changes.'),
      ],
    },
    {
      at: { line: 'watchFired' },
      headline: 'Two changes, one event',
      says: 'The log has "−config" and a new value. His watch has fired and is gone, so bob must read again.',
      scene: ['2: −config committed', '!bob watches /config', 'bob is connected to 2'],
    },
  ],
} as const satisfies Part;

const lostReply = {
  name: 'lost-reply',
  story: 'lost-create',
  layers: ['clients', 'locks'],
  steps: [
    {
      at: { line: 'requestLost' },
      layers: ['clients'],
      headline: 'A request without a reply',
      says: 'alice has asked for a place in a queue: a znode with a number. Her server has crashed before its reply.',
      scene: ['1 is down', 'alice is failed'],
      asks: 'She asks again. How many places will she have?',
      choices: [
        wrong('one', 'Only the reply was lost: the first request succeeded.'),
        right('two', 'The first request succeeded.'),
      ],
    },
    {
      at: 'end',
      headline: 'alice waits for herself',
      says: 'She owns /lock/place-0, the lock, and waits with /lock/place-1. If the names held an id of her own, she could have recognised her first znode.',
      scene: ['alice owns /lock/place-0000000000', 'alice owns /lock/place-0000000001', 'alice holds'],
    },
  ],
} as const satisfies Part;

const herd = {
  name: 'herd',
  story: 'herd',
  layers: ['clients', 'locks', 'watches'],
  steps: [
    {
      at: { line: 'requestAnswered', by: 8 },
      headline: 'Four clients watch one lock',
      says: 'alice has the lock. bob, carol, dave and erin each have a watch on /lock.',
      scene: ['alice holds', 'bob,carol,dave,erin watches /lock'],
      asks: 'alice releases it. How many wake up for nothing?',
      choices: [
        wrong('none', 'Each watch fires, and only one client can get the lock.'),
        wrong('one', 'All four watches fire.'),
        right('three', 'Four try, and one succeeds.'),
      ],
    },
    {
      at: { line: 'requestAnswered', by: 6, skip: 2 },
      headline: 'A queue wakes one client at a time',
      says: 'dave has got /lock. For another lock the clients form a queue: bob watches only /line/1, and carol only /line/2, the place before their own.',
      scene: [
        'bob watches /line/1',
        'carol watches /line/2',
        'dave owns /lock',
        'alice holds',
        '!bob,carol holds',
      ],
    },
  ],
} as const satisfies Part;

export const watches = {
  name: 'watches',
  title: 'Watches and queues',
  about: 'What a watch misses, a request that is sent twice, and the herd effect.',
  minutes: 5,
  parts: [watch, lostReply, herd],
} as const satisfies Lesson;
