/** Under which added faults a story of the user fails: Simplified Chinese. */
import { type AddedCause, type answerInEnglish, counted } from '../answer.ts';
import type { Translation } from '../catalogue.ts';
import { list } from '../format.ts';
import { propertiesInChinese } from './properties.ts';
import { translatedProperty } from './records/all.ts';

function whatOf({ verb, servers }: AddedCause): string {
  const who = list(servers, 'zh-CN');
  const texts: Readonly<Record<string, string>> = {
    partition: `${who} 被隔离`,
    kill: `${who} 崩溃`,
    powerOff: `${who} 断电`,
    restart: `${who} 重启`,
    start: `${who} 启动`,
    pause: `${who} 停顿`,
    clock: `${who} 的时钟出错`,
    slowDisk: `${who} 的磁盘变慢`,
    failDisk: `${who} 的磁盘出错`,
    fillDisk: `${who} 的磁盘写满`,
    bridge: `只有 ${who} 能连通所有服务器`,
    majoritiesRing: '每台服务器各自连通不同的多数',
    cut: `${who} 之间的链路中断`,
    flap: `${who} 之间的链路时断时续`,
    reset: `${who} 之间的连接被重置`,
    delay: `${who} 之间的链路变慢`,
    hold: `${who} 之间的一条消息迟到`,
    dropPackets: `${who} 之间丢包`,
    disconnect: `客户端 ${who} 的连接断开`,
    isolate: `客户端 ${who} 被隔离`,
    loseRequest: `客户端 ${who} 的一个请求丢失`,
    loseReply: `给客户端 ${who} 的一个回复丢失`,
  };
  return texts[verb] ?? `发生 “${verb} ${who}”`;
}

function whenOf({ after, before }: AddedCause): string {
  if (after !== null && before !== null) return `在你的第 ${after} 步与第 ${before} 步之间，`;
  if (after !== null) return `在你的第 ${after} 步之后，`;
  return before === null ? '' : `在你的第 ${before} 步之前，`;
}

export const answerInChinese: Translation<typeof answerInEnglish> = {
  'answer.if': ({ property: name, causes, hasRequests }) => {
    const harm =
      translatedProperty(name)?.consequence ?? `违反“${propertiesInChinese['property.name']({ name })}”`;
    if (causes.length > 0)
      return `如果${counted(
        causes.map((one) => whenOf(one) + whatOf(one)),
        (times) => ` ${times} 次`,
      ).join('；并且')}，就会${harm}`;
    return `不增加任何故障，${hasRequests ? '只要客户端发出请求' : '故事本身'}就会${harm}`;
  },
};
