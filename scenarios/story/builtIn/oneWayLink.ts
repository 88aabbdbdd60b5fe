import {
  answeredAre,
  at,
  cutOneWay,
  epochIs,
  establishedIs,
  expectation,
  followersAre,
  healAll,
  start,
  stateIs,
  valueIs,
  write,
} from '../script/verbs.ts';
import type { Story } from './story.ts';

/** 1 can speak to the leader and not hear it. It leaves, finds all others following 3, and may not join on hearsay. */
export const oneWayLink: Story = {
  zablab: 1,
  name: 'one-way-link',
  group: 'trouble',
  title: { en: 'A link that works one way', 'zh-CN': '单向不通的链路' },
  asks: {
    en: 'What 3 sends no longer reaches 1; the other way works. Does 1 disturb the ensemble, and can it come back before the link does?',
    'zh-CN': '3 发出的消息到不了 1，反方向却畅通。1 会扰乱集群吗？链路恢复之前它能归队吗？',
  },
  answer: {
    en: '1 disturbs no server: 3 keeps leading with 2. 1 cannot come back before the link does: it must hear from 3 itself that 3 leads.',
    'zh-CN':
      '1 不影响其他服务器：3 与 2 一起继续领导。在链路恢复之前，1 回不来：它必须听到 3 亲自说自己是领导者。',
  },
  source: 'FastLeaderElection.checkLeader: the leader itself must have said so',
  ensemble: { servers: 3, tickTime: 500 },
  steps: [
    at('0s', start('all')),
    at('2s', cutOneWay(3, 1)),
    at('6s', write('/x', '1', 2)),
    at('7s', expectation(establishedIs(3))),
    at('7s', expectation(stateIs({ 1: 'LOOKING', 2: 'FOLLOWING' }))),
    at('7s', expectation(answeredAre(['/x']))),
    at('7s', healAll()),
  ],
  expect: [establishedIs(3), followersAre([1, 2]), epochIs({ running: 1 }), valueIs(1, '/x', '1')],
  until: '30s',
};
