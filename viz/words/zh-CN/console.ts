/** Words of the console: Chinese. */
import type { consoleInEnglish } from '../console.ts';

export const consoleInChinese: typeof consoleInEnglish = {
  title: '控制台',
  hint: 'kill 3, create /a x, help',
  verbs: (p) => `动词（“help cut” 显示其参数）：${p.verbs.join(', ')}`,
  speaks: (p) =>
    p.through === null ? `请求来自 ${p.client}。` : `${p.client} 的请求发给服务器 ${p.through}。`,
  session: (p) =>
    `客户端 ${p.client}，会话 ${p.session}，${p.server === null ? '未连接' : `服务器 ${p.server}`}`,
  noSessions: '没有客户端持有会话。',
  noServer: '这个客户端没有可用的服务器。',
  tooMany: ({ count, max }) => `共有 ${count} 个 znode；控制台一次最多删除 ${max} 个。`,
};
