import type { Translation } from '../../../scenarios/text/catalogue.ts';
import type { english } from '../texts.ts';

const reasons = {
  notSimulated: '未模拟',
  standalone: '单机服务器没有领导者',
  latencies: '运行中的集群只从 --set 获取延迟',
};

export const chinese: Translation<typeof english> = {
  'live.ignored': ({ keys, why }) =>
    `已忽略：${keys.join('、')}（${typeof why === 'string' ? reasons[why] : `ZooKeeper ${why.release} 没有该设置`}）`,
  'live.manyConnections': (p) =>
    `警告：服务器 ${p.server} 有超过 ${p.max} 个来自同一地址的连接，ZooKeeper 默认会拒绝（--set maxClientCnxns=${p.max} 在此启用该限制）`,
  'live.notAMember': (p) =>
    `服务器 ${p.server} 退出：它的配置中没有它自己。请用 “start ${p.server} members IDS” 重写它的 zoo.cfg，列出现任成员和它自己`,
};
