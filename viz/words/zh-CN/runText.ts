/** Words of the timeline as text: Chinese. */
import { list } from '../../../scenarios/text/format.ts';
import type { runTextInEnglish } from '../runText.ts';

const until = (to: string | null): string => (to === null ? '直到结束' : `直到 ${to}`);

export const runTextInChinese: typeof runTextInEnglish = {
  summary: ({ leaders, outages, epochs, troubles, violations }) =>
    `${leaders} 次选出领导者；${outages} 次中断；${epochs} 个纪元；${troubles} 次故障；${violations === 0 ? '没有违反任何性质' : `${violations} 个性质被违反`}。`,
  leaders: '领导者',
  led: ({ server, epoch, from, established, to }) =>
    established === null
      ? `服务器 ${server}：${from} 当选，从未确立，${until(to)}`
      : `服务器 ${server}：${from} 当选，${established} 确立${epoch === null ? '' : `（纪元 ${epoch}）`}，${until(to)}`,
  overlap: ({ servers, from, to }) => `${from} 至 ${to}，${list(servers, 'zh-CN')} 同时领导`,
  outages: '中断（outage）',
  outage: ({ why, from, to }) => `自 ${from} 起，${until(to)}，任何写入都不会成功：${why}`,
  epochs: '纪元（epoch）',
  epochFrom: ({ epoch, from }) => `纪元 ${epoch}，自 ${from} 起`,
  troubles: '故障',
  kinds: {
    down: '停机',
    paused: '暂停',
    cut: '断开',
    slow: '链路变慢',
    disk: '磁盘',
    held: '消息被扣留',
    clock: '时钟',
  },
  trouble: ({ what, servers, from, to }) => `${what}：${servers.join(' → ')}，自 ${from} 起，${until(to)}`,
  violations: '被违反的性质',
  violation: ({ at }) => `${at}`,
  more: ({ count }) => `……另有 ${count} 条`,
  signs: '图例',
  ofClients: { request: '请求', disconnected: '客户端断开连接', expired: '会话过期', watch: '监视触发' },
  tracks:
    '服务器的条带：领导时最高，跟随时一半高，寻找领导者时很细。会话的条带在客户端不在线时很细。锯齿形的缺口是被压缩的时间。',
  signOf: {
    leading: '领导，已确立',
    overlap: '两台同时领导',
    broken: '性质被违反',
    outage: '中断：任何写入都不会成功',
  },
};
