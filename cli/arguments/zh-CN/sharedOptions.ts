import { DEFAULT_RELEASE } from '../../../model/release.ts';
import type { Help } from '../declaration.ts';
import type * as english from '../sharedOptions.ts';

export const globalOptions: Help<typeof english.globalOptions> = {
  lang: '语言（默认取 ZABLAB_LANG，再取终端的语言）',
};

export const ensembleOptions: Help<typeof english.ensembleOptions> = {
  servers: '服务器的数量（默认与故事相同，或 3）',
  release: `ZooKeeper 的版本，3.4 起均可（默认与故事相同，或 ${DEFAULT_RELEASE}）；zablab 不认识的版本请在前面加 ~`,
  bugs: 'fixed：为该版本加上 zablab 对未修复缺陷的修复；as-released：不加（默认：同故事，否则为 as-released）',
  seed: '所有随机决定的种子（1 到 64 个字符）',
  set: '改动设置项，可重复给出，如 tickTime=500、syncLimit=2、latency=1ms..20ms；variants=NAME 注入一个缺陷',
};

export const storyOptions: Help<typeof english.storyOptions> = {
  ...ensembleOptions,
  until: '何时结束，按虚拟时间：90s、2m',
  do: '在该时刻增加一个故障或请求，可重复给出；TIME/N：在该瞬间的 N 个事件之后',
};

export const liveOptions: Help<typeof english.liveOptions> = {
  ...ensembleOptions,
  story: '同时运行这个故事，或使用这个 zoo.cfg',
  record: '写出录制文件，供 zablab run、view 和 explain 使用',
};

export const json: Help<typeof english.json> = '在标准输出上只给出一个 JSON 文档';

export const strict: Help<typeof english.strict> = '用于 CI：发现问题时退出码为 1，没有结论时为 3';

export const reportOptions: Help<typeof english.reportOptions> = {
  junit: '按 JUnit 的格式写出报告，其中的时间都是虚拟时间',
  sarif: '写出 SARIF 报告，供代码托管平台使用',
  summary: '写出 Markdown 格式的总结',
  json,
};

export const page: Help<typeof english.page> = '链接所用页面的地址（默认取 ZABLAB_PAGE）';

export const find: Help<typeof english.find> =
  '要寻找的危害：split-brain（脑裂）、lost-write（写入丢失）、different-data（数据不一致）或 outage（服务中断）';

export const findOrProperty: Help<typeof english.findOrProperty> = `${find}；也可以是某条性质的名称`;

export const programLimit: Help<typeof english.programLimit> =
  '仅用于程序：到这一虚拟时间仍在等待即为失败（默认：2m）';

export const workers: Help<typeof english.workers> =
  '工作线程数（默认只启动能缩短等待的数量，每个核心最多一个）；结果与此无关';

export const serverWords = {
  '3   1,2   all': '按编号',
  'leader, follower, observer': '按当时的角色；两个 follower 是两台不同的服务器',
  rest: '该步骤没有提到的服务器；单独使用时，指上一次故障未波及的服务器',
};

export const faultOptions: Help<typeof english.faultOptions> = {
  faults: '只加入这些种类的故障，如 restart,partition',
  maxFaults:
    '每次运行至多加入 N 个故障。加入的步骤每开始一个故障计一次，不论涉及几台服务器；故障的结束、请求和你自己的步骤不计',
};
