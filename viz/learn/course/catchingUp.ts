/** The three ways in which a leader brings a server up to date. */
import { type Lesson, type Part, right, wrong } from '../lesson.ts';

const diff = {
  name: 'diff',
  story: 'resync-diff',
  layers: ['epochs', 'logs'],
  steps: [
    {
      at: { line: 'clientAnswered', skip: 3 },
      headline: 'Server 1 has missed three writes',
      says: '#1 is down, with 1.2 as its last zxid. The leader is at 1.5.',
      scene: ['1 is down', '1: 1.2', '3: 1.5'],
      asks: '#1 starts again. What will the leader send it?',
      choices: [
        wrong('all data', 'That would work, but #1 has most of it.'),
        right('the three writes', '#1 already has all earlier writes.'),
        wrong('nothing', 'Then its copy would have a gap.'),
      ],
    },
    {
      at: { line: 'learnerReady', by: 1 },
      headline: 'DIFF: only what is missing',
      says: '#1 is at 1.5 now, with the same log as the others.',
      scene: ['1,2,3: 1.5', '1: missed2=2 committed'],
    },
  ],
} as const satisfies Part;

const snap = {
  name: 'snap',
  story: 'resync-snap',
  layers: ['epochs', 'logs'],
  steps: [
    {
      at: { line: 'leaderEstablished', by: 3 },
      headline: 'Server 1 was down for a long time',
      says: '#1 is at 1.3. The leader has 700 writes, and keeps only the last 500 in memory.',
      scene: ['1: 1.3', '3: 2.0', '3 leads'],
      asks: '#1 starts. What will it get?',
      choices: [
        wrong('the last 500 writes', 'They do not begin where #1 stopped.'),
        right('all data', 'The 500 writes would leave a gap.'),
      ],
    },
    {
      at: { line: 'learnerReady', by: 1 },
      headline: 'SNAP: all data',
      says: '#1 has replaced its data with the snapshot, and is at 2.0, as its leader is.',
      scene: ['1,3: 2.0', '1 follows 3'],
    },
  ],
} as const satisfies Part;

const trunc = {
  name: 'trunc',
  story: 'resync-trunc',
  layers: ['votes', 'logs'],
  steps: [
    {
      at: { line: 'poweredOff', by: 5 },
      headline: 'A write on two of five',
      says: 'Only #5, the leader, and #1 have "second=2", so no client got a reply. Now both lose power.',
      scene: ['1,5: second=2 proposed', '1,5 is down', '!2,3,4: last is second=2'],
      asks: 'The others elect #4. Then #1 starts again. What becomes of the write?',
      choices: [
        wrong('all servers get it', 'Data goes only from the leader to a follower.'),
        right('#1 deletes it', 'The new leader does not have it.'),
      ],
    },
    {
      at: { line: 'learnerReady', by: 1 },
      headline: 'TRUNC: a write is taken back',
      says: '"second=2" is struck out on #1. It was never confirmed, so no client relies on it.',
      scene: ['1: second=2 truncated', '4 leads'],
    },
  ],
} as const satisfies Part;

export const catchingUp = {
  name: 'catching-up',
  title: 'Catching up: DIFF, SNAP, TRUNC',
  about: 'What a server gets when it comes back, and what it has to delete.',
  minutes: 5,
  parts: [diff, snap, trunc],
} as const satisfies Lesson;
