/** What servers wait for, and what hinders them: Chinese. */
import { names } from '../../../text/narration/zh-CN/phrases.ts';
import type { english } from '../texts.ts';

export const chinese: typeof english = {
  label: '等待',
  repair: '“zablab diagnose” 会寻找能结束这一等待的步骤；请使用相同的参数',
  goals: (leader) => ({
    votes: `法定人数${leader === null ? '的选票' : `投票给 ${leader}`}`,
    decision: `选举结束（已有法定人数投票给 ${leader}）`,
    leader: '足够多指向同一领导者的答复',
    followers: '法定人数的跟随者（已赢得选举）',
    acknowledgements: '它计为法定人数的应答',
    connection: `连上当选的领导者 ${leader}`,
    epoch: `与 ${leader} 商定纪元`,
    sync: `与 ${leader} 的同步结束`,
    commits: `领导者 ${leader} 的提交`,
    roleEnd: '日志或快照写完，才能开始下一次选举',
  }),
  ofServer: (ids) => ({
    down: `服务器 ${names(ids)} 没有运行`,
    paused: `服务器 ${names(ids)} 被暂停`,
    starting: `服务器 ${names(ids)} 在运行，但此刻没有投票`,
    damaged: `服务器 ${names(ids)} 在运行，但无法加载已损坏的数据`,
    untrusted: `服务器 ${names(ids)} 的数据库是空的，不被信任`,
    backOff: `服务器 ${names(ids)} 收到的一致选票太少，要等退避时间过后才再次询问`,
    observer: `服务器 ${names(ids)} 是观察者，不计入法定人数`,
    hung: `服务器 ${names(ids)} 有线程卡住`,
    diskFull: `服务器 ${names(ids)} 的磁盘已满`,
    diskFails: `服务器 ${names(ids)} 因磁盘错误而无法记录写入`,
    diskSlow: `服务器 ${names(ids)} 的磁盘很慢`,
  }),
  ofWay: {
    unresolved: '域名无法解析',
    unresolvedCached: '域名曾无法解析，Java 把这个结果缓存 10 s（networkaddress.cache.negative.ttl）',
    unresolvedAtStart: '启动时域名无法解析，而此版本不会再次解析',
    oldAddress: '地址已过时，而域名无法解析',
    oldAddressCached: '地址已过时；Java 把域名缓存 30 s（networkaddress.cache.ttl）',
    oldAddressAtStart: '地址已过时，而此版本只在启动时解析域名',
    wrongAddress: 'zoo.cfg 中的地址有误或缺失',
    wildcard: '回拨连向了对方自报的地址 0.0.0.0（ZOOKEEPER-2164）',
    handshake: '3.4.5 无法识别较新的握手（ZOOKEEPER-1633）',
    unlisted: '成员列表不一致',
    cut: '链路已切断',
    dropped: '防火墙丢弃数据包',
    rejected: '防火墙拒绝连接',
    notListening: '该端口无人监听',
    deadConnection: '连接看似正常，实际已失效',
    retransmission: 'TCP 尚未重传丢失的数据包',
    held: '两者之间有消息被扣留',
    lossy: '链路丢包',
    slow: '链路很慢',
  },
  waits: (ids, goal) => `服务器 ${names(ids)} 等待${goal}`,
  way(ids, peers, port, kind) {
    const whom = peers === null ? '彼此' : ` ${names(peers)} `;
    if (kind === 'unlisted') return `服务器 ${names(ids)} 不会计入${whom}的选票：`;
    const where =
      port === null ? whom.trimEnd() : `${whom}的${port === 'election' ? '选举' : '集群通信'}端口`;
    return `服务器 ${names(ids)} ${kind === 'slow' || kind === 'lossy' ? '难以' : '无法'}连通${where}：`;
  },
  over: (text) => `${text}（这是上次尝试时的情况，现已改变）`,
  mended: (text) => `${text}。它的域名现已能正确解析`,
  group: (ids, group, members) => `服务器 ${names(ids)} 连不上第 ${group} 组（${names(members)}）的多数`,
  likewise: (ids) => `；${names(ids)} 的情况类似`,
  at: (time, text) => `在 ${time}，${text}`,
};
