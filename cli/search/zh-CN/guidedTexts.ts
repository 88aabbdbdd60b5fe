import { grouped, type Translation } from '../../../scenarios/index.ts';
import type { HarmName } from '../../../scenarios/run/harm/harm.ts';
import type { english } from '../guidedTexts.ts';

const harms: Readonly<Record<HarmName, string>> = {
  'split-brain': '脑裂',
  'lost-write': '已应答却丢失的写入',
  'different-data': '持续提供不同数据的两台服务器',
  outage: '所有故障结束后的服务中断',
};

export const chinese: Translation<typeof english> = {
  'guided.runs': (p) =>
    `${grouped(p.runs)} 次为引导式运行，从罕见状态分出 ${grouped(p.branches)} 个分支${
      p.loops === 0 ? '' : `；其中 ${grouped(p.loops)} 个陷入循环，未检查恢复`
    }`,
  'guided.heading': (p) => `寻找 ${p.harm}`,
  'guided.notFound': (p) => `${grouped(p.runs)} 次运行中没有发现${harms[p.harm]}。`,
  'guided.overlapsOf': (p) => `同时存在的领导者只在 ${grouped(p.runs)} 次非引导式运行中统计。`,
  'guided.openBugs': () => '这些运行已修复 ZooKeeper 仍有的缺陷。要带着这些缺陷搜索：',
  'guided.others': (p) =>
    `有 ${grouped(p.properties)} 条性质被破坏，但没有导致这种危害。查看其中一条的首次运行：`,
  'guided.other': (p) =>
    `${p.property}：${p.runs === 1 ? `运行 ${p.first}` : `${grouped(p.runs)} 次运行，首次为 ${p.first}`}`,
  'guided.othersBrief': (p) =>
    `此前有 ${grouped(p.runs)} 次运行破坏了性质，但没有导致这种危害；--detail 会列出它们。`,
};
