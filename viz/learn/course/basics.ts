/** The first lesson needs no other: one server, then copies, then a leader, then what a quorum is for. */
import { both, type Lesson, NO, type Part, right, wrong, YES } from '../lesson.ts';

const one: Part = {
  name: 'one-server',
  story: 'all-at-once',
  settings: { servers: '1', standalone: 'true' },
  interventions: ['1s write 1 /colour=green', '2s kill 1', '3s read 1 /colour'],
  layers: ['logs', 'clients'],
  steps: [
    {
      at: { line: 'clientAnswered' },
      headline: both('One server, one value', '一台服务器，一个值'),
      says: both(
        'ZooKeeper stores small values that many programs depend on. Here a client has saved "green" on one server.',
        'ZooKeeper 保存许多程序都依赖的少量数据。这里，一个客户端在一台服务器上保存了 “green”。',
      ),
      scene: ['1: green committed', '1 runs'],
      next: {
        asks: both(
          'The server crashes. Can the client read its value?',
          '这台服务器崩溃了。客户端还能读到它的值吗？',
        ),
        choices: [
          wrong(
            YES,
            'The value is on disk, but no process is there to read it.',
            '值还在磁盘上，但没有进程去读它。',
          ),
          right(NO, 'There is no other server to ask.', '没有别的服务器可以问。'),
        ],
      },
    },
    {
      way: [
        [both('The server crashes.', '服务器崩溃。'), { line: 'killed' }],
        [both('The client tries to connect.', '客户端尝试连接。')],
      ],
      at: { line: 'clientFails' },
      headline: both('One server is not enough', '一台服务器不够'),
      says: both(
        '"green" is still on its disk, but each program that needs it has to wait.',
        '“green” 还在它的磁盘上，但所有需要它的程序都只能等待。',
      ),
      scene: ['1 is down', '1: green committed'],
    },
  ],
};

const copies: Part = {
  name: 'copies',
  story: 'all-at-once',
  settings: { servers: '3' },
  interventions: [
    '1s write 1 /colour=green',
    '2s kill 1',
    '3s read 2 /colour client 1',
    '4s start 1',
    '5s write 1 /colour=red',
    '5.002s write 2 /colour=blue client 2',
  ],
  layers: ['logs', 'clients'],
  steps: [
    {
      at: { line: 'killed', isJustBefore: true },
      headline: both('Three servers, three copies', '三台服务器，三份副本'),
      says: both(
        'So ZooKeeper runs on several servers. Each keeps its own copy of "green".',
        '所以 ZooKeeper 运行在多台服务器上。每台都保存自己的一份 “green”。',
      ),
      scene: ['1,2,3: green committed'],
      next: {
        asks: both(
          'Server 1 crashes. Can the client read its value?',
          '服务器 1 崩溃了。客户端还能读到它的值吗？',
        ),
        choices: [
          right(YES, 'It asks another server.', '它去问另一台服务器。'),
          wrong(NO, 'It can: any server that has a copy can answer.', '能读到：任何有副本的服务器都能应答。'),
        ],
      },
    },
    {
      way: [
        [both('Server 1 crashes.', '服务器 1 崩溃。'), { line: 'killed' }],
        [both('The client asks server 2.', '客户端去问服务器 2。')],
      ],
      at: { line: 'clientAnswered' },
      headline: both('A copy answers', '副本作出应答'),
      says: both(
        'Server 2 answers "green". But copies help only while they are equal.',
        '服务器 2 回答 “green”。但副本只有保持一致才有用。',
      ),
      scene: ['1 is down', '2: green committed', 'client reads "green"'],
      next: {
        asks: both(
          'Two clients write red and blue at once, through different servers. Who decides which is last?',
          '两个客户端同时通过不同的服务器写入 red 和 blue。由谁决定哪个在后？',
        ),
        choices: [
          wrong(
            both('each server', '每台服务器各自决定'),
            'Then one copy could end red and another blue.',
            '那样的话，一份副本可能是 red，另一份却是 blue。',
          ),
          right(
            both('one server, for all', '一台服务器替大家决定'),
            'Only that keeps the copies equal.',
            '只有这样，副本才能保持一致。',
          ),
        ],
      },
    },
    {
      way: [
        [both('Server 1 is back.', '服务器 1 回来了。'), { line: 'learnerActive', by: 1 }],
        [both('Both writes go to server 3.', '两次写入都交给服务器 3。'), { line: 'proposed', skip: 1 }],
        [both('3 sends them to all, in one order.', '3 按同一个顺序发给大家。')],
      ],
      at: 'end',
      headline: both('One server leads', '由一台服务器领导'),
      says: both(
        'The leader, with the crown, puts all writes in one order: each log has "red", then "blue". The servers elect it.',
        '戴王冠的是 Leader，它给所有写入排定顺序：每份日志都是先 “red” 后 “blue”。Leader 由服务器选举产生。',
      ),
      scene: ['3 leads', '1,2,3: red committed', '1,2,3: blue committed', '1,2,3: last is blue'],
    },
  ],
};

const quorum: Part = {
  name: 'quorum',
  story: 'why-a-quorum',
  layers: ['votes', 'logs'],
  steps: [
    {
      at: { line: 'voteChanged', by: 1 },
      headline: both('Five servers elect a leader', '五台服务器选举 Leader'),
      says: both(
        'A leader needs a quorum: the votes of more than half of all servers, here three. So far 1 and 2 run, and vote for the larger number.',
        'Leader 需要法定人数（quorum）：全体服务器中过半数的选票（半数机制），这里是三票。现在只有 1 和 2 在运行，它们都投给较大的编号（myid）。',
      ),
      scene: ['1,2 votes for 2', '3,4,5 has not started'],
      next: {
        asks: both(
          '3, 4 and 5 start one after another. Who will lead?',
          '3、4、5 依次启动。谁会成为 Leader？',
        ),
        choices: [
          wrong(1, '1 already votes for a larger number.', '1 已经把票投给了更大的编号。'),
          wrong(
            2,
            '2 has only two votes, and loses them when 3 starts.',
            '2 只有两票，3 一启动，它就失去了这两票。',
          ),
          right(3, 'With 3, there are three votes.', '有了 3，就有了三票。'),
          wrong(4, '4 starts after the election has ended.', '4 启动时，选举已经结束了。'),
          wrong(5, '5 has the largest number, but starts too late.', '5 的编号最大，但它启动得太晚。'),
        ],
      },
    },
    {
      way: [
        [both('3 starts, and gets three votes.', '3 启动，得到三票。'), { line: 'waiting', by: 3 }],
        [both('3 becomes the leader.', '3 成为 Leader。'), { line: 'leaderActive' }],
        [both('4 and 5 start, and follow 3.', '4 和 5 启动，跟随 3。')],
      ],
      at: { line: 'learnerActive', by: 5 },
      headline: both('Server 3 leads', '服务器 3 是 Leader'),
      says: both(
        'The first three servers were a quorum. A server that comes later follows the leader that it finds.',
        '最先启动的三台已是法定人数。后来的服务器跟随现有的 Leader。',
      ),
      scene: ['3 leads', '1,2,4,5 follows 3'],
      next: {
        asks: both(
          'Now the leader crashes. Can the others elect a new one?',
          '现在 Leader 崩溃了。其余服务器能选出新的吗？',
        ),
        choices: [
          right(YES, 'Four of five are more than half.', '五台中的四台已经过半。'),
          wrong(NO, 'They can: a quorum is three, and four are left.', '能：法定人数是三台，现在还剩四台。'),
        ],
      },
    },
    {
      way: [
        [both('3 crashes.', '3 崩溃。'), { line: 'killed' }],
        [both('The other four vote.', '其余四台投票。')],
      ],
      at: { line: 'leaderActive', by: 5 },
      headline: both('Server 5 leads', '服务器 5 是 Leader'),
      says: both('The four servers that are left have elected 5.', '剩下的四台服务器选出了 5。'),
      scene: ['5 leads', '3 is down'],
      next: { press: both('Start 3 again, then split the network', '重新启动 3，然后让网络分区') },
    },
    {
      way: [[both('3 starts, and follows 5.', '3 启动，跟随 5。')]],
      at: { line: 'partitioned' },
      headline: both('The network splits', '网络发生分区'),
      says: both('The leader, 5, now reaches only 1.', '现在 Leader 5 只能与 1 通信。'),
      scene: ['sides 1,5|2,3,4', '3 runs'],
      next: {
        asks: both(
          'A client asks 5 to save red. Will 5 confirm it?',
          '一个客户端请 5 保存 red。5 会确认吗？',
        ),
        choices: [
          wrong(
            YES,
            'A write needs a quorum, too, and 5 reaches only two servers.',
            '写入同样需要法定人数，而 5 这一侧只有两台。',
          ),
          right(NO, 'A write needs a quorum, too.', '写入同样需要法定人数。'),
        ],
      },
    },
    {
      way: [
        [both('5 and 1 write red to their logs.', '5 和 1 把 red 写进日志。'), { line: 'proposed' }],
        [both('No third server answers.', '没有第三台服务器应答。'), { line: 'steppedDown' }],
        [both('2, 3 and 4 elect a leader.', '2、3、4 选举 Leader。')],
      ],
      at: { line: 'leaderActive', by: 4 },
      headline: both('Two of five cannot save a write', '五台中的两台保存不了写入'),
      says: both(
        '"red" stays hollow on 1 and 5: proposed, never confirmed. The other three have elected 4.',
        '1 和 5 上的 “red” 仍是空心的：已提议，但从未确认。另外三台选出了 4。',
      ),
      scene: ['1,5: red proposed', '!2,3,4: red proposed', '4 leads', 'sides 1,5|2,3,4'],
      next: { press: both('Ask 4 to save blue', '请 4 保存 blue') },
    },
    {
      way: [[both('4 sends blue to 2 and 3.', '4 把 blue 发给 2 和 3。')]],
      at: { line: 'healed', isJustBefore: true },
      headline: both('Three of five can', '五台中的三台可以'),
      says: both(
        '"blue" is solid: three servers have it, so 4 has confirmed it. 1 and 5 still have "red".',
        '“blue” 是实心的：三台服务器都有它，所以 4 确认了它。1 和 5 上仍是 “red”。',
      ),
      scene: ['2,3,4: blue committed', '1,5: red proposed'],
      next: {
        asks: both(
          'The network heals. Which colour will all five have?',
          '网络恢复了。最后五台服务器上是哪种颜色？',
        ),
        choices: [
          wrong(
            both('red', 'red'),
            'Red came first, but no client was told that it is saved.',
            'red 在先，但没有客户端得到过它已保存的答复。',
          ),
          right(both('blue', 'blue'), 'A confirmed write is never given up.', '已确认的写入永远不会被放弃。'),
        ],
      },
    },
    {
      way: [
        [both('The network heals.', '网络恢复。'), { line: 'healed' }],
        [both('1 and 5 take the data of the leader.', '1 和 5 接受 Leader 的数据。')],
      ],
      at: 'end',
      headline: both('All five have blue', '五台都是 blue'),
      says: both(
        '"red" is struck out. Any three of five include a server with "blue", so no later leader can miss it. That is what a quorum is for.',
        '“red” 被划掉了。五台中的任意三台里总有一台保存着 “blue”，所以以后的 Leader 都不会漏掉它。这就是法定人数的用处。',
      ),
      scene: ['1,2,3,4,5: blue committed', '1,5: red truncated'],
    },
  ],
};

export const basics: Lesson = {
  name: 'quorum',
  title: both('Copies, a leader, a quorum', '副本、Leader 和法定人数'),
  about: both(
    'Start here. From one server and one value to a network that splits.',
    '从这里开始：从一台服务器、一个值，讲到网络分区。',
  ),
  minutes: 8,
  parts: [one, copies, quorum],
};
