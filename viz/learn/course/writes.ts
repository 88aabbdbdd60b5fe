/** What happens before a client gets its reply, and what a reply means. */
import { type Lesson, type Part, right, wrong } from '../lesson.ts';

const write = {
  name: 'write',
  story: 'one-write',
  layers: ['logs', 'clients'],
  steps: [
    {
      at: { line: 'clientAsks' },
      headline: 'One write',
      says: '#3 leads. A client asks server #1 to set x to 1.',
      scene: ['3 leads', 'client is connected to 1'],
      asks: 'Which server decides about this write?',
      choices: [
        wrong(1, '#1 only passes it on.'),
        wrong(2, '#2 follows, as #1 does.'),
        right(3, 'Each write goes to the leader.'),
      ],
    },
    {
      at: { line: 'proposed', by: 3 },
      headline: 'The leader proposes it',
      says: '"x=1" is hollow in the log of #3: proposed to all, and not valid yet.',
      scene: ['3: x=1 proposed'],
      asks: 'How many of the three must save it before it is valid?',
      choices: [
        wrong('one', 'Then one crash could lose it.'),
        right('two', 'Two of three are a quorum.'),
        wrong('three', 'Then one slow server would stop all writes.'),
      ],
    },
    {
      at: { line: 'committed', by: 3 },
      headline: 'The leader commits it',
      says: '"x=1" is solid on #3. The followers do not know that yet.',
      scene: ['3: x=1 committed', '1,2: x=1 proposed'],
      press: 'Send the reply',
    },
    {
      at: { line: 'clientAnswered' },
      headline: 'The client has its reply',
      says: '#1 replies once "x=1" is committed there. No crash of one server can undo it now.',
      scene: ['1,3: x=1 committed'],
    },
  ],
} as const satisfies Part;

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
      headline: 'A read can be old',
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
  about: 'One write step by step, a write without a reply, and a read that is old.',
  minutes: 7,
  parts: [write, noAnswer, stale],
} as const satisfies Lesson;
