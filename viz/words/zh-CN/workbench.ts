/** Words of the workbench and its ladder: Chinese. The terms of Chinese tutorials stand beside ours. */
import { list } from '../../../scenarios/text/format.ts';
import type { settingsInEnglish } from '../workbench.ts';

const names = (servers: readonly number[]): string => list(servers, 'zh-CN');

export const settingsInChinese: typeof settingsInEnglish = {
  title: '设定一次选举（半数机制：得票过半者当选）',
  columns: {
    server: '运行（myid）',
    start: '启动时刻（秒）',
    round: '轮次（逻辑时钟）',
    epoch: '纪元 epoch',
    zxid: 'zxid（数据 id）',
  },
  field: ({ column, server }) => `服务器 ${server}：${column}`,
  change: ({ field, change }) => `${field}，${change < 0 ? '减小' : '增大'}`,
  runs: ({ server }) => `服务器 ${server}：运行`,
  observer: '观察者',
  remove: ({ server }) => `移除服务器 ${server}`,
  add: { voter: '添加服务器', observer: '添加观察者' },
  asWritten: '重置',
  randomExample: '随机出题',
  decidedBy: '考查',
  askClass: '向全班提问',
  homework: '布置为作业',
  homeworkHelp:
    '每个学生得到一道按姓名生成的选举题，并交回一个链接。把链接放进一个文本文件，用 “zablab check links.txt” 批改。',
  homeworkName: '这次作业的名称',
  homeworkLink: '给学生的链接',
  homeworkFile: '保存给学生的文件',
  save: '保存',
  more: '种子和其他设置',
  seedHelp: '每个种子对应另一组网络延迟。',
  otherSettings: '其他设置，每行一个',
  apply: '用这些设置运行',

  compared: '服务器',
  rungs: {
    round: '轮次（逻辑时钟）',
    peerEpoch: '纪元（epoch）',
    zxid: 'zxid（数据 id）',
    sid: '编号（myid）',
  },
  deciding: '决定',
  clocks: {
    joins: (p) => `${p.server} ${p.hasJoined ? '成功加入' : '始终无法加入'}`,
    stays: (p) => `${p.server} ${p.isDropped ? '被' : '没有被'}断开`,
    stops: (p) => `领导者冻结使写入停止 ${p.time}`,
    freeze: '冻结领导者',
  },
  levelling: '先比',
  bestSoFar: ({ best }) => `目前 ${best} 的选票最优，但按半数机制，领导者需要全体投票者中过半数的选票`,
  decides: {
    round: (p) => `${names(p.servers)} ${p.hasMoved ? '进入了更高的轮次' : '没有进入最高的一轮'}`,
    peerEpoch: ({ best, behind }) => `${best} 凭纪元胜过 ${names(behind)}，不看 zxid`,
    zxid: ({ best, behind }) => `${best} 凭 zxid 胜过 ${names(behind)}，不看编号`,
    sid: ({ best, behind }) => `${names([...behind, best])} 的纪元和 zxid 相同，所以编号最大者当选`,
  },
  out: '出局',
  absent: ({ servers, why }) =>
    `${names(servers)} ${{ notStarted: '尚未启动', down: '已停机', cutOff: '被隔离', late: '来迟了' }[why]}，没有参与`,
  notShown: ({ count }) => `另有 ${count} 台服务器的选票更差`,
};
