/** Faults that are not crashes. */
import { type Lesson, type Part, right, wrong } from '../lesson.ts';

const pause = {
  name: 'pause',
  story: 'paused-leader',
  layers: ['votes', 'logs'],
  steps: [
    {
      at: { line: 'paused', by: 3 },
      headline: 'The leader is paused',
      says: '#3 stops for five seconds, as in a long garbage collection. #1 and #2 cannot know whether it is dead or slow.',
      scene: ['3 is paused', '1,2 follows 3'],
      asks: 'What will #1 and #2 do?',
      choices: [
        wrong('wait for #3', 'They wait only until a timeout: #3 might never return.'),
        right('elect another leader', 'They give up on #3 after a timeout.'),
      ],
    },
    {
      at: { line: 'resumed', by: 3 },
      headline: 'Two crowns',
      says: '#2 leads and has saved "b=2". Now #3 resumes, and still believes that it leads.',
      scene: ['2 leads', '3 is deserted', '1,2: b=2 committed', '!3: last is b=2'],
      asks: 'Is the data safe?',
      choices: [
        right('Yes', 'No quorum follows #3, so it can commit nothing.'),
        wrong('No', 'It is safe: #3 needs a quorum for each write, and has none.'),
      ],
    },
    {
      at: { line: 'learnerReady', by: 3 },
      headline: 'One leader again',
      says: '#3 follows #2, and has got "b=2" from it.',
      scene: ['3 follows 2', '3: b=2 committed'],
    },
  ],
} as const satisfies Part;

const oneWay = {
  name: 'one-way',
  story: 'one-way-link',
  layers: ['votes', 'logs'],
  steps: [
    {
      at: { line: 'cut' },
      headline: 'A link that works one way',
      says: 'What the leader, #3, sends no longer reaches #1. What #1 sends still reaches #3.',
      scene: ['cutOneWay 1-3'],
      asks: '#1 will ask for a new leader. Can #3 continue?',
      choices: [
        right('Yes', '#2 and #3 are a quorum.'),
        wrong('No', 'It can: one server alone cannot unseat a leader.'),
      ],
    },
    {
      at: { line: 'clientAnswered' },
      headline: 'Writes continue',
      says: '#2 and #3 have committed "x=1". #1 is still looking for a leader.',
      scene: ['3 leads', '3: x=1 committed', '2: last is x=1', '1 votes for 1'],
      asks: '#2 has informed #1 that #3 leads. Is that enough for #1 to follow?',
      choices: [
        wrong('Yes', 'That news could be old: #1 must hear it from #3 itself.'),
        right('No', '#1 must hear it from #3 itself.'),
      ],
    },
    {
      at: { line: 'learnerReady', by: 1 },
      headline: 'Server 1 follows again',
      says: 'Now #1 has "x=1", too.',
      scene: ['1 follows 3', '1: x=1 committed'],
    },
  ],
} as const satisfies Part;

export const faults = {
  name: 'faults',
  title: 'Pauses and bad links',
  about: 'A leader that does not know it was replaced, and a link that works one way.',
  minutes: 5,
  parts: [pause, oneWay],
} as const satisfies Lesson;
