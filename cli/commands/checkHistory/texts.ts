/** Texts that only `zablab check-history` prints. */
import { count } from '../../../scenarios/text/format.ts';
import type { Gap, Guarantee, Reason } from '../../../clients/history/guarantees.ts';
import { messagesOf } from '../../terminal/language/message.ts';
import { chinese } from './zh-CN/texts.ts';

const reasons: Readonly<Record<Reason, string>> = {
  noOrder: 'no order of these operations explains their results',
  noMoment:
    'a list shows children that the znode never had together, at any moment that the client could see',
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

const gaps: Readonly<Record<Gap, string>> = {
  tooManyOrders: 'too many possible orders to try them all; raise --states, or record zxids',
  oldZnodeGone:
    'a znode from before the history disappeared without a delete; it was lost, unless it was ephemeral',
  outlivedSession: 'an ephemeral znode still existed long after its client had lost or left the session',
  silentOwner: 'an ephemeral znode may have outlived its session, which had long been silent',
  unexplainedEnd: 'an ephemeral znode vanished, and the history does not show that its session had ended',
  overwrittenWrite:
    'a write was overwritten before any read or version showed it, so its loss would not show',
  listWithoutNames: 'a list of children is recorded without its names',
  noTimes: 'the history has no times',
  otherViolation: 'the check ends at a violation',
};

export const english = {
  'history.heading': (p: { operations: number; sessions: number; keys: number }) =>
    `${count(p.operations, 'operation')}, ${count(p.sessions, 'session')}, ${count(p.keys, 'key')}`,
  'history.guarantee': (p: { guarantee: Guarantee }): string => p.guarantee,
  'history.holds': () => 'holds',
  'history.broken': (p: { isExpected: boolean; reason: Reason }) =>
    `${p.isExpected ? 'violated' : 'not always fresh, which ZooKeeper does not promise'}: ${reasons[p.reason]}`,
  'history.notChecked': (p: { gap: Gap | null }) =>
    `not checked: ${p.gap === null ? 'no operation that it applies to' : gaps[p.gap]}`,
  'history.line': (p: { line: number }) => `line ${p.line}`,
  'history.session': (p: { session: string }) => `client ${p.session}`,
  'history.lost': () => 'no reply',
  'history.earlier': (p: { operations: number }) => `after ${count(p.operations, 'earlier operation')}:`,
};

export const checkHistoryMessage = messagesOf(english, chinese);
