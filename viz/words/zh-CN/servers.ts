/** Words of the panel Servers: Chinese. */
import { clientText } from '../../trace/clientText.ts';
import type { SimpleOperation } from '../../trace/clientView.ts';
import type { TimerName } from '../../trace/timerView.ts';
import type { serversInEnglish } from '../servers.ts';

function request(operation: SimpleOperation): string {
  switch (operation.type) {
    case 'set':
      return `写入 ${operation.path}`;
    case 'get':
      return `读取 ${operation.path}`;
    case 'sync':
      return 'sync';
    case 'createSession':
      return '打开会话';
    case 'closeSession':
      return '关闭会话';
  }
}

const waits: Readonly<Record<TimerName, string>> = {
  poll: '等选票，到时再次公布自己的选票',
  finalize: '等更好的选票',
  rendezvous: '等法定人数',
  leaderRead: '等领导者的消息',
  learnerRead: '等某台跟随者的消息',
};

export const serversInChinese: typeof serversInEnglish = {
  serversCaption: '每台服务器此刻的状态',
  lastZxid: '最后的 zxid',
  epochPromised: ({ current, accepted }) => `${current}，已承诺 ${accepted}`,
  followed: ({ leader }) => `，跟随 ${leader}`,
  comma: '，',
  paused: '已暂停',
  clientsCaption: '每个客户端最近的请求和应答',
  clientHeading: '客户端',
  connectedTo: '连接到',
  dials: ({ server }) => `正在连接 ${server}`,
  lastRequest: '最近的请求',
  answer: '应答',
  request,
  waitsForAnswer: '还没有',
  manyWait: ({ waiting, answered }) => `${waiting} 个在等，${answered} 个已应答`,
  found: ({ value }) => (value === null ? '没有数据' : value),
  done: '完成',
  answeredAt: ({ found, zxid }) => `${found}，${zxid}`,
  refusedWith: ({ error }) => `被拒绝：${error}`,
  failures: { refused: '连接不上', connectionLoss: '连接断开，结果不明' },
  vote: '投给',
  waits: '等待',
  wait: ({ name, left, whole }) => `${waits[name]}：共 ${whole}，还剩 ${left}`,
  overdue: ({ name, whole }) => `${waits[name]}：${whole} 已过`,
  disk: '磁盘',
  times: ({ count }) => `${count} 条`,
  select: ({ server }) => `选中服务器 ${server}`,
  selectClient: ({ client }) => `选中${clientText(client, '客户端')}`,
  messages: '路上的消息',
  noMessages: '没有。',
  between: ({ from, to }) => `从 ${from} 到 ${to}`,
  client: ({ client }) => clientText(client, '客户端'),
  states: { flies: '', held: '被扣住', stuck: '被切断的链路挡住' },
  more: ({ count }) => `还有 ${count} 条`,
  votesFor: ({ leader }) => `投给 ${leader} 的选票`,
  quiet: { ping: 'ping', handshake: '握手' },
};
