/** Who wins an election, and when the winner can begin to work. */
import { type Lesson, type Part, right, wrong } from '../lesson.ts';

const newest = {
  name: 'newest',
  story: 'recovery-by-zxid',
  layers: ['votes', 'epochs', 'logs'],
  steps: [
    {
      at: 'start',
      layers: ['epochs', 'starts'],
      headline: 'After a power cut',
      says: 'All were in epoch 3. #1 has its ninth entry, zxid 3.9; #2 and #3 have only 3.8. #4 and #5 stay down.',
      scene: ['1: 3.9', '2,3: 3.8', '4,5: stays down'],
      asks: '#1, #2 and #3 start together. Who will lead?',
      choices: [
        right(1, 'It has the newest data.'),
        wrong(2, '#2 lacks the last write.'),
        wrong(3, '#3 has the largest id, but as leader it would lose the last write.'),
      ],
    },
    {
      at: { line: 'elected', by: 1 },
      layers: ['votes', 'epochs'],
      hasLadder: true,
      headline: 'The newest data wins',
      says: 'Ids decide only between servers with equal data.',
      scene: ['1 is elected', '1: 3.9', '2,3: 3.8'],
      press: 'What do 2 and 3 get?',
    },
    {
      at: { line: 'learnerActive', skip: 1 },
      headline: 'The leader fills the gaps',
      says: '#2 and #3 have 3.9 now. Only then does the leader take new writes.',
      scene: ['1 leads', '1,2,3: 3.9 committed'],
    },
  ],
} as const satisfies Part;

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
      at: { line: 'leaderActive', by: 4 },
      headline: 'Server 4 leads',
      says: 'With equal data the largest id wins. The wait gives servers that start together the same chance.',
      scene: ['4 leads', '5 has not started'],
    },
  ],
} as const satisfies Part;

const rounds = {
  name: 'rounds',
  story: 'recovery-by-clock',
  layers: ['votes', 'rounds'],
  steps: [
    {
      at: { line: 'started', by: 1 },
      headline: 'Elections have rounds',
      says: 'Each server counts its elections. #2 is in round 6, and #1 starts in round 5.',
      scene: ['2: round 6', '1: round 5'],
      asks: 'What does #1 do with the vote of #2?',
      choices: [
        wrong('count it with its own', 'Votes of different rounds are never counted together.'),
        right('move to round 6', 'It forgets what it has counted, and votes again.'),
      ],
    },
    {
      at: { line: 'leaderActive', by: 3 },
      hasLadder: true,
      headline: 'All vote in one round',
      says: 'All are in round 6 now. A higher round does not make #2 the leader.',
      scene: ['1,2,3,4: round 6', '3 leads'],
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
      at: { line: 'leaderActive', by: 2 },
      headline: 'Server 2 leads',
      says: 'Its crown is solid: a quorum has its data, so it serves clients.',
      scene: ['2 leads', '1 follows 2'],
    },
  ],
} as const satisfies Part;

export const elections = {
  name: 'elections',
  title: 'Who wins an election',
  about: 'The newest data, a late vote, rounds, and why votes are not enough.',
  minutes: 7,
  parts: [newest, late, rounds, established],
} as const satisfies Lesson;
