/** Synchronisation: a leader brings the history of each learner in line with its own. English. */
import { count } from '../format.ts';
import { asQuorum, have, names } from './phrases.ts';
import { type Counted, ms, type Seen, zxid, zxidsText, remark, type Remarked } from './words.ts';

/** What the leader sends. */
function packet({ mode, committed, outstanding, zxid: to }: Seen<'syncDecided'>): string {
  const uncommitted = count(outstanding, 'uncommitted proposal');
  const more = outstanding === 0 ? '' : ` and ${uncommitted}`;
  const then = committed === 0 ? '' : `, then ${count(committed, 'transaction')}`;
  if (mode === 'SNAP') return `a snapshot (SNAP)${more}`;
  if (mode === 'TRUNC') return `a TRUNC to ${zxid(to)}${then}${more}`;
  if (committed === 0) return outstanding === 0 ? 'an empty DIFF' : `a DIFF of ${uncommitted}`;
  return `a DIFF of ${count(committed, 'transaction')}${more}`;
}

/** The reason: the learner's last zxid against the range of the leader's committed log. */
function why(p: Seen<'syncDecided'>): string {
  const { learner, server, mode, rule, zxid: to, maxCommittedLog: max, minCommittedLog: min } = p;
  const isAt = `${learner} is at ${zxid(p.peerZxid)}`;
  const isBefore = `${isAt}, before ${server}'s committed log (${zxid(min)} to ${zxid(max)})`;
  const nothing = `${isAt}, ${server} is at ${zxid(p.lastProcessedZxid)} and its committed log is empty`;
  switch (rule) {
    case 'equal':
      if (p.peerZxid < max) return `${isAt}, and ${server} takes that as up to date`;
      return `both are at ${zxid(p.peerZxid)}`;
    case 'peerAhead':
      return mode === 'TRUNC'
        ? `${isAt}, but ${server}'s ${to < p.lastProcessedZxid ? 'committed log' : 'history'} ends at ${zxid(to)}`
        : `${isAt}, after ${zxid(to)}, but nothing is truncated`;
    case 'inCommittedLog':
      return mode === 'TRUNC'
        ? `${isAt}, which ${server} does not have`
        : p.peerZxid === max
          ? `${isAt}, where ${server}'s committed log ends`
          : `${isAt}, within ${server}'s committed log (${zxid(min)} to ${zxid(max)})`;
    case 'onDisk':
      return `${max === 0 ? nothing : isBefore}, so ${server} reads from its log on disk`;
    case 'otherEpoch':
      return `${isAt}, which ${server} does not have, and a TRUNC cannot go back to an earlier epoch`;
    case 'gap':
      return max === 0 ? nothing : `${isBefore}, and ${server}'s log on disk has a gap in between`;
    case 'damaged':
      return `${isBefore}, and ${server}'s log on disk is damaged`;
    case 'tooOld':
      return max === 0
        ? nothing
        : `${isBefore}, and ${server} cannot send the rest from its log on disk, or is not allowed to`;
    case 'requested':
      return `${isAt}, which ${server} does not have, and cannot cut what a snapshot has brought`;
    case 'promoted':
      return `${isAt} and is about to become a voter, but an observer does not log a DIFF in time`;
    case 'epochOnly':
      return `${isAt}, the start of an epoch, after everything that ${server} has committed`;
  }
}

export const synchronizationInEnglish = {
  'line.syncDecided': (p: Seen<'syncDecided'>) => `${p.server} sends ${p.learner} ${packet(p)}: ${why(p)}`,
  'line.syncReceived': (p: Seen<'syncReceived'>) =>
    `${p.server} starts to catch up with ${p.leader}: ${p.mode} ${zxid(p.zxid)}`,
  'line.truncated': (
    p: Seen<'truncated'> & Remarked<'truncated'> & { committed: readonly number[]; leader: number },
  ) => {
    if (p.removed.length === 0) return `${p.server} removes nothing from its log after ${zxid(p.zxid)}`;
    const cuts = `${p.server} truncates ${zxidsText(p.removed, 'en')} from its log`;
    const isOne = p.removed.length === 1;
    if (p.committed.length > 0) return `${cuts}, although ${zxidsText(p.committed, 'en')} had been committed`;
    const [it, was] = isOne ? ['it', 'it was'] : ['them', 'they were'];
    const uncommitted = `: ${was} never committed${remark(p, 'neverSeen', `, and no client has seen ${it}`)}`;
    return (
      cuts +
      remark(
        p,
        'neverCommitted',
        uncommitted,
        remark(p, 'leaderLacks', `: ${p.leader}, its leader, does not have ${it}`),
      )
    );
  },
  'line.databaseReplaced': (p: Seen<'databaseReplaced'> & { leader: number }) => {
    const lost = p.before - p.common;
    const takes =
      p.mode === 'SNAP'
        ? `${p.server} replaces its database with ${p.leader}'s, up to ${zxid(p.zxid)}`
        : `${p.server} reloads its database, up to ${zxid(p.zxid)}`;
    return lost === 0
      ? takes
      : `${takes}: ${count(lost, 'transaction')} of its own ${lost === 1 ? 'is' : 'are'} gone`;
  },
  'line.newLeaderAckSent': (p: Seen<'newLeaderAckSent'>) =>
    `${p.server} is at ${zxid(p.zxid)}, and accepts ${p.leader} as leader of epoch ${p.epoch}`,
  'line.newLeaderAckReceived': (p: Seen<'newLeaderAckReceived'>) =>
    `${p.server} receives ${p.learner}'s ACK of NEWLEADER${p.counted ? '' : ' and does not count it'}`,
  'line.leaderEstablished': (
    p: {
      server: number;
      epoch: number;
      zxid: number;
      historyLength: number;
      tookMs: number;
      /** Whether its larger id decided the election, and no other line says so. */
      isForItsId: boolean;
    } & Counted &
      Remarked<'leaderEstablished'>,
  ) => {
    const history =
      p.historyLength === 0
        ? 'its history, which is empty'
        : `its history up to ${zxid(p.zxid)}, so all of it is committed`;
    const leads = p.isForItsId
      ? `${p.server} leads epoch ${p.epoch} after ${ms(p.tookMs)}, elected for its larger id, all else being equal`
      : `${p.server} leads epoch ${p.epoch}, ${ms(p.tookMs)} after its election began`;
    const voters = `${names(p.voters)} ${asQuorum(p)}`;
    return `${leads}: ${remark(p, 'haveHistory', `${voters} ${have(p.voters)} ${history}`, `it counts ${voters} as synchronised`)}`;
  },
  'line.learnerReady': (p: Seen<'learnerReady'> & Remarked<'learnerReady'>) =>
    `${p.server} ${remark(p, 'upToDate', 'is up to date', 'ends its synchronisation')} with ${p.leader} and serves clients`,
};
