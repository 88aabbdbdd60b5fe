/** The three ways in which a leader brings a server up to date. */
import { both, type Lesson, type Part, right, wrong } from '../lesson.ts';

const diff: Part = {
  name: 'diff',
  story: 'resync-diff',
  layers: ['epochs', 'logs'],
  steps: [
    {
      at: { line: 'clientAnswered', skip: 3 },
      headline: both('Server 1 has missed three writes', '服务器 1 错过了三次写入'),
      says: both(
        '1 is down, with 1.2 as its last zxid. The leader is at 1.5.',
        '1 已停机，它最后的 zxid 是 1.2。Leader 已经到了 1.5。',
      ),
      scene: ['1 is down', '1: 1.2', '3: 1.5'],
      next: {
        asks: both('1 starts again. What will the leader send it?', '1 重新启动。Leader 会给它发什么？'),
        choices: [
          wrong(
            both('all data', '全部数据'),
            'That would work, but 1 has most of it.',
            '那也可行，但大部分数据 1 已经有了。',
          ),
          right(both('the three writes', '那三次写入'), '1 has all before them.', '此前的内容 1 都有。'),
          wrong(both('nothing', '什么也不发'), 'Then its copy would have a gap.', '那样它的副本就会有缺口。'),
        ],
      },
    },
    {
      way: [
        [both('1 reports its last zxid.', '1 报告自己最后的 zxid。'), { line: 'syncDecided' }],
        [both('3 sends what comes after it.', '3 发来其后的内容。')],
      ],
      at: { line: 'learnerActive', by: 1 },
      headline: both('DIFF: only what is missing', 'DIFF：只发缺少的部分'),
      says: both(
        '1 is at 1.5 now, with the same log as the others.',
        '现在 1 也到了 1.5，日志和其他服务器相同。',
      ),
      scene: ['1,2,3: 1.5', '1: missed2=2 committed'],
    },
  ],
};

const snap: Part = {
  name: 'snap',
  story: 'resync-snap',
  layers: ['epochs', 'logs'],
  steps: [
    {
      at: { line: 'leaderActive', by: 3 },
      headline: both('Server 1 was away for long', '服务器 1 离开了很久'),
      says: both(
        '1 is at 1.3. The leader is at 1.700, and keeps only the last 500 writes at hand.',
        '1 停在 1.3。Leader 已经到了 1.700，手头只保留最近 500 次写入。',
      ),
      scene: ['1: 1.3', '3: 1.700', '3 leads'],
      next: {
        asks: both('1 starts. What will it get?', '1 启动。它会得到什么？'),
        choices: [
          wrong(
            both('the last 500 writes', '最近 500 次写入'),
            'They do not begin where 1 stopped.',
            '它们并不从 1 停下的地方开始。',
          ),
          right(
            both('all data', '全部数据'),
            'The 500 writes would leave a gap.',
            '只发那 500 次写入会留下缺口。',
          ),
        ],
      },
    },
    {
      way: [
        [both('1 reports its last zxid.', '1 报告自己最后的 zxid。'), { line: 'syncDecided' }],
        [both('3 sends a snapshot of all its data.', '3 发来全部数据的快照。')],
      ],
      at: { line: 'learnerActive', by: 1 },
      headline: both('SNAP: all data', 'SNAP：全部数据'),
      says: both(
        '1 has replaced its data with the snapshot, and is at 1.700.',
        '1 用快照替换了自己的数据，现在到了 1.700。',
      ),
      scene: ['1,2,3: 1.700', '1 follows 3'],
    },
  ],
};

const trunc: Part = {
  name: 'trunc',
  story: 'resync-trunc',
  layers: ['votes', 'logs'],
  steps: [
    {
      at: { line: 'poweredOff', by: 5 },
      headline: both('A write on two of five', '只有两台保存的写入'),
      says: both(
        'Only 5, the leader, and 1 have "second=2", so no client got a reply. Now both lose power.',
        '只有 Leader 5 和 1 有 “second=2”，所以客户端没有得到应答。现在这两台都断电了。',
      ),
      scene: ['1,5: second=2 proposed', '1,5 is down', '!2,3,4: last is second=2'],
      next: {
        asks: both(
          'The others elect 4. Then 1 starts again. What becomes of the write?',
          '其余三台选出 4，然后 1 重新启动。这次写入会怎样？',
        ),
        choices: [
          wrong(
            both('all servers get it', '所有服务器都得到它'),
            'Data goes only from the leader to a follower.',
            '数据只从 Leader 流向跟随者。',
          ),
          right(
            both('1 deletes it', '1 把它删掉'),
            'The new leader does not have it.',
            '新的 Leader 没有它。',
          ),
        ],
      },
    },
    {
      way: [
        [both('2, 3 and 4 elect 4.', '2、3、4 选出 4。'), { line: 'leaderActive' }],
        [
          both('1 starts, and reports its last zxid.', '1 启动，报告自己最后的 zxid。'),
          { line: 'syncDecided' },
        ],
        [both('4 makes it cut its log.', '4 让它截断日志。')],
      ],
      at: { line: 'learnerActive', by: 1 },
      headline: both('TRUNC: a write is taken back', 'TRUNC：写入被收回'),
      says: both(
        '"second=2" is struck out on 1. It was never confirmed, so no client relies on it.',
        '1 上的 “second=2” 被划掉了。它从未得到确认，所以没有客户端依赖它。',
      ),
      scene: ['1: second=2 truncated', '4 leads'],
    },
  ],
};

export const catchingUp: Lesson = {
  name: 'catching-up',
  title: both('Catching up: DIFF, SNAP, TRUNC', '追赶：DIFF、SNAP、TRUNC'),
  about: both(
    'What a server gets when it comes back, and what it has to delete.',
    '服务器回来时会得到什么，又必须删除什么。',
  ),
  minutes: 5,
  parts: [diff, snap, trunc],
};
