/** What would have shortened an outage: Chinese. */
import type { Translation } from '../catalogue.ts';
import { duration } from '../format.ts';
import { type Effect, type remediesInEnglish, roughly } from '../remedies.ts';

const amount = (value: number | string, ms: number | null): string =>
  ms === null ? `${value}` : `${value}（${duration(ms * 1_000)}）`;

/** Before a Chinese character a digit or letter takes a space, a bracket none. */
const spaced = (text: string): string => (text.endsWith('）') ? text : `${text} `);

const waited = ({ beforeUs, afterUs, late }: Effect): string =>
  late.length === 0
    ? `无法写入的时间从 ${roughly(beforeUs)} 缩短到 ${roughly(afterUs)}`
    : `服务器 ${late.join('、')} 的等待从 ${roughly(beforeUs)} 缩短到 ${roughly(afterUs)}`;

export const remediesInChinese: Translation<typeof remediesInEnglish> = {
  'remedy.setting': (p) =>
    typeof p.value === 'number' && p.value < 0
      ? `把目前关闭的 ${p.key} 设为 ${amount(p.better, p.betterMs)}：${waited(p)}`
      : `把 ${p.key} 从 ${spaced(amount(p.value, p.valueMs))}改为 ${amount(p.better, p.betterMs)}：${waited(p)}`,
  'remedy.restarts': (p) =>
    `等重启的服务器开始服务后，再重启下一台。重启间隔由 ${duration(p.everyUs)} 改为 ${duration(p.betterUs)} 时，${waited(p)}`,
  'remedy.server': (p) =>
    p.group === null
      ? `再增加一台服务器（如有两个站点，放在第三个站点）：加上服务器 ${p.server} 后，${waited(p)}`
      : `在第三个站点增加第三个组，使失去一个站点后仍有法定人数（quorum）：第 ${p.group} 组有服务器 ${p.server} 时，${waited(p)}`,
  'remedy.release': (p) => `从 ${p.release} 升级到 ${p.better}：${waited(p)}`,
  'remedy.safety': (p) =>
    p.key === 'db.autocreate'
      ? `把 ${p.key} 设为 ${p.better}：数据库为空的服务器没有投票权，数据就不会丢失`
      : `把 ${p.key} 设为 ${p.better}：数据就不会丢失`,
  'remedy.none': (p) =>
    p.isQuorumMissing ? '没有设置项能改善：运行并连通的服务器太少' : '试过的设置项都不能改善',
  'remedy.droppedPackets': (p) =>
    `在第 1 版格式中，链路恢复后立即送达。如果数据包是被丢弃的，TCP 稍后才会重传，${waited(p)}：--set partitions=drop`,
  'remedy.notNeeded': () => '不需要',
  'remedy.tooLong': () => '未查找：这次运行的事件太多',
};
