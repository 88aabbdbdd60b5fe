import type { Translation } from '../../../../scenarios/text/catalogue.ts';
import type { Gap, Guarantee, Reason } from '../../../../clients/history/guarantees.ts';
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
  noMoment: '在客户端可能看到的任何时刻，该 znode 的子节点都不是列表中的这些',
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

const gaps: Readonly<Record<Gap, string>> = {
  tooManyOrders: '可能的顺序太多，无法全部尝试；请提高 --states，或记录 zxid',
  oldZnodeGone: '历史开始之前就存在的 znode 未经删除而消失；除非它是临时节点，否则就是丢失了',
  outlivedSession: '客户端失去或放弃会话很久之后，其临时节点仍然存在',
  silentOwner: '临时节点的会话沉默已久，该节点可能在会话结束之后仍然存在',
  unexplainedEnd: '一个临时节点消失了，而历史没有表明其会话已经结束',
  overwrittenWrite: '一次写入在被任何读取或版本号证实之前就被覆盖，即使丢失也看不出来',
  listWithoutNames: '一个子节点列表没有记录名称',
  noTimes: '历史中没有时间',
  otherViolation: '检查在发现违反之处结束',
};

export const chinese: Translation<typeof english> = {
  'history.heading': (p) => `${p.operations} 个操作，${p.sessions} 个会话，${p.keys} 个键`,
  'history.guarantee': (p) => guarantees[p.guarantee],
  'history.holds': () => '成立',
  'history.broken': (p) =>
    `${p.isExpected ? '被违反' : '并非总是最新，ZooKeeper 也不保证这一点'}：${reasons[p.reason]}`,
  'history.notChecked': (p) => `未检查：${p.gap === null ? '历史中没有可供检查的内容' : gaps[p.gap]}`,
  'history.line': (p) => `第 ${p.line} 行`,
  'history.session': (p) => `客户端 ${p.session}`,
  'history.lost': () => '没有应答',
  'history.earlier': (p) => `在 ${p.operations} 个更早的操作之后：`,
};
