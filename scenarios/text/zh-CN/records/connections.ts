/** The properties and variants of connections, timeouts and the upkeep of the tree: Chinese. */
import type { PropertyTranslations, VariantTranslations } from './translations.ts';

export const properties = {
  'timeouts are kept': {
    title: '超时如约',
    sentence:
      '彼此连通的服务器完成选举和同步时不会等到超时，并保持连接。沉默的服务器或会话在其超时结束时被放弃。定时器只在服务器等待期间运行。',
    damage: (p) =>
      ({
        needless: '服务器 {server} 放弃了一台没有受到故障影响的服务器',
        secondAttempt: '没有故障干扰选举，服务器 {server} 却在 {waitedMs} 毫秒后放弃了新的领导关系',
        early: '服务器 {server} 的一个超时应持续 {limitMs} 毫秒，却在 {waitedMs} 毫秒后就结束了',
        late: '服务器 {server} 的一个超时应在 {limitMs} 毫秒内结束，却已持续 {waitedMs} 毫秒',
        expiry: '会话超时是 {limitMs} 毫秒，服务器 {server} 却在它沉默 {waitedMs} 毫秒后就结束了它',
        granted: '服务器 {server} 给出的会话超时是 {waitedMs} 毫秒，而按配置应为 {limitMs} 毫秒',
        leftOver: '等待已经结束，服务器 {server} 的定时器 {timer} 却仍在运行',
        notSet: '服务器 {server} 在等待，却没有设置定时器 {timer}',
        wrongLength: '服务器 {server} 的定时器 {timer} 被设为 {lengthMs} 毫秒，而不是 {limitMs} 毫秒',
      })[p.why] ?? '服务器 {server} 等待了 {waitedMs} 毫秒，而它并未受到任何阻碍',
  },
  'client connections end for a reason': {
    title: '客户端连接不会无故断开',
    sentence:
      '会话结束时，服务器关闭其客户端的连接。只要服务器仍在服务且会话有效，它就只会因为被拒绝的请求而关闭连接。它不接受超出限制的连接或写入。',
    damage: (p) =>
      ({
        kept: '服务器 {server} 保留着已结束会话的连接',
        tooMany: '服务器 {server} 接受的来自同一台机器的连接超过了 maxClientCnxns',
        tooLarge: '服务器 {server} 接受了大于 jute.maxbuffer 的写入',
      })[p.why] ?? '服务器 {server} 无故断开了一个客户端',
  },
  'the tree is kept in order': {
    title: '数据树维护得当',
    sentence: '数据树的索引、哈希和配额计数与其节点相符。领导者删除到期的容器节点和 TTL 节点，且只删除这些。',
    damage: (p) =>
      ({
        kept: '领导者 {server} 没有删除已到期的 {path}',
        deleted: '领导者 {server} 删除了尚未到期的 {path}',
        hash: '服务器 {server} 的哈希与其数据树不符',
      })[p.why] ?? `服务器 {server} 关于 {path} 的${p.why === 'count' ? '配额计数' : '索引'}有误`,
  },
} satisfies Partial<PropertyTranslations>;

export const variants = {
  'acked-proposal-times-out': '跟随者因已确认的提议而被断开',
  'ended-session-connected': '会话过期后客户端仍保持连接',
} satisfies Partial<VariantTranslations>;
