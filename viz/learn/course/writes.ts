/** What a missing reply means. */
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
      at: { line: 'learnerReady', by: 2 },
      headline: 'The write has succeeded',
      says: '"second=2" is committed. A client that gets no reply has to read before it tries again.',
      scene: ['1 leads', '1,2: second=2 committed'],
    },
  ],
} as const satisfies Part;

export const writes = {
  name: 'writes',
  title: 'A lost reply',
  about: 'A write can succeed without a reply.',
  minutes: 2,
  parts: [noAnswer],
} as const satisfies Lesson;
