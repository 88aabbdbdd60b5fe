/** Texts that only `zablab check-history` prints. */
import {
  count,
  type Guarantee,
  type HistoryVerdict,
  type Reason,
  type Translation,
} from '../../../scenarios/index.ts';
import { messagesOf } from '../../terminal/language/message.ts';

const reasons: Readonly<Record<Reason, string>> = {
  noOrder: 'no order of these operations explains their results',
  liveOwner: 'an ephemeral znode was gone while its session was alive, as with two owners of one lock',
  noChild: 'a delete was refused with NOTEMPTY, although the znode had no child',
  zxidsAgainstTime: 'the second write began after the first was answered, but has a lower zxid',
  zxidsAgainstOrder: 'the client sent the second write later, but it has a lower zxid',
  lateWrite: 'a write without a reply took effect after a later write of its session',
  sameZxid: 'two writes have the same zxid',
  failedWriteSeen: 'a client read what only a failed write contained',
  partOfMulti: 'a client saw one part of a multi without another',
  olderZxid: 'the second reply comes from an older state than the first',
  olderValue: 'a client read a value that is older than one it had read before',
  ownWriteMissing: 'a client did not read its own write',
  writeMissing: 'a write with a lower zxid is missing in what was read',
  staleBeyondBound: 'a client read a value that had been replaced too long ago',
  staleAfterSync: 'a client read old data after a sync',
};

const verdicts: Readonly<Record<HistoryVerdict, string>> = {
  holds: 'holds',
  broken: 'violated',
  unknown: 'unknown: too many possible orders to try them all',
  none: 'not checked: no operation that it applies to',
};

const english = {
  'wrong.reads': (p: { found: string }) =>
    `--reads: unknown value "${p.found}": expected linearizable or stale`,
  'wrong.failedCas': (p: { found: string }) =>
    `--failed-cas: unknown value "${p.found}": expected nothing or mismatch`,
  'history.heading': (p: { operations: number; sessions: number; keys: number }) =>
    `${count(p.operations, 'operation')}, ${count(p.sessions, 'session')}, ${count(p.keys, 'key')}`,
  'history.guarantee': (p: { guarantee: Guarantee }): string => p.guarantee,
  'history.verdict': (p: { verdict: HistoryVerdict; isExpected: boolean; reason: Reason | null }) =>
    `${p.verdict === 'broken' && !p.isExpected ? 'not always fresh, which ZooKeeper does not promise' : verdicts[p.verdict]}` +
    (p.reason === null ? '' : `: ${reasons[p.reason]}`),
  'history.line': (p: { line: number }) => `line ${p.line}`,
  'history.session': (p: { session: string }) => `client ${p.session}`,
  'history.lost': () => 'no reply',
  'history.earlier': (p: { operations: number }) => `after ${count(p.operations, 'earlier operation')}:`,
};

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

const reasonsInChinese: Readonly<Record<Reason, string>> = {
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

const verdictsInChinese: Readonly<Record<HistoryVerdict, string>> = {
  holds: '成立',
  broken: '被违反',
  unknown: '未知：可能的顺序太多，无法全部尝试',
  none: '未检查：历史中没有可供检查的内容',
};

const chinese: Translation<typeof english> = {
  'wrong.reads': (p) => `--reads：未知值 “${p.found}”：应为 linearizable 或 stale`,
  'wrong.failedCas': (p) => `--failed-cas：未知值 “${p.found}”：应为 nothing 或 mismatch`,
  'history.heading': (p) => `${p.operations} 个操作，${p.sessions} 个会话，${p.keys} 个键`,
  'history.guarantee': (p) => guarantees[p.guarantee],
  'history.verdict': (p) =>
    (p.verdict === 'broken' && !p.isExpected
      ? '并非总是最新，ZooKeeper 也不保证这一点'
      : verdictsInChinese[p.verdict]) + (p.reason === null ? '' : `：${reasonsInChinese[p.reason]}`),
  'history.line': (p) => `第 ${p.line} 行`,
  'history.session': (p) => `客户端 ${p.session}`,
  'history.lost': () => '没有应答',
  'history.earlier': (p) => `在 ${p.operations} 个更早的操作之后：`,
};

export const checkHistoryMessage = messagesOf(english, chinese);
