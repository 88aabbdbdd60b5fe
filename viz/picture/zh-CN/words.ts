/** Words of the picture: Chinese. */
import { list } from '../../../scenarios/text/format.ts';
import type { ClientStanding } from '../../trace/clientView.ts';
import type { Standing } from '../../trace/serverView.ts';
import type { Outcome } from '../outcome.ts';
import { clientText } from '../../app/words/clientText.ts';
import type { clusterInEnglish } from '../words.ts';

const standings: Readonly<Record<Standing, string>> = {
  elected: '已当选，地位尚未确立',
  established: '地位已确立',
  deserted: '已失去法定人数',
};

const clientStandings: Readonly<Record<ClientStanding, (server: number | null) => string>> = {
  unconnected: () => '没有连接',
  connecting: (server) => `正在连接 ${server}`,
  connected: (server) => `连接到 ${server}`,
  expired: () => '会话已过期',
  paused: () => '已暂停',
  dead: () => '已死亡',
};

const outcomes: Readonly<Record<Outcome, string | null>> = {
  idle: null,
  waits: '等待答复',
  answered: '已答复',
  failed: '没有答复',
  expired: null,
  paused: null,
  dead: null,
};

export const clusterInChinese: typeof clusterInEnglish = {
  toolbar: '图',
  zoomIn: '放大',
  zoomOut: '缩小',
  fit: '显示全图',
  quiet: '心跳',
  quietHelp: '同时显示 ping 和握手',
  table: '表格',
  server: (p) =>
    [
      `服务器 ${p.id}`,
      p.look === 'ABSENT'
        ? '未启动'
        : p.look === 'CRASHED'
          ? '已停机'
          : p.look === 'PAUSED'
            ? '已暂停'
            : p.look,
      p.look === 'PAUSED' ? p.state : null,
      p.standing === null ? null : standings[p.standing],
      p.phase,
      p.epoch === null ? null : `纪元 ${p.epoch}`,
      p.promised === null ? null : `已承诺纪元 ${p.promised}`,
      p.zxid === null ? null : `最后的 zxid 是 ${p.zxid}`,
      p.votesFor === null ? null : `投给 ${p.votesFor}`,
      p.tally === null ? null : `需要 ${p.tally.needed} 票，现有 ${p.tally.count} 票`,
      p.electedBy === null ? null : `${p.electedBy.total} 票中得 ${p.electedBy.count} 票`,
      ...p.troubles,
    ]
      .filter((part) => part !== null)
      .join('，'),
  clientName: ({ client, server, standing, outcome }) =>
    [clientText(client, '客户端'), clientStandings[standing](server), outcomes[outcome]]
      .filter((part) => part !== null)
      .join('，'),
  partition: ({ sides, waiting }) =>
    [
      '网络已分区。',
      ...sides.map(
        ({ name, members, running, total, hasQuorum }) =>
          `${name} 侧是服务器 ${list(members, 'zh-CN')}：${total} 台中 ${running} 台，${hasQuorum ? '达到法定人数' : '不够法定人数'}。`,
      ),
      `被挡住的消息：${waiting} 条。`,
    ].join(''),
};
