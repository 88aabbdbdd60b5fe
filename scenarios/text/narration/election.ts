/** Elections: votes, rounds, quorums, decisions. English. */
import type { DecidingRung, IgnoredReason, ServerState, Vote } from '../../../model/index.ts';
import { count } from '../format.ts';
import { asQuorum, names, times } from './phrases.ts';
import {
  isBetterButRefused,
  isLargerBy,
  isOwnVote,
  isSameLeader,
  ms,
  type Seen,
  type Tally,
  zxid,
  remark,
  type Remarked,
} from './words.ts';

const votesFor = (server: number, vote: Pick<Vote, 'leader'>): string =>
  isSameLeader(server, vote) ? 'itself' : String(vote.leader);

const candidate = (cast: Vote): string => `epoch ${cast.peerEpoch}, zxid ${zxid(cast.zxid)}`;

/** The comparisons, in their order, down to the one that decided. */
function reason(
  mine: Vote | null,
  theirs: Vote,
  decidedBy: DecidingRung | 'round',
  isBetter: boolean,
): string {
  const isLarger = isLargerBy(decidedBy, theirs, mine);
  const sign = isLarger ? '>' : '<';
  const size = isLarger ? 'larger' : 'smaller';
  if (decidedBy === 'round') return isBetter ? 'newer round' : 'older round';
  if (decidedBy === 'weight0') return `${theirs.leader} has weight 0 and cannot be elected`;
  if (mine === null) return isBetter ? 'any candidate is better than none' : 'it does not adopt that vote';
  const epoch = `epoch ${theirs.peerEpoch}`;
  if (decidedBy === 'peerEpoch') return `${size} ${epoch} ${sign} ${mine.peerEpoch}`;
  const same = `same ${epoch}`;
  if (decidedBy === 'zxid') return `${same}, ${size} zxid ${zxid(theirs.zxid)} ${sign} ${zxid(mine.zxid)}`;
  // A variant may compare ids before the data.
  if (decidedBy === 'sid' && (theirs.peerEpoch !== mine.peerEpoch || theirs.zxid !== mine.zxid))
    return `${size} id ${theirs.leader} ${sign} ${mine.leader}, whatever their data`;
  if (decidedBy === 'sid')
    return `${same}, same zxid ${zxid(theirs.zxid)}, ${size} id ${theirs.leader} ${sign} ${mine.leader}`;
  return 'the votes are equal';
}

function compared(seen: Seen<'voteCompared'>): string {
  const { server, from, mine, theirs } = seen;
  if (isOwnVote(seen)) return `${server} receives its own vote for ${theirs.leader} (${candidate(theirs)})`;
  const their = `${from === server ? 'its own earlier vote' : `${from}'s vote`} for ${theirs.leader} (${candidate(theirs)})`;
  return mine === null
    ? `${server} has no vote and considers ${their}`
    : `${server} compares ${their} with its own vote for ${mine.leader} (${candidate(mine)})`;
}

const quorum = (tally: Tally): string => `${names(tally.voters)} ${asQuorum(tally)}`;

const wait = ({ waitMs, renewals, isBrief }: { waitMs: number; renewals: number; isBrief?: boolean }) =>
  `it finds no better vote in ${ms(waitMs)}${renewals === 0 || isBrief === true ? '' : ` (wait restarted ${times(renewals)})`}`;

const ignored: Readonly<Record<IgnoredReason, string>> = {
  notAVoter: 'the sender or its candidate is not a voter',
  observing: 'the sender is an observer',
  lowerRound: 'its round is older',
  untrusted: 'one of the two has an empty database that is not trusted',
  discarded: 'it arrived during the finalize wait, and does not count as better',
  alreadyDecided: 'both servers have already decided',
  variant: 'an injected bug discards it',
};

const unconfirmed: Readonly<Record<Seen<'leaderUnconfirmed'>['reason'], (leader: number) => string>> = {
  silent: (leader) => `${leader} itself has not sent a vote`,
  notLeading: (leader) => `${leader} itself does not report LEADING`,
  otherRound: () => 'those votes are from another round',
};

const retries = ({ resent }: Seen<'backedOff'>): string =>
  resent ? 'resends its vote to every server' : 'redials every server';

export const electionInEnglish = {
  'line.started': (p: { servers: readonly number[]; life: number; round: number; vote: Vote | null }) => {
    const isOne = p.servers.length === 1;
    const starts = `${names(p.servers)} ${p.life > 1 ? 're' : ''}start${isOne ? 's' : ''}`;
    if (p.vote === null)
      return isOne
        ? `${starts} as an observer: it has no vote and asks which server leads`
        : `${starts} as observers: they have no vote and ask which server leads`;
    return `${starts}: round ${p.round}, ${isOne ? 'votes' : 'each votes'} for itself (${candidate(p.vote)})`;
  },
  'line.booted': (p: { server: number; life: number }) => `${p.server} ${p.life > 1 ? 'restarts' : 'starts'}`,
  'line.roundStarted': (p: Seen<'roundStarted'>) =>
    p.vote === null
      ? `${p.server} has no vote and asks which server leads`
      : `${p.server} starts an election: round ${p.round}, votes for ${votesFor(p.server, p.vote)} (${candidate(p.vote)})`,
  'line.roundAdopted': (p: Seen<'roundAdopted'> & Remarked<'roundAdopted'>) =>
    `${p.server} hears of round ${p.round} from ${p.from}: it leaves round ${p.previous} and restarts its vote count${p.round > p.previous + 1 ? remark(p, 'keepsCandidate', '; the higher round does not make it vote for another server') : ''}`,
  'line.voteCompared': (p: Seen<'voteCompared'>) =>
    isBetterButRefused(p)
      ? `${compared(p)}: ${reason(p.mine, p.theirs, p.decidedBy, true)}, but it keeps its vote`
      : `${compared(p)}: ${reason(p.mine, p.theirs, p.decidedBy, p.accepted)}`,
  'line.voteChanged': (p: Seen<'voteChanged'> & { isObserver: boolean; beaten?: Vote | null }) => {
    if (p.after === null) return `${p.server} has no vote now`;
    if (p.decidedBy === 'round') return `${p.server} votes for itself again, as it enters a new round`;
    const source = p.after.leader === p.from ? '' : ` (heard from ${p.from})`;
    return `${p.server} ${p.isObserver ? 'now prefers' : 'now votes for'} ${votesFor(p.server, p.after)}: ${reason(p.beaten ?? p.before, p.after, p.decidedBy, true)}${source}`;
  },
  'line.voteRecorded': (p: Seen<'voteRecorded'>) =>
    `${p.server} records a vote${p.set === 'outofelection' ? ' of a server that has decided' : ''}: ${p.from} (${p.state}) votes for ${p.vote.leader} in round ${p.round}`,
  'line.ignored': (p: Seen<'notificationIgnored'>) =>
    `${p.server} ignores a vote from ${p.from}: ${ignored[p.reason]}`,
  'line.quorumSeen': (p: { server: number; tally: Tally }) =>
    `${p.server} counts the votes cast for ${votesFor(p.server, p.tally)}: ${quorum(p.tally)}`,
  'line.waiting': (p: { server: number; tally: Tally; waitMs: number }) =>
    `${p.server} counts the votes cast for ${votesFor(p.server, p.tally)}: ${quorum(p.tally)}; it waits ${ms(p.waitMs)} for a better vote`,
  'line.waitRenewed': (p: { server: number; from: number; waitMs: number }) =>
    `${p.server} restarts its wait of ${ms(p.waitMs)}: it finds a vote from ${p.from} no better`,
  'line.roundPassedOver': (p: { server: number; from: number; round: number }) =>
    `${p.server} discards the vote of ${p.from} despite its higher round ${p.round}: in the finalize wait only epoch, zxid and id count`,
  'line.waitBroken': (p: Seen<'finalizeWaitBroken'>) =>
    `${p.server} stops waiting: it finds ${p.from}'s vote better, which is for ${votesFor(p.from, p.vote)}`,
  'line.waitOver': (p: { server: number; waitMs: number }) =>
    `${p.server} has found no better vote in ${ms(p.waitMs)}`,
  'line.decidedEarly': (p: {
    server: number;
    state: ServerState;
    leader: number;
    voters: readonly number[];
  }) => `${p.server} is ${p.state} at once; it has counted ${count(p.voters.length, 'vote')} for ${p.leader}`,
  'line.elected': (p: {
    server: number;
    state: ServerState;
    leader: number;
    tally: Tally;
    waitMs: number;
    renewals: number;
    isBrief?: boolean;
  }) => {
    const state = `${p.server} is ${p.state}${p.state === 'LEADING' ? '' : ` ${p.leader}`}`;
    return `${state}: ${p.waitMs === 0 ? `votes of ${p.isBrief === true ? names(p.tally.voters) : quorum(p.tally)}` : wait(p)}`;
  },
  'line.joined': (p: {
    server: number;
    state: ServerState;
    leader: number;
    voters: readonly number[];
    round: number;
    savedMs: number;
  }) => {
    const wait = `without the ${ms(p.savedMs)} wait`;
    if (p.state === 'LEADING')
      return `${p.server} is LEADING at once, ${wait}: it has heard ${names(p.voters)} name it as leader of round ${p.round}`;
    // In its own round, a server also counts the votes of those that have not decided yet.
    const joins = `${p.server} ${p.state === 'OBSERVING' ? 'observes' : 'follows'} ${p.leader} at once`;
    return `${joins}, ${wait}: it has heard ${names(p.voters)} name ${p.leader} as leader of round ${p.round}`;
  },
  'line.unconfirmed': (p: Seen<'leaderUnconfirmed'>) =>
    `${p.server} does not join ${p.leader} yet: ${unconfirmed[p.reason](p.leader)}`,
  'line.asksAgain': (p: Seen<'backedOff'>) =>
    `${p.server} has heard nothing new and ${retries(p)}; next retry in ${ms(p.nextMs)}`,
  'line.backedOff': (p: Seen<'backedOff'>) => `${p.server} ${retries(p)}; next retry in ${ms(p.nextMs)}`,
};
