/** Words of the panel Events: Chinese. */
import { clientText } from '../../trace/clientText.ts';
import type { QueryMistake } from '../../tables/events/query.ts';
import type { eventsInEnglish } from '../events.ts';

const mistakes: Readonly<Record<QueryMistake['problem'], string>> = {
  unknownKey: '没有这个名称；有 node、peer、kind、t、row、event、weight',
  noNumber: '符号后面应为数字，多个数字用逗号隔开',
  noTime: '符号后面应为时间，例如 2s 或 350ms',
  noWeight: 'weight 是 key、detail 或 silent',
  noOrder: '只有单个值能比大小，kind 不能',
  noValue: '符号后面缺少内容',
};

export const eventsInChinese: typeof eventsInEnglish = {
  search: '查找',
  searchHelp: '词语，以及 node=3 kind=vote* t>=2s row<400',
  servers: '进程',
  outside: '外部',
  client: ({ client }) => clientText(client, '客户端'),
  family: '类型',
  families: {
    narrated: '概要',
    messages: '消息',
    timers: '定时器',
    disk: '磁盘',
    faults: '故障',
    all: '全部',
  },
  causesOf: ({ row }) => `只看第 ${row} 条的起因`,
  asIs: '恢复全部',
  count: ({ rows, all }) => `${all} 条中的 ${rows} 条`,
  none: '没有这样的条目。',
  partly: ({ here, all }) => `文字只在已加载的 ${here} 条中查找（共 ${all} 条），事件种类在所有条目中查找。`,
  mistake: ({ term, problem }) => `${term}：${mistakes[problem]}。`,
  columns: { row: '条目', time: '时间', since: '间隔', node: '进程', what: '事件' },
  list: '轨迹条目。上下键移动，回车跳到那里。',
  onItsWay: '……',
  kinds: {
    fault: '故事的一步',
    start: '启动',
    boot: '进程启动',
    post: '放入队列',
    handOver: '从队列取出',
    send: '发送',
    deliver: '收到',
    duplicate: '消息重复',
    timerSet: '设定定时器',
    timerFire: '定时器到时',
    timerCancel: '取消定时器',
    open: '发起连接',
    accepted: '接受连接',
    connected: '已连接',
    refused: '连接被拒绝',
    closed: '发现连接已关闭',
    close: '关闭连接',
    diskWrite: '写磁盘',
    diskDone: '磁盘完成',
    delayChange: '链路延迟改变',
    reset: '连接被重置',
    command: '故事发出请求',
    phaseChanged: '进入阶段',
    stateChanged: '改变状态',
  },
  plain: ({ kind, detail, peer }) =>
    [kind, detail, peer === 0 ? '' : `（${peer}）`].filter((part) => part !== '').join(' '),
};
