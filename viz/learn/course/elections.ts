/** Who wins an election, and when the winner can begin to work. */
import { both, type Lesson, NO, NO_SERVER, type Part, right, wrong, YES } from '../lesson.ts';

const newest: Part = {
  name: 'newest',
  story: 'recovery-by-zxid',
  layers: ['votes', 'epochs', 'logs'],
  steps: [
    {
      at: 'start',
      layers: ['epochs', 'starts'],
      headline: both('After a power cut', '断电之后'),
      says: both(
        'Each write has a number, its zxid. The last zxid of 1 is 3.9; that of 2 and 3 is 3.8. 4 and 5 stay down.',
        '每次写入都有一个编号：zxid（数据 id）。1 最后的 zxid 是 3.9，2 和 3 的是 3.8。4 和 5 不启动。',
      ),
      scene: ['1: 3.9', '2,3: 3.8', '4,5: stays down'],
      next: {
        asks: both('1, 2 and 3 start together. Who will lead?', '1、2、3 同时启动。谁会成为 Leader？'),
        choices: [
          right(1, 'It has the newest data.', '它的数据最新。'),
          wrong(2, '2 lacks the last write.', '2 缺少最后一次写入。'),
          wrong(
            3,
            '3 has the largest id, but as leader it would lose the last write.',
            '3 的编号最大，但由它领导就会丢失最后一次写入。',
          ),
        ],
      },
    },
    {
      way: [
        [
          both('Each votes for itself, with its zxid.', '每台都带着自己的 zxid 投给自己。'),
          { line: 'voteChanged' },
        ],
        [both('2 and 3 see a newer zxid, and vote for 1.', '2 和 3 看到更新的 zxid，改投 1。')],
      ],
      at: { line: 'elected', by: 1 },
      layers: ['votes', 'epochs'],
      hasLadder: true,
      headline: both('The newest data wins', '数据最新者当选'),
      says: both('Ids decide only between servers with equal data.', '只有数据相同时才比较编号（myid）。'),
      scene: ['1 is elected', '1: 3.9', '2,3: 3.8'],
      next: { press: both('What do 2 and 3 get?', '2 和 3 会得到什么？') },
    },
    {
      way: [[both('1 sends 2 and 3 what they lack.', '1 把 2 和 3 缺少的内容发给它们。')]],
      at: { line: 'learnerActive', skip: 1 },
      headline: both('The leader fills the gaps', 'Leader 补齐缺口'),
      says: both(
        '2 and 3 have 3.9 now. Only then does the leader take new writes.',
        '现在 2 和 3 也有了 3.9。此后 Leader 才接受新的写入。',
      ),
      scene: ['1 leads', '1,2,3: 3.9 committed'],
    },
  ],
};

const late: Part = {
  name: 'late',
  story: 'late-better-id',
  layers: ['votes'],
  steps: [
    {
      at: { line: 'waiting', by: 3 },
      headline: both('A quorum waits a moment', '法定人数会稍等片刻'),
      says: both(
        '1, 2 and 3 vote for 3. They do not decide yet: they wait 200 ms for a better vote.',
        '1、2、3 都投给 3。但它们还不决定，而是再等 200 毫秒，看有没有更优的选票。',
      ),
      scene: ['1,2,3 votes for 3', '4 has not started'],
      next: {
        asks: both('4 starts 180 ms later. Who will lead?', '180 毫秒后 4 启动。谁会成为 Leader？'),
        choices: [
          wrong(3, '3 would lead if 4 came after the 200 ms.', '如果 4 晚于这 200 毫秒，才会是 3。'),
          right(4, 'Its vote arrives in time.', '它的选票来得及时。'),
        ],
      },
    },
    {
      way: [
        [both('4 starts, just in time.', '4 启动，刚好赶上。'), { line: 'started', by: 4 }],
        [both('All change their votes.', '大家都改投 4。')],
      ],
      at: { line: 'leaderActive', by: 4 },
      headline: both('Server 4 leads', '服务器 4 是 Leader'),
      says: both(
        'With equal data the largest id wins. The wait gives servers that start together the same chance.',
        '数据相同时，编号最大者当选。这段等待让同时启动的服务器都有机会。',
      ),
      scene: ['4 leads', '5 has not started'],
    },
  ],
};

const rounds: Part = {
  name: 'rounds',
  story: 'recovery-by-clock',
  layers: ['votes', 'rounds'],
  steps: [
    {
      at: { line: 'started', by: 1 },
      headline: both('Elections have rounds', '选举分轮次'),
      says: both(
        'Each server counts its elections. 2 is in round 6, and 1 starts in round 5.',
        '每台服务器都给自己的选举计数，这就是轮次（逻辑时钟）。2 在第 6 轮，1 从第 5 轮开始。',
      ),
      scene: ['2: round 6', '1: round 5'],
      next: {
        asks: both('What does 1 do with the vote of 2?', '1 怎样处理 2 的选票？'),
        choices: [
          wrong(
            both('count it with its own', '和自己的一起计票'),
            'Votes of different rounds are never counted together.',
            '不同轮次的选票从不放在一起计算。',
          ),
          right(
            both('move to round 6', '进入第 6 轮'),
            'It forgets what it has counted, and votes again.',
            '它忘掉已计的票，重新投票。',
          ),
        ],
      },
    },
    {
      way: [
        [both('1 moves to round 6.', '1 进入第 6 轮。'), { line: 'roundAdopted', by: 1 }],
        [both('So do 3 and 4.', '3 和 4 也一样。')],
      ],
      at: { line: 'leaderActive', by: 3 },
      hasLadder: true,
      headline: both('All vote in one round', '大家在同一轮中投票'),
      says: both(
        'All are in round 6 now. A higher round does not make 2 the leader.',
        '现在大家都在第 6 轮。轮次更高并不能让 2 当选。',
      ),
      scene: ['1,2,3,4: round 6', '3 leads'],
    },
  ],
};

const established: Part = {
  name: 'established',
  story: 'elected-not-established',
  layers: ['votes'],
  steps: [
    {
      at: { line: 'partitioned' },
      headline: both('Elected, and cut off', '当选了，却被隔离'),
      says: both(
        '3 has the votes of a quorum: its crown is still open. Now the network cuts it off from 1 and 2.',
        '3 得到了法定人数的选票，但王冠还是空心的。就在这时，网络把它与 1 和 2 隔开。',
      ),
      scene: ['3 is elected', 'sides 1,2|3'],
      next: {
        asks: both(
          'Does 3 need anything more before it can save a write?',
          '3 在保存写入之前还需要别的条件吗？',
        ),
        choices: [
          right(
            YES,
            'A quorum must first confirm that it has the data of 3.',
            '要先有法定人数确认已经有了 3 的数据。',
          ),
          wrong(
            NO,
            'Votes are not enough: a quorum must also confirm that it has the data of 3.',
            '光有选票不够：还要有法定人数确认已经有了 3 的数据。',
          ),
        ],
      },
    },
    {
      way: [[both('3 waits for a confirmation.', '3 等待确认。')]],
      at: { line: 'steppedDown', by: 3 },
      headline: both('Server 3 gives up', '服务器 3 放弃了'),
      says: both(
        'No confirmation has come in 10 s, so 3 stops leading.',
        '10 秒内没有收到任何确认，所以 3 不再领导。',
      ),
      scene: ['no leader', 'sides 1,2|3'],
      next: {
        asks: both('Who will lead?', '谁会成为 Leader？'),
        choices: [
          right(2, '1 and 2 are a quorum.', '1 和 2 是法定人数。'),
          wrong(3, '3 has only its own vote.', '3 只有自己的一票。'),
          wrong(NO_SERVER, 'Two of three servers are enough.', '三台中有两台就够了。'),
        ],
      },
    },
    {
      way: [
        [both('1 and 2 vote for 2.', '1 和 2 投给 2。'), { line: 'elected', by: 2 }],
        [both('1 confirms that it has the data of 2.', '1 确认已经有了 2 的数据。')],
      ],
      at: { line: 'leaderActive', by: 2 },
      headline: both('Server 2 leads', '服务器 2 是 Leader'),
      says: both(
        'Its crown is solid: a quorum has its data, so it serves clients.',
        '它的王冠是实心的：法定人数已经有了它的数据，所以它可以为客户端服务。',
      ),
      scene: ['2 leads', '1 follows 2'],
    },
  ],
};

export const elections: Lesson = {
  name: 'elections',
  title: both('Who wins an election', '谁会赢得选举'),
  about: both(
    'The newest data, a late vote, rounds, and why votes are not enough.',
    '最新的数据、来迟的选票、轮次，以及为什么光有选票还不够。',
  ),
  minutes: 7,
  parts: [newest, late, rounds, established],
};
