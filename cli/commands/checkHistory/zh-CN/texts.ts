import type { Guarantee, HistoryVerdict, Reason, Translation } from '../../../../api/index.ts';
import type { english } from '../texts.ts';

const guarantees: Readonly<Record<Guarantee, string>> = {
  'linearizable writes': '写入可线性化',
  'sequential consistency': '顺序一致性',
  atomicity: '原子性',
  'single system image': '单一系统映像',
  reliability: '可靠性',
  timeliness: '及时性',
  'reads after sync': 'sync 之后的读取',
  'linearizable reads': '读取可线性化',
};

const reasons: Readonly<Record<Reason, string>> = {
  noOrder: '这些操作的任何顺序都无法解释其结果',
  liveOwner: '临时节点在其会话仍存活时消失，例如一把锁有两个持有者',
  noChild: '删除因 NOTEMPTY 被拒绝，而该 znode 没有子节点',
  zxidsAgainstTime: '第二次写入在第一次得到应答之后才开始，zxid 却更小',
  zxidsAgainstOrder: '客户端后发出第二次写入，其 zxid 却更小',
  lateWrite: '一次没有应答的写入在同一会话的后续写入之后才生效',
  sameZxid: '两次写入的 zxid 相同',
  failedWriteSeen: '客户端读到了只有失败的写入才包含的值',
  partOfMulti: '客户端看到了一个 multi 的一部分，却没有看到另一部分',
  olderZxid: '第二个应答来自比第一个更旧的状态',
  olderValue: '客户端读到的值比它先前读到的更旧',
  ownWriteMissing: '客户端没有读到自己的写入',
  writeMissing: '读到的内容缺少一次 zxid 更小的写入',
  staleBeyondBound: '客户端读到的值早已被替换',
  staleAfterSync: '客户端在 sync 之后读到旧数据',
};

const verdicts: Readonly<Record<HistoryVerdict, string>> = {
  holds: '成立',
  broken: '被违反',
  unknown: '未知：可能的顺序太多，无法全部尝试',
  none: '未检查：历史中没有可供检查的内容',
};

export const chinese: Translation<typeof english> = {
  'history.heading': (p) => `${p.operations} 个操作，${p.sessions} 个会话，${p.keys} 个键`,
  'history.guarantee': (p) => guarantees[p.guarantee],
  'history.verdict': (p) =>
    (p.verdict === 'broken' && !p.isExpected
      ? '并非总是最新，ZooKeeper 也不保证这一点'
      : verdicts[p.verdict]) + (p.reason === null ? '' : `：${reasons[p.reason]}`),
  'history.line': (p) => `第 ${p.line} 行`,
  'history.session': (p) => `客户端 ${p.session}`,
  'history.lost': () => '没有应答',
  'history.earlier': (p) => `在 ${p.operations} 个更早的操作之后：`,
};
