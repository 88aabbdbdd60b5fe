/** Which servers count towards a quorum. */
import { both, type Lesson, NO, type Part, right, wrong, YES } from '../lesson.ts';

const four: Part = {
  name: 'four',
  story: 'four-servers',
  layers: ['votes'],
  steps: [
    {
      at: { line: 'leaderActive', by: 4 },
      headline: both('Four servers', '四台服务器'),
      says: both(
        'Three servers survive the loss of one. Here are four, and more than half of four is three.',
        '三台服务器能承受一台故障。这里有四台，而四台的过半数是三台。',
      ),
      scene: ['4 leads', '1,2,3,4 runs'],
      next: {
        asks: both('How many of the four may fail?', '四台中可以坏几台？'),
        choices: [
          right(1, 'Three must be left.', '必须剩下三台。'),
          wrong(2, 'Two of four are half, not more than half.', '四台中的两台只是一半，没有过半。'),
          wrong(3, 'One server alone is not a quorum.', '单独一台不是法定人数。'),
        ],
      },
    },
    {
      way: [
        [both('4 crashes.', '4 崩溃。'), { line: 'killed' }],
        [both('The other three vote.', '其余三台投票。')],
      ],
      at: { line: 'leaderActive', by: 3 },
      headline: both('One has failed', '坏了一台'),
      says: both('Three are still a quorum, and 3 leads.', '剩下的三台仍是法定人数，3 是 Leader。'),
      scene: ['3 leads', '4 is down'],
      next: { press: both('Crash a second server', '再让一台崩溃') },
    },
    {
      way: [
        [both('3 crashes.', '3 崩溃。'), { line: 'killed' }],
        [both('1 and 2 wait for a third vote.', '1 和 2 等待第三票。')],
      ],
      at: { line: 'started', by: 4, isJustBefore: true },
      headline: both('Two of four are not a quorum', '四台中的两台不是法定人数'),
      says: both(
        'No server leads. A fourth server tolerates no extra failure: use three, five or seven.',
        '没有服务器领导。第四台并不能多承受一次故障：请用三台、五台或七台。',
      ),
      scene: ['no leader', '3,4 is down', '1,2 runs'],
    },
  ],
};

const observers: Part = {
  name: 'observers',
  story: 'observers',
  layers: ['votes', 'logs'],
  steps: [
    {
      at: { line: 'killed', isJustBefore: true },
      headline: both('Observers have no vote', '观察者没有投票权'),
      says: both(
        'All five have "seen=1". But 4 and 5, the hexagons, are observers: they answer reads and do not vote.',
        '五台都有 “seen=1”。但六边形的 4 和 5 是观察者：它们应答读请求，不投票。',
      ),
      scene: ['4,5 observes', '1,2,3,4,5: seen=1 committed'],
      next: {
        asks: both(
          '1 and 3 crash, and three servers still run. Do writes stop?',
          '1 和 3 崩溃，还有三台在运行。写入会停止吗？',
        ),
        choices: [
          right(YES, 'Only one of the three voters is left.', '三个投票者只剩下一个。'),
          wrong(NO, 'They do: the quorum is two of 1, 2 and 3.', '会停止：法定人数是 1、2、3 中的两台。'),
        ],
      },
    },
    {
      way: [
        [both('1 and 3 crash.', '1 和 3 崩溃。'), { line: 'killed', by: 3 }],
        [both('2 has no voter that follows it.', '没有投票者跟随 2 了。')],
      ],
      at: 'end',
      headline: both('No leader is left', '没有 Leader 了'),
      says: both(
        'Observers take reads off the voters. They do not help an ensemble to survive.',
        '观察者分担读请求，却不能让集群多承受故障。',
      ),
      scene: ['no leader', '1,3 is down', '2,4,5 runs'],
    },
  ],
};

const weights: Part = {
  name: 'weights',
  story: 'weights',
  layers: ['votes'],
  steps: [
    {
      at: { line: 'voteChanged', by: 2 },
      headline: both('Votes with weights', '带权重的选票'),
      says: both('4 and 5 are in a far data centre, and have weight 0.', '4 和 5 在远处的机房，权重为 0。'),
      scene: ['4,5: weight 0', '1,2,3: weight 1'],
      next: {
        asks: both('All five have just started. Who will lead?', '五台刚刚同时启动。谁会成为 Leader？'),
        choices: [
          wrong(1, '1 has weight, but the smallest id.', '1 有权重，但编号最小。'),
          right(3, 'It has the largest id among those with weight.', '在有权重的服务器中，它的编号最大。'),
          wrong(5, 'A server without weight cannot be elected.', '没有权重的服务器不能当选。'),
        ],
      },
    },
    {
      way: [[both('The votes go to 3.', '选票都投给 3。')]],
      at: { line: 'clientAnswered' },
      headline: both('Server 3 leads', '服务器 3 是 Leader'),
      says: both(
        'Two of 1, 2 and 3 are a quorum, so no write waits for the far servers.',
        '1、2、3 中的两台就是法定人数，所以写入不必等待远处的服务器。',
      ),
      scene: ['3 leads', '4,5 follows 3'],
      next: {
        asks: both('1 and 2 crash. Are 3, 4 and 5 a quorum?', '1 和 2 崩溃。3、4、5 是法定人数吗？'),
        choices: [
          wrong(
            YES,
            'They are three of five, but they weigh one of three.',
            '它们是五台中的三台，但权重只有三分之一。',
          ),
          right(NO, 'Together they weigh one of three.', '它们的权重加起来只有三分之一。'),
        ],
      },
    },
    {
      way: [[both('1 and 2 crash.', '1 和 2 崩溃。')]],
      at: { line: 'steppedDown', by: 3 },
      headline: both('Server 3 steps down', '服务器 3 卸任'),
      says: both(
        'Weights keep decisions in one place, and that place must not fail.',
        '权重让决定留在一处，而那一处不能出故障。',
      ),
      scene: ['no leader', '1,2 is down'],
    },
  ],
};

export const sizes: Lesson = {
  name: 'sizes',
  title: both('How many servers', '需要几台服务器'),
  about: both(
    'Why four are no safer than three; observers and weights.',
    '为什么四台并不比三台安全；观察者和权重。',
  ),
  minutes: 6,
  parts: [four, observers, weights],
};
