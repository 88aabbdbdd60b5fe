/** Waiting for a change, and waiting in line. */
import { both, type Lesson, type Part, right, wrong } from '../lesson.ts';

const watch: Part = {
  name: 'watch',
  story: 'watch-misses',
  layers: ['logs', 'clients', 'watches'],
  steps: [
    {
      at: { line: 'killed', isJustBefore: true },
      headline: both('bob watches a znode', 'bob 监视一个 znode'),
      says: both('bob has a watch on /config, through server 1.', 'bob 通过服务器 1 监视着 /config。'),
      scene: ['bob watches /config', 'bob is connected to 1'],
      next: {
        asks: both(
          '1 crashes. While bob is away, alice deletes the znode and creates it again. How many events does he get?',
          '1 崩溃。bob 不在线时，alice 删除这个 znode，又重新创建。他会收到几个事件？',
        ),
        choices: [
          wrong(
            both('none', '没有'),
            'His new server sees that the znode is newer than what he has read.',
            '他的新服务器发现这个 znode 比他读到的更新。',
          ),
          right(both('one', '一个'), 'He learns only that it has new data.', '他只得知它有了新数据。'),
          wrong(
            both('two', '两个'),
            'A watch fires once, and keeps no list of changes.',
            '监视只触发一次，也不记录每次变化。',
          ),
        ],
      },
    },
    {
      way: [
        [both('1 crashes.', '1 崩溃。'), { line: 'sessionDisconnected' }],
        [both('alice deletes and creates it.', 'alice 删除又创建。'), { line: 'requestAnswered', skip: 1 }],
        [both('bob connects to 2.', 'bob 连接到 2。')],
      ],
      at: { line: 'watchFired' },
      headline: both('Two changes, one event', '两次变化，一个事件'),
      says: both(
        'The log has "−config" and a new value. His watch has fired and is gone, so bob must read again.',
        '日志里有 “−config” 和一个新值。他的监视已经触发并消失，所以 bob 必须重新读取。',
      ),
      scene: ['2: −config committed', '!bob watches /config', 'bob is connected to 2'],
    },
  ],
};

const lostReply: Part = {
  name: 'lost-reply',
  story: 'lost-create',
  layers: ['clients', 'locks'],
  steps: [
    {
      at: { line: 'requestLost' },
      headline: both('A request without a reply', '没有应答的请求'),
      says: both(
        'alice has asked for a place in a line: a znode with a number. Her server has crashed before its reply.',
        'alice 请求排队：创建一个带编号的 znode。她的服务器在应答之前崩溃了。',
      ),
      scene: ['1 is down', 'alice is failed'],
      next: {
        asks: both('She asks again. How many places will she have?', '她再次请求。她会占几个位置？'),
        choices: [
          wrong(
            both('one', '一个'),
            'Only the reply was lost: the first request succeeded.',
            '丢失的只是应答：第一次请求已经成功了。',
          ),
          right(both('two', '两个'), 'The first request succeeded.', '第一次请求已经成功了。'),
        ],
      },
    },
    {
      way: [
        [both('alice connects to 2.', 'alice 连接到 2。'), { line: 'sessionConnected' }],
        [both('She asks again.', '她再次请求。')],
      ],
      at: 'end',
      headline: both('alice waits for herself', 'alice 在等她自己'),
      says: both(
        'She owns /lock/place-0, the lock, and waits with /lock/place-1. With an id of her own in the name, she would have found the first.',
        '她拥有 /lock/place-0，也就是锁，却拿着 /lock/place-1 在等待。名称中若有她自己的标识，她就能找到第一个。',
      ),
      scene: ['alice owns /lock/place-0000000000', 'alice owns /lock/place-0000000001', 'alice holds'],
    },
  ],
};

const herd: Part = {
  name: 'herd',
  story: 'herd',
  layers: ['clients', 'locks', 'watches'],
  steps: [
    {
      at: { line: 'requestAnswered', by: 8 },
      headline: both('Four clients watch one lock', '四个客户端监视同一把锁'),
      says: both(
        'alice has the lock. bob, carol, dave and erin each have a watch on /lock.',
        'alice 持有锁。bob、carol、dave 和 erin 都监视着 /lock。',
      ),
      scene: ['alice holds', 'bob,carol,dave,erin watches /lock'],
      next: {
        asks: both('alice releases it. How many wake up for nothing?', 'alice 释放它。有几个白白醒来？'),
        choices: [
          wrong(
            both('none', '没有'),
            'Each watch fires, and only one client can get the lock.',
            '每个监视都会触发，而只有一个能得到锁。',
          ),
          wrong(both('one', '一个'), 'All four watches fire.', '四个监视都会触发。'),
          right(both('three', '三个'), 'Four try, and one succeeds.', '四个都去尝试，只有一个成功。'),
        ],
      },
    },
    {
      way: [
        [both('All four wake up, and try.', '四个都醒来，都去尝试。'), { line: 'requestAnswered', skip: 4 }],
        [both('Then they form a line instead.', '然后它们改为排队。')],
      ],
      at: { line: 'requestAnswered', by: 6, skip: 2 },
      headline: both('A line wakes one at a time', '排队时一次只唤醒一个'),
      says: both(
        'dave has got /lock. For another lock they form a line: bob watches only /line/1, and carol only /line/2, the place before their own.',
        'dave 得到了 /lock。为了另一把锁，他们排成一队：bob 只监视 /line/1，carol 只监视 /line/2，也就是各自前面的那个位置。',
      ),
      scene: [
        'bob watches /line/1',
        'carol watches /line/2',
        'dave owns /lock',
        'alice holds',
        '!bob,carol holds',
      ],
    },
  ],
};

export const watches: Lesson = {
  name: 'watches',
  title: both('Watches and lines', '监视与排队'),
  about: both(
    'What a watch misses, a request that is sent twice, and the herd.',
    '监视会错过什么、重复发送的请求，以及惊群。',
  ),
  minutes: 5,
  parts: [watch, lostReply, herd],
};
