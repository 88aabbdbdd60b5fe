/** What happens before a client gets its reply, and what a reply means. */
import { both, type Lesson, NO, type Part, right, wrong, YES } from '../lesson.ts';

const write: Part = {
  name: 'write',
  story: 'one-write',
  layers: ['logs', 'clients'],
  steps: [
    {
      at: { line: 'clientAsks' },
      headline: both('One write', '一次写入'),
      says: both(
        '3 leads. A client asks server 1 to set x to 1.',
        '3 是 Leader。客户端请服务器 1 把 x 设为 1。',
      ),
      scene: ['3 leads', 'client is connected to 1'],
      next: {
        asks: both('Which server decides about this write?', '由哪台服务器决定这次写入？'),
        choices: [
          wrong(1, '1 only passes it on.', '1 只负责转发。'),
          wrong(2, '2 follows, as 1 does.', '2 和 1 一样，只是跟随。'),
          right(3, 'Each write goes to the leader.', '每次写入都交给 Leader。'),
        ],
      },
    },
    {
      way: [[both('1 passes the request to the leader.', '1 把请求转给 Leader。')]],
      at: { line: 'proposed', by: 3 },
      headline: both('The leader proposes it', 'Leader 提出提议'),
      says: both(
        '"x=1" is hollow in the log of 3: proposed to all, and not valid yet.',
        '3 的日志里 “x=1” 是空心的：已向所有服务器提议，但还没有生效。',
      ),
      scene: ['3: x=1 proposed'],
      next: {
        asks: both(
          'How many of the three must save it before it is valid?',
          '三台中要有几台保存了它，它才生效？',
        ),
        choices: [
          wrong(1, 'Then one crash could lose it.', '那样的话，一次崩溃就可能让它丢失。'),
          right(2, 'Two of three are a quorum.', '三台中的两台就是法定人数。'),
          wrong(3, 'Then one slow server would stop all writes.', '那样的话，一台慢服务器就会拖住所有写入。'),
        ],
      },
    },
    {
      way: [[both('The followers save it, and say so.', '跟随者保存它，并作出确认。')]],
      at: { line: 'committed', by: 3 },
      headline: both('The leader commits it', 'Leader 提交它'),
      says: both(
        '"x=1" is solid on 3. The followers do not know that yet.',
        '3 上的 “x=1” 变成了实心。跟随者还不知道。',
      ),
      scene: ['3: x=1 committed', '1,2: x=1 proposed'],
      next: { press: both('Send the reply', '发出应答') },
    },
    {
      way: [[both('3 informs the followers.', '3 通知跟随者。')]],
      at: { line: 'clientAnswered' },
      headline: both('The client has its reply', '客户端得到应答'),
      says: both(
        '1 replies once "x=1" is committed there. No crash of one server can undo it now.',
        '“x=1” 在 1 上提交之后，1 才应答。现在任何一台服务器崩溃都不能撤销它。',
      ),
      scene: ['1,3: x=1 committed'],
    },
  ],
};

const noAnswer: Part = {
  name: 'no-answer',
  story: 'leader-crash-after-quorum',
  layers: ['votes', 'logs', 'clients'],
  steps: [
    {
      at: { line: 'poweredOff' },
      headline: both('A write without a reply', '没有应答的写入'),
      says: both(
        '3 and 1 have "second=2" on disk. The leader, 3, loses power before it can reply or inform 2.',
        '3 和 1 的磁盘上已有 “second=2”。Leader 3 还没来得及应答或通知 2 就断电了。',
      ),
      scene: ['3 is down', '1: second=2 proposed', '3: last is second=2', '!2: last is second=2'],
      next: {
        asks: both('Will the write survive?', '这次写入会保留下来吗？'),
        choices: [
          right(YES, 'Any quorum includes a server that has it.', '任何法定人数里都有一台保存着它。'),
          wrong(
            NO,
            'It does survive. No reply means that the client does not know.',
            '它会保留下来。没有应答只说明客户端不知道结果。',
          ),
        ],
      },
    },
    {
      way: [
        [
          both('1 has the newest data, and is elected.', '1 的数据最新，于是当选。'),
          { line: 'elected', by: 1 },
        ],
        [both('1 sends the write to 2.', '1 把这次写入发给 2。')],
      ],
      at: { line: 'learnerActive', by: 2 },
      headline: both('The write has succeeded', '写入成功了'),
      says: both(
        '"second=2" is committed. A client that gets no reply has to read before it tries again.',
        '“second=2” 已提交。没有得到应答的客户端，应当先读取，再决定是否重试。',
      ),
      scene: ['1 leads', '1,2: second=2 committed'],
    },
  ],
};

const stale: Part = {
  name: 'stale',
  story: 'stale-read',
  layers: ['logs', 'clients'],
  steps: [
    {
      at: { line: 'delayed' },
      headline: both('A slow follower', '变慢的跟随者'),
      says: both(
        'Each server has "old". From now on, what the leader sends to 1 takes half a second.',
        '每台服务器上都是 “old”。从现在起，Leader 发给 1 的消息要半秒才到。',
      ),
      scene: ['1,2,3: old committed', 'slow 1-3', 'bob is connected to 1'],
      next: {
        asks: both(
          'alice writes new, and gets her reply. Then bob reads through 1. What does he get?',
          'alice 写入 new 并得到应答。然后 bob 通过 1 读取。他得到什么？',
        ),
        choices: [
          right(both('old', 'old'), 'The write has not reached 1 yet.', '这次写入还没有到达 1。'),
          wrong(
            both('new', 'new'),
            'New is committed, but 1 does not have it yet.',
            'new 已经提交，但 1 还没有收到。',
          ),
        ],
      },
    },
    {
      way: [
        [both('2 and 3 commit new.', '2 和 3 提交 new。'), { line: 'requestAnswered', by: 4 }],
        [both('bob asks 1.', 'bob 去问 1。')],
      ],
      at: { line: 'requestAnswered', by: 5 },
      headline: both('A read can be old', '读到的可能是旧值'),
      says: both(
        'bob gets "old", although "new" is committed. A server answers reads from its own copy.',
        '虽然 “new” 已经提交，bob 读到的却是 “old”。服务器用自己的副本应答读请求。',
      ),
      scene: ['bob reads "old"', '2,3: new committed', '1: last is old'],
      next: {
        asks: both('What helps bob to read the newer value?', '怎样做能帮 bob 读到较新的值？'),
        choices: [
          wrong(
            both('read twice', '读两次'),
            'The second read may be as old as the first.',
            '第二次读到的可能和第一次一样旧。',
          ),
          right(
            both('sync, then read', '先 sync，再读'),
            'sync waits until his server has caught up.',
            'sync 会等他的服务器赶上 Leader。',
          ),
        ],
      },
    },
    {
      way: [[both('1 catches up with the leader.', '1 赶上 Leader。')]],
      at: { line: 'requestAnswered', by: 5, skip: 1 },
      headline: both('sync catches up', 'sync 让服务器赶上'),
      says: both(
        'bob gets "new". That is no strict guarantee: a leader that has just lost its quorum still answers sync for a moment.',
        'bob 读到了 “new”。但这不是严格的保证：刚失去法定人数的 Leader 在短时间内仍会应答 sync。',
      ),
      scene: ['bob reads "new"', '1: new committed'],
    },
  ],
};

export const writes: Lesson = {
  name: 'writes',
  title: both('Writes and reads', '写入与读取'),
  about: both(
    'One write step by step, a write without a reply, and a read that is old.',
    '一次写入的每一步、没有应答的写入，以及读到旧值。',
  ),
  minutes: 7,
  parts: [write, noAnswer, stale],
};
