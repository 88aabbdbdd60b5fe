import { DEFAULT_RELEASE } from '../../../../model/release.ts';
import type { Help } from '../../../arguments/declaration.ts';
import {
  ensembleOptions,
  find,
  page,
  programLimit,
  reportOptions,
  storyOptions,
  workers,
  faultOptions,
} from '../../../arguments/zh-CN/sharedOptions.ts';
import { bugsOfZooKeeper, inventedBugs, type fuzzCommand } from '../declaration.ts';

export const fuzzHelp: Help<typeof fuzzCommand> = {
  title: '搜索缺陷：带随机故障运行多次，每次都检查全部性质',
  argument: { usage: '[故事、zoo.cfg 或程序]' },
  options: {
    ...ensembleOptions,
    profile:
      '只做一类运行：split-brain、elections、recovery、disk、network、sessions、clients、reconfig 或 writes（默认：all）',
    find: `${find}；或 two-lock-holders、stale-read。找到即停止`,
    search: '故障的生成方式：swarm（默认）、phases（针对恢复各阶段）、priorities 或 random',
    servers: '投票者的数量，1 到 9（默认：取故事或 zoo.cfg 中的值；没有时每次运行随机生成）',
    bug: '注入并搜索这个缺陷：名称（如 no-trunc）或 JIRA 编号（如 4643）',
    release: `版本，如 3.5.9；不写则为缺陷所属的版本、故事中的版本，或 ${DEFAULT_RELEASE}`,
    runs: '运行的次数；不写则为 1000；对文件，次数足以得出保证表；有 --find 时为 5000（two-lock-holders 和 stale-read 为 50；故事不可能出现要找的脑裂时为 200）。不写时，--bug 在找到该缺陷后即结束。all：配合文件和 --max-faults 1，逐一尝试每个单一故障',
    for: '或在这段时间内尽量多地运行：60s、5m、2h',
    only: '或只运行这个序号的一次；K:BUG 显示其中的这个已知缺陷',
    full: '每个故事都运行到底，而不是在故障全部结束且所有服务器一致时停止；不用于程序',
    until: programLimit,
    shard: '只运行 N 份中的第 I 份；各份合起来就是同样的运行',
    seed: '整批运行的种子，不写则为 1；第 K 次运行的种子为 S/K',
    queue: '由其他机器上的 “zablab worker” 执行运行；URL 为 Redis 的地址（默认取 ZABLAB_QUEUE）',
    out: '存放胶囊的目录：不写则为 zablab-failures。不覆盖已有文件',
    results: '把全部结果追加到该文件；若其中已有结果，则继续（--exec 从头开始）',
    detail: '列出每条性质及其被检查的次数',
    exec: '测试任何语言的命令，它从环境变量 ZOOKEEPER 得到服务器：先在每个请求处尝试每种单一故障，再按 --runs 或 --for 尝试组合；不给 --workers 时逐个运行',
    faults: `${faultOptions.faults}。配合 --exec 时可选 loseReply、commitLate、staleRead、loseRequest、disconnect、isolate、lostLeader、expire 和 allDown`,
    maxFaults: `${faultOptions.maxFaults}。配合 --find 时，加入的故障引起的其他违反只列出，不算失败`,
    under: '配合 --exec：只在针对该 znode 或其下节点的请求处注入故障，可重复给出',
    client: '配合 --exec：只对第 N 个连接的客户端注入故障，可重复给出',
    tolerate: '配合 --exec：传到调用方的连接错误不算失败',
    accept:
      '修复这些缺陷后即消失的失败不计入；all 表示该版本的所有已知缺陷。配合 --exec 时也可以是列出已知失败的文件',
    strict: '配合 --exec：会话过期之后的失败也计入',
    timeout: '配合 --exec：每次运行的时限（默认：无故障运行时长的三倍再加 10 秒）',
    do: `${storyOptions.do}。每次运行都包含这些步骤；不给文件时，它们接在服务器启动之后。不用于客户端程序。配合 --exec：不做搜索，只用这些步骤运行，TIME 可省略`,
    workers,
    page,
    ...reportOptions,
  },
  examples: {
    'zablab fuzz': '一千次运行，包含各种故障',
    'zablab fuzz zoo.cfg': '找出打破集群每项保证所需的最少故障',
    'zablab fuzz upgrade.yaml': '你的步骤，其间加入故障',
    'zablab fuzz --do "10s pause leader for 60s"': '这一个步骤，再加入随机故障',
    'zablab fuzz lock.ts': '你的客户端程序或不变式',
    'zablab fuzz --exec "pytest test_lock.py"': '你的客户端代码，任何语言均可',
    'zablab fuzz --find split-brain': `ZooKeeper ${DEFAULT_RELEASE} 仍有的脑裂`,
    'zablab fuzz --profile split-brain --for 60s': '用网络分区做一分钟的模糊测试',
    'zablab fuzz --bug ZOOKEEPER-4643': 'ZooKeeper 的一个缺陷，在它自己的版本中',
    'zablab fuzz --release 3.5.9': '旧版本中尚未修复的问题',
    'zablab fuzz --seed nightly --only 17': '再现其中的一次运行',
  },
  notes: [
    {
      heading: '一次运行的过程',
      rows: [
        ['运行的前半段', '在客户端写入的同时注入随机故障；不得违反任何安全性质'],
        ['运行的后半段', '结束构成法定人数的一组服务器的全部故障；这些服务器必须按时恢复'],
        ['覆盖率引导的运行', '一部分运行从此前运行的罕见状态继续'],
        ['失败', '每条性质的第一次失败会继续运行到造成危害，再被缩短、解释并存为胶囊'],
        ['覆盖', '覆盖目标是好的搜索应当到达的状态，如日志被截断；错过很多覆盖目标的搜索说明不了什么'],
      ],
    },
    {
      heading: '--bug 认得的缺陷',
      rows: [
        ['ZOOKEEPER-', bugsOfZooKeeper],
        ['按名称', inventedBugs],
      ],
    },
  ],
  exitCodes: {
    0: '做了检查，且没有失败',
    1: '有性质被违反，表中有 ✗，或 --exec 的命令在故障下失败',
    2: '输入有误，或 --exec 的命令在没有故障时失败',
    3: '没有结论：要求的某个步骤或故障在所有运行中都没有生效，或没有可检查的内容',
    130: '被中断：讲述已完成的部分，保留其胶囊；再次中断则立即结束',
  },
};
