import type { CourseTexts } from '../../lesson.ts';
import type { catchingUp } from '../catchingUp.ts';

type Texts = CourseTexts<typeof catchingUp>;

const diff: Texts['parts'][0] = {
  steps: [
    {
      headline: '服务器 1 错过了三次写入',
      says: '#1 已停机，它最后的 zxid 是 1.2。领导者已经到了 1.5。',
      asks: '#1 重新启动。领导者会给它发什么？',
      choices: [
        { text: '全部数据', reply: '那也可行，但大部分数据 #1 已经有了。' },
        { text: '那三次写入', reply: '此前的内容 #1 都有。' },
        { text: '什么也不发', reply: '那样它的副本就会有缺口。' },
      ],
    },
    {
      headline: 'DIFF：只发缺少的部分',
      says: '现在 #1 也到了 1.5，日志和其他服务器相同。',
    },
  ],
};

const snap: Texts['parts'][1] = {
  steps: [
    {
      headline: '服务器 1 离开了很久',
      says: '#1 停在 1.3。领导者有 700 次写入，内存中只保留最近 500 次。',
      asks: '#1 启动。它会得到什么？',
      choices: [
        { text: '最近 500 次写入', reply: '它们并不从 #1 停下的地方开始。' },
        { text: '全部数据', reply: '只发那 500 次写入会留下缺口。' },
      ],
    },
    {
      headline: 'SNAP：全部数据',
      says: '#1 用快照替换了自己的数据，现在和领导者一样到了 2.0。',
    },
  ],
};

const trunc: Texts['parts'][2] = {
  steps: [
    {
      headline: '只有两台保存的写入',
      says: '只有领导者 #5 和 #1 有 “second=2”，所以客户端没有得到应答。现在这两台都断电了。',
      asks: '其余三台选出 #4，然后 #1 重新启动。这次写入会怎样？',
      choices: [
        { text: '所有服务器都得到它', reply: '数据只从领导者流向跟随者。' },
        { text: '#1 把它删掉', reply: '新的领导者没有它。' },
      ],
    },
    {
      headline: 'TRUNC：写入被收回',
      says: '#1 上的 “second=2” 被划掉了。它从未得到确认，所以没有客户端依赖它。',
    },
  ],
};

export const catchingUpInChinese: Texts = {
  title: '追赶：DIFF、SNAP、TRUNC',
  about: '服务器回来时会得到什么，又必须删除什么。',
  parts: [diff, snap, trunc],
};
