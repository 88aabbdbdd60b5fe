/** What a reply means, and what a missing one does. */
import { type Lesson, type Part, right, wrong } from '../lesson.ts';

const noAnswer = {
  name: 'no-answer',
  story: 'leader-crash-after-quorum',
  layers: ['votes', 'logs', 'clients'],
  steps: [
    {
      at: { line: 'poweredOff' },
      headline: 'A write without a reply',
      says: '#3 and #1 have "second=2" on disk. The leader, #3, loses power before it can reply or inform #2.',
      scene: ['3 is down', '1: second=2 proposed', '3: last is second=2', '!2: last is second=2'],
      asks: 'Will the write survive?',
      choices: [
        right('Yes', 'Any quorum includes a server that has it.'),
        wrong('No', 'It does survive. No reply means that the client does not know.'),
      ],
    },
    {
      at: { line: 'learnerActive', by: 2 },
      headline: 'The write has succeeded',
      says: '"second=2" is committed. A client that gets no reply has to read before it tries again.',
      scene: ['1 leads', '1,2: second=2 committed'],
    },
  ],
} as const satisfies Part;

const stale = {
  name: 'stale',
  story: 'stale-read',
  layers: ['logs', 'clients'],
  steps: [
    {
      at: { line: 'delayed' },
      hidesResults: true,
      headline: 'A slow follower',
      says: 'Each server has "old". From now on, what the leader sends to #1 takes half a second.',
      scene: ['1,2,3: old committed', 'slow 1-3', 'bob is connected to 1'],
      asks: 'alice writes new, and gets her reply. Then bob reads through #1. What does he get?',
      choices: [
        right('old', 'The write has not reached #1 yet.'),
        wrong('new', 'New is committed, but #1 does not have it yet.'),
      ],
    },
    {
      at: { line: 'requestAnswered', by: 5 },
      headline: 'A read can be stale',
      says: 'bob gets "old", although "new" is committed. A server answers reads from its own copy.',
      scene: ['bob reads "old"', '2,3: new committed', '1: last is old'],
      asks: 'What helps bob to read the newer value?',
      choices: [
        wrong('read twice', 'The second read may be as old as the first.'),
        right('sync, then read', 'sync waits until his server has caught up.'),
      ],
    },
    {
      at: { line: 'requestAnswered', by: 5, skip: 1 },
      headline: 'sync catches up',
      says: 'bob gets "new". That is no strict guarantee: a leader that has just lost its quorum still answers sync for a moment.',
      scene: ['bob reads "new"', '1: new committed'],
    },
  ],
} as const satisfies Part;

export const writes = {
  name: 'writes',
  title: 'Writes and reads',
  about: 'A write without a reply, and a stale read.',
  minutes: 4,
  parts: [noAnswer, stale],
} as const satisfies Lesson;
