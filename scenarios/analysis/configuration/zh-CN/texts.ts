import type { Translation } from '../../../text/catalogue.ts';
import type { english } from '../texts.ts';

export const chinese: Translation<typeof english> = {
  forceSync: () => 'forceSync=no：断电可能丢失已应答的写入。请删除这一行',
  oneServer: () => '只有一台服务器：它停机期间没有服务，磁盘损坏则数据全部丢失。请运行三台服务器',
  twoServers: () => '只有两台服务器：失去任何一台都会停止服务。请运行三台服务器',
  oneMachine: () => '所有服务器都在同一台机器上，会随它一起失效',
  temporaryData: (p) => `${p.key} 是临时目录：重启或清理任务会删除数据。请换一个目录`,
  longInitLimit: (p) =>
    `initLimit 的单位是 tick，不是毫秒：没有跟随者的领导者会使集群停顿 ${p.time}。通常取 10`,
  longSyncLimit: (p) =>
    `syncLimit × tickTime 为 ${p.time}：失去领导者要这么久才被发现，被隔离服务器的客户端也会一直以为自己持有锁`,
  shortSyncLimit: (p) => `syncLimit × tickTime 只有 ${p.time}：JVM 的一次普通暂停就会引发选举`,
  noPurging: () =>
    '旧的快照和日志从不清理，最终会占满磁盘。除非另有任务清理，请设置 autopurge.purgeInterval=1',
  helmValues: () => '这是 Helm chart 的 values：请改为传入 “helm template” 的输出，或运行中服务器的 zoo.cfg',
  noSettings: () =>
    '这里没有找到 ZooKeeper 的设置：请传入运行中服务器的 zoo.cfg（“kubectl exec POD -- cat /conf/zoo.cfg”）',
  notYaml: (p) => `这不是 YAML：${p.why}`,
  notMounted: (p) => `该服务读取 ${p.path}，但这里没有这个文件：请传入该文件`,
  noDynamicFile: (p) => `服务器列在 “${p.path}” 中，但这里没有这个文件：请把它一并传入`,
  template: (p) =>
    `这是模板，“${p.found}” 在这里没有值：请改为传入 “helm template” 或 “docker compose config” 的输出，或运行中服务器的 zoo.cfg`,
};
