/** Words of the protocol, each in one sentence: Chinese. */
import type { termsInEnglish } from '../terms.ts';

export const termsInChinese: typeof termsInEnglish = {
  sentences: {
    quorum:
      '有投票权的服务器中的过半数，教程里常称为“半数机制”。没有它，什么也不能决定或保存；任意两个法定人数必有共同的服务器。',
    epoch: '一届领导的编号：每位新领导者开始一个新的纪元。',
    zxid: '事务的编号，教程里常称为“数据 id”：先是纪元，再是计数。较大者较新。',
    round: '一次选举的编号，教程里常称为“逻辑时钟”：不同轮次的选票不会放在一起计算。',
    session: '客户端与集群之间的联系。连接断开后它仍然存在；领导者在会话超时内什么也没收到时，它才结束。',
    watch: '请求在 znode 变化时得到通知。多数监视只触发一次。',
  },
  now: {
    quorum: ({ needed, total }) => `这里：${total} 台中的 ${needed} 台。`,
    epoch: ({ epoch }) => `现在：纪元 ${epoch}。`,
    zxid: ({ zxid }) => `现在：${zxid}，在图中服务器的纪元旁边。`,
    round: ({ round }) => `现在：第 ${round} 轮。`,
  },
  show: ({ tab }) => `查看：${tab}`,
};
