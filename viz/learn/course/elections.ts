/** How long voters wait, and when the winner can begin to work. */
import { type Lesson, type Part, right, wrong } from '../lesson.ts';

const late = {
  name: 'late',
  story: 'late-better-id',
  layers: ['votes'],
  steps: [
    {
      at: { line: 'waiting', by: 3 },
      headline: 'A quorum waits a moment',
      says: '#1, #2 and #3 vote for #3. They do not decide yet: they wait 200 ms for a better vote.',
      scene: ['1,2,3 votes for 3', '4 has not started'],
      asks: '#4 starts 180 ms later. Who will lead?',
      choices: [
        wrong(3, '#3 would lead if #4 came after the 200 ms.'),
        right(4, 'Its vote arrives in time.'),
      ],
    },
    {
      at: { line: 'leaderEstablished', by: 4 },
      headline: 'Server 4 leads',
      says: 'With equal data the largest id wins. The wait gives servers that start together the same chance.',
      scene: ['4 leads', '5 has not started'],
    },
  ],
} as const satisfies Part;

const established = {
  name: 'established',
  story: 'elected-not-established',
  layers: ['votes'],
  steps: [
    {
      at: { line: 'partitioned' },
      headline: 'Elected, and cut off',
      says: '#3 has the votes of a quorum: its crown is still open. Now the network cuts it off from #1 and #2.',
      scene: ['3 is elected', 'sides 1,2|3'],
      asks: 'Does #3 need anything more before it can save a write?',
      choices: [
        right('Yes', 'A quorum must first confirm that it has the data of #3.'),
        wrong('No', 'Votes are not enough: a quorum must also confirm that it has the data of #3.'),
      ],
    },
    {
      at: { line: 'steppedDown', by: 3 },
      headline: 'Server 3 gives up',
      says: 'No confirmation has come in 10 s, so #3 stops leading.',
      scene: ['no leader', 'sides 1,2|3'],
      press: 'What do 1 and 2 do?',
    },
    {
      at: { line: 'leaderEstablished', by: 2 },
      headline: 'Server 2 leads',
      says: 'Its crown is solid: a quorum has its data, so it serves clients.',
      scene: ['2 leads', '1 follows 2'],
    },
  ],
} as const satisfies Part;

export const elections = {
  name: 'elections',
  title: 'When an election is over',
  about: 'A late vote, and why votes are not enough.',
  minutes: 4,
  parts: [late, established],
} as const satisfies Lesson;
