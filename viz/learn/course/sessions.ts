/** How long a lock lasts, and who knows that it has ended. */
import { both, type Lesson, NO, type Part, right, wrong, YES } from '../lesson.ts';

const layers = ['clients', 'sessions', 'locks', 'watches'] as const;

const session: Part = {
  name: 'session',
  story: 'session-moves',
  layers: ['clients', 'sessions', 'locks'],
  steps: [
    {
      at: { line: 'killed', isJustBefore: true },
      headline: both('alice holds a lock', 'alice 持有一把锁'),
      says: both(
        'The lock is /lock, an ephemeral znode: it lasts as long as her session, the ring. She is connected to 1.',
        '这把锁是临时节点 /lock：它与她的会话（圆环）同在。她连接着 1。',
      ),
      scene: ['alice holds', 'alice owns /lock', 'alice has a session', 'alice is connected to 1'],
      next: {
        asks: both('Server 1 crashes. Does she keep the lock?', '服务器 1 崩溃。她还持有这把锁吗？'),
        choices: [
          right(YES, 'Each server knows her session.', '每台服务器都知道她的会话。'),
          wrong(
            NO,
            'She does: she loses a connection, not her session.',
            '她仍然持有：她失去的是连接，不是会话。',
          ),
        ],
      },
    },
    {
      way: [
        [both('1 crashes.', '1 崩溃。'), { line: 'sessionDisconnected' }],
        [both('alice looks for another server.', 'alice 去找另一台服务器。')],
      ],
      at: { line: 'sessionConnected' },
      headline: both('A connection is not a session', '连接不是会话'),
      says: both(
        'alice continues her session through 2, and still has the lock.',
        'alice 通过 2 继续她的会话，仍然持有这把锁。',
      ),
      scene: ['1 is down', 'alice is connected to 2', 'alice holds'],
    },
  ],
};

const expiry: Part = {
  name: 'expiry',
  story: 'dead-client',
  layers,
  steps: [
    {
      at: { line: 'killed' },
      headline: both('The holder is dead', '持锁者已经死亡'),
      says: both(
        'alice has died with the lock. bob waits for it: he has a watch on /lock, the dashed line.',
        'alice 持着锁死亡了。bob 在等这把锁：他监视着 /lock（虚线）。',
      ),
      scene: ['alice is dead', 'alice holds', 'bob watches /lock'],
      next: {
        asks: both('Who removes the lock?', '由谁删除这把锁？'),
        choices: [
          wrong(
            both('bob', 'bob'),
            'bob cannot know whether alice is dead or slow.',
            'bob 无法知道 alice 是死了，还是只是慢。',
          ),
          right(
            both('the leader', 'Leader'),
            'It ends a session that is silent for too long.',
            '会话沉默太久，它就结束这个会话。',
          ),
          wrong(
            both('it stays', '锁会一直保留'),
            'An ephemeral znode ends with its session.',
            '临时节点随会话一起结束。',
          ),
        ],
      },
    },
    {
      way: [
        [both('The ring of alice drains.', 'alice 的圆环逐渐变短。'), { line: 'sessionExpired' }],
        [both('The leader ends her session.', 'Leader 结束她的会话。'), { line: 'watchFired' }],
        [both('The watch informs bob.', '监视通知了 bob。')],
      ],
      at: { line: 'requestAnswered', by: 5 },
      headline: both('bob holds the lock', 'bob 持有这把锁'),
      says: both(
        'The end of her session deleted /lock, and bob has created it again.',
        'alice 的会话结束，/lock 随之删除，bob 又创建了它。',
      ),
      scene: ['bob holds', '!alice holds', '!alice has a session'],
    },
  ],
};

const lock: Part = {
  name: 'lock',
  story: 'paused-client',
  layers,
  steps: [
    {
      at: { line: 'paused', by: 4 },
      headline: both('The holder is paused', '持锁者暂停了'),
      says: both(
        'alice has the lock. Her program stops for 10 s; her session ends after 4 s of silence.',
        'alice 持有锁。她的程序停顿 10 秒；而沉默 4 秒，她的会话就会结束。',
      ),
      scene: ['alice is paused', 'alice holds', 'alice has a session'],
      next: {
        asks: both('Can bob get the lock meanwhile?', '在此期间 bob 能得到这把锁吗？'),
        choices: [
          right(
            YES,
            'To the leader, a paused client looks dead.',
            '在 Leader 看来，暂停的客户端和死亡的没有区别。',
          ),
          wrong(NO, 'He can: her session ends while she is paused.', '能：她暂停期间，她的会话就结束了。'),
        ],
      },
    },
    {
      way: [
        [both('The ring of alice drains.', 'alice 的圆环逐渐变短。'), { line: 'sessionExpired' }],
        [both('bob takes the lock.', 'bob 拿到锁。'), { line: 'requestAnswered', by: 5 }],
        [both('alice resumes.', 'alice 恢复运行。')],
      ],
      at: { line: 'resumed', by: 4 },
      headline: both('Two clients, one lock', '一把锁，两个客户端'),
      says: both(
        'bob holds /lock. alice still believes that she does: her lock is dashed.',
        'bob 持有 /lock。alice 仍以为自己持有：她的锁是虚线的。',
      ),
      scene: ['bob holds', 'alice believes'],
      next: {
        asks: both('She writes to a database now. Who can stop her?', '她现在向数据库写入。谁能阻止她？'),
        choices: [
          wrong(
            both('ZooKeeper', 'ZooKeeper'),
            'Her write does not pass through ZooKeeper.',
            '她的写入不经过 ZooKeeper。',
          ),
          right(
            both('only the database', '只有数据库'),
            'ZooKeeper can only inform her later.',
            'ZooKeeper 只能事后通知她。',
          ),
        ],
      },
    },
    {
      way: [[both('alice connects again.', 'alice 重新连接。')]],
      at: { line: 'sessionEnded' },
      headline: both('She learns it too late', '她知道得太晚了'),
      says: both(
        'So send the czxid of the lock with each write, and let the database refuse a smaller one than it has seen.',
        '所以每次写入都要附上锁的 czxid，并让数据库拒绝比见过的更小的值。',
      ),
      scene: ['bob holds', '!alice believes', 'alice is expired'],
    },
  ],
};

const master: Part = {
  name: 'master',
  story: 'cut-off-master',
  layers,
  steps: [
    {
      at: { line: 'partitioned' },
      headline: both('The master is cut off', '主节点被隔离'),
      says: both(
        'alice is master of a job: she holds /master. Her server, 1, is cut off, but still answers her.',
        'alice 是一项任务的主节点：她持有 /master。她的服务器 1 被隔离了，但仍然应答她。',
      ),
      scene: ['alice holds', 'alice is connected to 1', 'sides 1|2,3', 'bob watches /master'],
      next: {
        asks: both('Can there be two masters?', '会出现两个主节点吗？'),
        choices: [
          right(YES, 'The leader does not hear her pings.', 'Leader 收不到她的心跳。'),
          wrong(
            NO,
            'There can: her pings reach 1, but not the leader.',
            '会：她的心跳到得了 1，却到不了 Leader。',
          ),
        ],
      },
    },
    {
      way: [
        [both('The leader ends her session.', 'Leader 结束她的会话。'), { line: 'watchFired' }],
        [both('bob becomes master.', 'bob 成为主节点。')],
      ],
      at: { line: 'requestAnswered', by: 5 },
      headline: both('Two masters', '两个主节点'),
      says: both(
        'bob holds /master, and alice, still connected, does not know. Workers must refuse the commands of the older master.',
        'bob 持有 /master，而 alice 仍连接着，并不知情。执行者必须拒绝旧主节点的命令。',
      ),
      scene: ['bob holds', 'alice believes', 'alice is connected to 1'],
    },
  ],
};

export const sessions: Lesson = {
  name: 'sessions',
  title: both('Sessions and locks', '会话与锁'),
  about: both(
    'When a lock ends, and how two clients can both believe that they hold it.',
    '锁什么时候结束；两个客户端怎么会都以为自己持有它。',
  ),
  minutes: 8,
  parts: [session, expiry, lock, master],
};
