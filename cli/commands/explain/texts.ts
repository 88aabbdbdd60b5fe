/** Texts that only `zablab explain` prints. */
import { duration, type Translation } from '../../../scenarios/index.ts';
import { messagesOf } from '../../terminal/language/message.ts';

const timeout = (ms: number): string => duration(ms * 1_000);

const english = {
  'next.see': () => 'try it',
  'faults.heading': () => 'What clients saw around their faults',
  'lost.session': (p: { session: string; at: string }) => `Session ${p.session} was lost at ${p.at}`,
  'lost.earlier': (p: { count: number }) =>
    p.count === 1
      ? '1 more session was lost before these.'
      : `${p.count} more sessions were lost before these.`,
  'lost.expired': () => 'The test ended it with the verb "expire".',
  'lost.left': (p: { since: string; timeoutMs: number }) =>
    `Its client closed the connection at ${p.since} and did not connect again within the timeout of ${timeout(p.timeoutMs)}.`,
  'lost.silent': (p: { since: string; timeoutMs: number; tickedUs: number }) =>
    `Its client sent nothing after ${p.since}, for longer than the timeout of ${timeout(p.timeoutMs)}.${
      p.tickedUs === 0
        ? ''
        : ` Meanwhile the test moved time ahead by ${duration(p.tickedUs)}, in which no client can send anything.`
    }`,
  'lost.allDown': () =>
    'For a part of that time no server was running. A client that keeps trying to connect keeps its session.',
  'lost.unheard': (p: { leader: number; server: number; timeoutMs: number }) =>
    p.leader === p.server
      ? `Its client still sent requests, but server ${p.server} did not read them within the timeout of ${timeout(p.timeoutMs)}.`
      : `Its client still sent requests to server ${p.server}, but leader ${p.leader} did not hear of them within the timeout of ${timeout(p.timeoutMs)}.`,
};

const timeoutInChinese = (ms: number): string => duration(ms * 1_000);

const chinese: Translation<typeof english> = {
  'next.see': () => '试一试',
  'faults.heading': () => '故障前后客户端所见',
  'lost.session': (p) => `会话 ${p.session} 在 ${p.at} 丢失`,
  'lost.earlier': (p) => `此前还有 ${p.count} 个会话丢失。`,
  'lost.expired': () => '测试用命令 “expire” 结束了它。',
  'lost.left': (p) =>
    `其客户端在 ${p.since} 关闭了连接，并且没有在超时 ${timeoutInChinese(p.timeoutMs)} 之内重新连接。`,
  'lost.silent': (p) =>
    `其客户端在 ${p.since} 之后没有发送任何内容，超过了超时 ${timeoutInChinese(p.timeoutMs)}。${
      p.tickedUs === 0 ? '' : `其间测试把时间向前推进了 ${duration(p.tickedUs)}，客户端在此期间无法发送。`
    }`,
  'lost.allDown': () => '其间有一段时间没有任何服务器在运行。持续尝试连接的客户端可以保住会话。',
  'lost.unheard': (p) =>
    p.leader === p.server
      ? `其客户端仍在发送请求，但服务器 ${p.server} 没有在超时 ${timeoutInChinese(p.timeoutMs)} 之内读取。`
      : `其客户端仍在向服务器 ${p.server} 发送请求，但领导者 ${p.leader} 在超时 ${timeoutInChinese(p.timeoutMs)} 之内没有收到消息。`,
};

export const explainMessage = messagesOf(english, chinese);
