import type { CourseTexts } from '../../lesson.ts';
import type { watches } from '../watches.ts';

type Texts = CourseTexts<typeof watches>;

const watch: Texts['parts'][0] = {
  steps: [
    {
      headline: 'bob 监视一个 znode',
      says: 'bob 通过服务器 #1 监视着 /config。',
      asks: '#1 崩溃。bob 不在线时，alice 删除这个 znode，又重新创建。他会收到几个事件？',
      choices: [
        { text: '没有', reply: '他的新服务器发现这个 znode 比他读到的更新。' },
        { text: '一个', reply: '他只得知它有了新数据。' },
        { text: '两个', reply: '监视只触发一次，也不记录每次变化。' },
      ],
    },
    {
      headline: '两次变化，一个事件',
      says: '日志里有 “−config” 和一个新值。他的监视已经触发并消失，所以 bob 必须重新读取。',
    },
  ],
};

const lostReply: Texts['parts'][1] = {
  steps: [
    {
      headline: '没有应答的请求',
      says: 'alice 请求排队：创建一个带编号的 znode。她的服务器在应答之前崩溃了。',
      asks: '她再次请求。她会占几个位置？',
      choices: [
        { text: '一个', reply: '丢失的只是应答：第一次请求已经成功了。' },
        { text: '两个', reply: '第一次请求已经成功了。' },
      ],
    },
    {
      headline: 'alice 在等她自己',
      says: '她拥有 /lock/place-0，也就是锁，却拿着 /lock/place-1 在等待。名称中若有她自己的标识，她就能找到第一个。',
    },
  ],
};

const herd: Texts['parts'][2] = {
  steps: [
    {
      headline: '四个客户端监视同一把锁',
      says: 'alice 持有锁。bob、carol、dave 和 erin 都监视着 /lock。',
      asks: 'alice 释放它。有几个白白醒来？',
      choices: [
        { text: '没有', reply: '每个监视都会触发，而只有一个能得到锁。' },
        { text: '一个', reply: '四个监视都会触发。' },
        { text: '三个', reply: '四个都去尝试，只有一个成功。' },
      ],
    },
    {
      headline: '排队时一次只唤醒一个',
      says: 'dave 得到了 /lock。为了另一把锁，他们排成一队：bob 只监视 /line/1，carol 只监视 /line/2，也就是各自前面的那个位置。',
    },
  ],
};

export const watchesInChinese: Texts = {
  title: '监视与排队',
  about: '监视会错过什么、重复发送的请求，以及惊群。',
  parts: [watch, lostReply, herd],
};
