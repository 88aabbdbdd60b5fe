/** Faults that are not crashes. */
import { both, type Lesson, NO, type Part, right, wrong, YES } from '../lesson.ts';

const pause: Part = {
  name: 'pause',
  story: 'paused-leader',
  layers: ['votes', 'logs'],
  steps: [
    {
      at: { line: 'paused', by: 3 },
      headline: both('The leader is paused', 'Leader 暂停了'),
      says: both(
        '3 stops for five seconds, as in a long garbage collection. 1 and 2 cannot know whether it is dead or slow.',
        '3 停顿五秒，就像一次漫长的垃圾回收。1 和 2 无法知道它是崩溃了，还是只是慢。',
      ),
      scene: ['3 is paused', '1,2 follows 3'],
      next: {
        asks: both('What will 1 and 2 do?', '1 和 2 会怎么做？'),
        choices: [
          wrong(
            both('wait for 3', '等待 3'),
            'They wait only until a timeout: 3 might never return.',
            '它们只等到超时为止：3 也许永远不会回来。',
          ),
          right(
            both('elect another leader', '另选 Leader'),
            'They give up on 3 after a timeout.',
            '超时之后，它们就放弃 3。',
          ),
        ],
      },
    },
    {
      way: [
        [both('1 and 2 hear nothing from 3.', '1 和 2 收不到 3 的消息。'), { line: 'leaderLost' }],
        [both('They elect 2.', '它们选出 2。'), { line: 'leaderActive' }],
        [both('2 commits a write.', '2 提交一次写入。')],
      ],
      at: { line: 'resumed', by: 3 },
      headline: both('Two crowns', '两顶王冠'),
      says: both(
        '2 leads and has saved "b=2". Now 3 resumes, and still believes that it leads.',
        '2 是 Leader，已经保存了 “b=2”。现在 3 恢复运行，仍以为自己在领导。',
      ),
      scene: ['2 leads', '3 is deserted', '1,2: b=2 committed', '!3: last is b=2'],
      next: {
        asks: both('Is the data safe?', '数据安全吗？'),
        choices: [
          right(
            YES,
            'No quorum follows 3, so it can commit nothing.',
            '没有法定人数跟随 3，所以它什么也提交不了。',
          ),
          wrong(
            NO,
            'It is safe: 3 needs a quorum for each write, and has none.',
            '是安全的：3 的每次写入都需要法定人数，而它没有。',
          ),
        ],
      },
    },
    {
      way: [
        [both('3 finds that no server follows it.', '3 发现没有服务器跟随它。'), { line: 'steppedDown' }],
        [both('It follows 2.', '它跟随 2。')],
      ],
      at: { line: 'learnerActive', by: 3 },
      headline: both('One leader again', '又只有一个 Leader 了'),
      says: both('3 follows 2, and has got "b=2" from it.', '3 跟随 2，并从它那里得到了 “b=2”。'),
      scene: ['3 follows 2', '3: b=2 committed'],
    },
  ],
};

const oneWay: Part = {
  name: 'one-way',
  story: 'one-way-link',
  layers: ['votes', 'logs'],
  steps: [
    {
      at: { line: 'cut' },
      headline: both('A link that works one way', '单向的链路'),
      says: both(
        'What the leader, 3, sends no longer reaches 1. What 1 sends still reaches 3.',
        'Leader 3 发出的消息不再到达 1。1 发出的仍能到达 3。',
      ),
      scene: ['cutOneWay 1-3'],
      next: {
        asks: both('1 will ask for a new leader. Can 3 continue?', '1 会要求重新选举。3 还能继续领导吗？'),
        choices: [
          right(YES, '2 and 3 are a quorum.', '2 和 3 是法定人数。'),
          wrong(
            NO,
            'It can: one server alone cannot unseat a leader.',
            '能：单独一台服务器推翻不了 Leader。',
          ),
        ],
      },
    },
    {
      way: [
        [both('1 gives up on 3, and votes.', '1 放弃 3，开始投票。'), { line: 'leaderLost' }],
        [both('2 and 3 commit a write.', '2 和 3 提交一次写入。')],
      ],
      at: { line: 'clientAnswered' },
      headline: both('Writes continue', '写入照常进行'),
      says: both(
        '2 and 3 have committed "x=1". 1 is still looking for a leader.',
        '2 和 3 提交了 “x=1”。1 仍在寻找 Leader。',
      ),
      scene: ['3 leads', '3: x=1 committed', '2: last is x=1', '1 votes for 1'],
      next: {
        asks: both(
          '2 has informed 1 that 3 leads. Is that enough for 1 to follow?',
          '2 已告诉 1：3 是 Leader。这足以让 1 跟随吗？',
        ),
        choices: [
          wrong(
            YES,
            'That news could be old: 1 must hear it from 3 itself.',
            '这个消息可能已经过时：1 必须听到 3 自己这样说。',
          ),
          right(NO, '1 must hear it from 3 itself.', '1 必须听到 3 自己这样说。'),
        ],
      },
    },
    {
      way: [
        [both('1 waits until the link is repaired.', '1 一直等到链路修复。'), { line: 'healed' }],
        [both('It hears from 3.', '它收到 3 的消息。')],
      ],
      at: { line: 'learnerActive', by: 1 },
      headline: both('Server 1 follows again', '服务器 1 重新跟随'),
      says: both('Now 1 has "x=1", too.', '现在 1 也有了 “x=1”。'),
      scene: ['1 follows 3', '1: x=1 committed'],
    },
  ],
};

export const faults: Lesson = {
  name: 'faults',
  title: both('Pauses and bad links', '停顿与故障链路'),
  about: both(
    'A leader that does not know it was replaced, and a link that works one way.',
    '不知道自己已被取代的 Leader，以及单向的链路。',
  ),
  minutes: 5,
  parts: [pause, oneWay],
};
