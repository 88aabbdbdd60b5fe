import {
  after,
  at,
  epochIs,
  establishedIs,
  expectation,
  followersAre,
  healAll,
  kill,
  open,
  partition,
  reachedAre,
  start,
  thenAfter,
  unansweredAre,
  valueIs,
  write,
} from '../script/verbs.ts';
import type { Story } from './story.ts';

/** The first lesson: an election, a crash, a split, two writes. Each step waits for what the one before has led to. */
export const whyAQuorum: Story = {
  zablab: 1,
  name: 'why-a-quorum',
  group: 'quorums',
  title: { en: 'What a quorum is for', 'zh-CN': '法定人数有什么用' },
  asks: {
    en: 'The leader crashes, then the network splits, and each side is asked to save a colour. Which colour do all five have in the end?',
    'zh-CN': '领导者崩溃，随后网络分区，两侧各收到一次写入颜色的请求。最后五台服务器上是哪种颜色？',
  },
  answer: {
    en: 'Blue: three of five servers saved it, and three are a quorum. Red was saved by two, so its client got no answer, and red is removed when the network heals.',
    'zh-CN':
      '蓝色（blue）：五台中有三台保存了它，三台就是法定人数。红色（red）只有两台保存，所以客户端没有得到应答，网络恢复后红色被删除。',
  },
  source: 'QuorumMaj.containsQuorum; DSN 2011, Phases 1 to 3',
  show: { headline: 'data' },
  ensemble: { servers: 5, tickTime: 500 },
  steps: [
    at('0s', start('all', '1s')),
    after('learnerActive by 5', kill(3), '1s'),
    after('leaderActive by 5', start(3), '500ms'),
    after('learnerActive by 3', open(5), '500ms'),
    thenAfter('500ms', partition([1, 5], [2, 3, 4])),
    thenAfter('500ms', write('/colour', 'red', 5, { session: 'kept' })),
    after('leaderActive by 4', expectation(unansweredAre(['/colour'])), '500ms'),
    thenAfter('0s', write('/colour', 'blue', 4, { client: 2 })),
    after('clientAnswered by 2', healAll(), '1s'),
  ],
  expect: [
    establishedIs(4),
    followersAre([1, 2, 3, 5]),
    epochIs({ running: 3 }),
    valueIs('running', '/colour', 'blue'),
    reachedAre(['stepped down', 'a proposal is lost']),
  ],
  until: '13s',
};
