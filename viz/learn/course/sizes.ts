/** Which servers count towards a quorum. */
import { type Lesson, type Part, right, wrong } from '../lesson.ts';

const four = {
  name: 'four',
  story: 'four-servers',
  layers: ['votes'],
  steps: [
    {
      at: { line: 'leaderEstablished', by: 4 },
      headline: 'Four servers',
      says: 'Three servers survive the loss of one. Here are four, and more than half of four is three.',
      scene: ['4 leads', '1,2,3,4 runs'],
      asks: 'How many of the four may fail?',
      choices: [
        right('one', 'Three must be left.'),
        wrong('two', 'Two of four are half, not more than half.'),
        wrong('three', 'One server alone is not a quorum.'),
      ],
    },
    {
      at: { line: 'leaderEstablished', by: 3 },
      headline: 'One has failed',
      says: 'Three are still a quorum, and #3 leads.',
      scene: ['3 leads', '4 is down'],
      press: 'Crash a second server',
    },
    {
      at: { line: 'started', by: 4, isJustBefore: true },
      headline: 'Two of four are not a quorum',
      says: 'No server leads. A fourth server tolerates no extra failure: use three, five or seven.',
      scene: ['no leader', '3,4 is down', '1,2 runs'],
    },
  ],
} as const satisfies Part;

const observers = {
  name: 'observers',
  story: 'observers',
  layers: ['votes', 'logs'],
  steps: [
    {
      at: { line: 'killed', isJustBefore: true },
      headline: 'Observers have no vote',
      says: 'All five have "seen=1". But #4 and #5, the hexagons, are observers: they answer reads and do not vote.',
      scene: ['4,5 observes', '1,2,3,4,5: seen=1 committed'],
      asks: '#1 and #3 crash, and three servers still run. Do writes stop?',
      choices: [
        right('Yes', 'Only one of the three voters is left.'),
        wrong('No', 'They do: the quorum is two of #1, #2 and #3.'),
      ],
    },
    {
      at: 'end',
      headline: 'No leader is left',
      says: 'Observers take reads off the voters. They do not help an ensemble to survive.',
      scene: ['no leader', '1,3 is down', '2,4,5 runs'],
    },
  ],
} as const satisfies Part;

const weights = {
  name: 'weights',
  story: 'weights',
  layers: ['votes'],
  steps: [
    {
      at: { line: 'voteChanged', by: 2 },
      headline: 'Votes with weights',
      says: '#4 and #5 are in a far data centre, and have weight 0.',
      scene: ['4,5: weight 0', '1,2,3: weight 1'],
      asks: 'All five have just started. Who will lead?',
      choices: [
        wrong(1, '#1 has weight, but the smallest id.'),
        right(3, 'It has the largest id among those with weight.'),
        wrong(5, 'A server without weight cannot be elected.'),
      ],
    },
    {
      at: { line: 'clientAnswered' },
      headline: 'Server 3 leads',
      says: 'Two of #1, #2 and #3 are a quorum, so no write waits for the far servers.',
      scene: ['3 leads', '4,5 follows 3'],
      asks: '#1 and #2 crash. Are #3, #4 and #5 a quorum?',
      choices: [
        wrong('Yes', 'They are three of five, but their weight is only 1 of 3.'),
        right('No', 'Their weight together is only 1 of 3.'),
      ],
    },
    {
      at: { line: 'steppedDown', by: 3 },
      headline: 'Server 3 steps down',
      says: 'Weights keep decisions in one place, and that place must not fail.',
      scene: ['no leader', '1,2 is down'],
    },
  ],
} as const satisfies Part;

export const sizes = {
  name: 'sizes',
  title: 'How many servers',
  about: 'Why four are no safer than three; observers and weights.',
  minutes: 6,
  parts: [four, observers, weights],
} as const satisfies Lesson;
