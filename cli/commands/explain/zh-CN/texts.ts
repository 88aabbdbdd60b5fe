import type { Translation } from '../../../../scenarios/text/catalogue.ts';
import { duration } from '../../../../scenarios/text/format.ts';
import type { english } from '../texts.ts';

const timeout = (ms: number): string => duration(ms * 1_000);

export const chinese: Translation<typeof english> = {
  'election.label': (p) => (p.number === null ? '选举' : `选举 ${p.number}`),
  'election.none': () => '没有服务器当选。',
  'election.leftOut': (p) => `运行太长，${p.at} 之后的选举已略去。`,
  'faults.heading': () => '故障前后客户端所见',
  'lost.session': (p) => `会话 ${p.session} 在 ${p.at} 丢失`,
  'lost.earlier': (p) => `此前还有 ${p.count} 个会话丢失。`,
  'lost.expired': () => '测试用命令 “expire” 结束了它。',
  'lost.left': (p) =>
    `其客户端在 ${p.since} 关闭了连接，并且没有在超时 ${timeout(p.timeoutMs)} 之内重新连接。`,
  'lost.silent': (p) =>
    `其客户端在 ${p.since} 之后没有发送任何内容，超过了超时 ${timeout(p.timeoutMs)}。${
      p.tickedUs === 0 ? '' : `其间测试把时间向前推进了 ${duration(p.tickedUs)}，客户端在此期间无法发送。`
    }`,
  'lost.allDown': () => '其间有一段时间没有任何服务器在运行。持续尝试连接的客户端可以保住会话。',
  'lost.unheard': (p) =>
    p.leader === p.server
      ? `其客户端仍在发送请求，但服务器 ${p.server} 没有在超时 ${timeout(p.timeoutMs)} 之内读取。`
      : `其客户端仍在向服务器 ${p.server} 发送请求，但领导者 ${p.leader} 在超时 ${timeout(p.timeoutMs)} 之内没有收到消息。`,
};
