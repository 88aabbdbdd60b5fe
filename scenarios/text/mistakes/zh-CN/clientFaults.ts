/** Errors and warnings about faults of clients: Chinese. */
import type { Translation } from '../../catalogue.ts';
import type { clientFaultErrorsInEnglish } from '../clientFaults.ts';

export const clientFaultErrorsInChinese: Translation<typeof clientFaultErrorsInEnglish> = {
  'clientFault.trigger': (p) =>
    `此处应为请求，例如 “2nd create under /locks by 1” 或 “reply to get”，实际为 “${p.found}”（操作：${p.operations.join(', ')}）`,
  'clientFault.which': (p) => `请指定客户端，例如 “${p.verb} 1” 或 “${p.verb} all”`,
  'clientFault.twoClients': (p) => `请求属于客户端 ${p.one}，故障不能属于客户端 ${p.other}`,
  'clientFault.tooLate': (p) => `${p.verb} 在应答之前生效：请去掉 “reply to” 和 “successful”`,
  'clientFault.onlyWrites': (p) => `只有写请求才能延迟提交：${p.writes.join(', ')}`,
  'clientFault.wholeSite': () => '与所有服务器在一起的客户端并未被隔离：请少写几台',
  'clientFault.unknown': (p) => `没有客户端 ${p.client}：“sessions” 会列出所有客户端`,
  'clientFault.unfired': (p) => `触发器 “${p.trigger}” 从未触发`,
  'clientFault.noClients': () => '针对客户端的故障没有生效：这个故事没有客户端',
};
