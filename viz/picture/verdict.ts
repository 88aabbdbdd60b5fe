/** The headline: who leads at the cursor, whether writes can be committed, and why; or how far an election is. */
import { containsQuorum } from '../../model/configuration/quorum.ts';
import type { ProcessId } from '../../sim/index.ts';
import type { ClusterState } from '../trace/clusterState.ts';
import { type LeaderNow, leadersIn } from '../trace/leaders.ts';
import { hasOutageAt, leadershipAt } from '../trace/leadership.ts';
import type { Shown } from '../state/lab.ts';
import { ballotCastBy, lookOf, type ServerView } from '../trace/serverView.ts';
import { countAlike, referenceAmong } from '../trace/members.ts';
import { measureOf, ofOneRound, tallyOf, votersFor } from '../trace/tally.ts';
import type { Words } from '../words/words.ts';
import type { Measure } from '../../scenarios/text/narration/words.ts';

export interface LeaderStatus {
  /** The one server that leads; null: none, or several that can all commit writes. */
  readonly leader: ProcessId | null;
  /** A quorum has its history, and it serves clients. */
  readonly isEstablished: boolean;
  /** Whether some leader can commit writes now. */
  readonly canCommit: boolean;
  readonly headline: string;
  readonly because: string;
}

export function verdictOf({ replay, i, state }: Omit<Shown, 'row'>, words: Words): LeaderStatus {
  const { leader, lastLeader } = leadershipAt(replay.summary.leaders, i);
  // A leader with a quorum of followers does not know that their disks hang, or that a firewall drops its packets.
  const isOutage = hasOutageAt(replay, i);
  const alone = state.servers.find(({ isStandalone }) => isStandalone);
  if (alone !== undefined) return standaloneVerdict(alone, words, isOutage);
  const all = leadersIn(state);
  const backed = all.filter(({ isBacked }) => isBacked);
  const committing = backed.filter(({ server }) => server.facts.canCommit);
  if (committing.length > 1 && !isOutage) return splitBrain(committing, words);
  const first = committing[0] ?? backed[0] ?? all.find(({ server }) => server.id === leader) ?? all[0];
  const { quorum } = first?.server ?? referenceAmong(state.servers);
  const measure = measureOf(quorum);
  if (first !== undefined) {
    // The model names no leader if a bug gives two of them a quorum.
    const { id } = first.server;
    const isSupported = id === leader || containsQuorum(quorum, votersFor(id, state.servers));
    return leaderVerdict(first, all, { isSupported, measure, words, isOutage });
  }

  const running = state.servers.filter(({ id, isUp }) => isUp && quorum.voters.includes(id)).length;
  const isAlike = countAlike(state.servers);
  if (lastLeader !== null && isAlike && measure.unit === 'voters' && running < measure.needed)
    return noLeader(words.ledLast, words.tooFew(measure));
  const isBereft = lastLeader !== null && state.servers.every((server) => server.state !== 'LOOKING');
  const hasBegun = state.servers.some(({ lives }) => lives > 0);
  const headline = lastLeader !== null ? words.ledLast : hasBegun ? words.noLeader : words.beforeAll;
  if (!isAlike) return noLeader(headline, words.listsDiffer);
  const votes = electionText(state, quorum, words) ?? (hasBegun ? '' : words.noVotes(measure));
  return noLeader(headline, isBereft ? words.ledUntilNow({ leader: lastLeader, ...measure }) : votes);
}

const noLeader = (headline: string, because: string): LeaderStatus => ({
  leader: null,
  isEstablished: false,
  canCommit: false,
  headline,
  because,
});

function standaloneVerdict(alone: ServerView, words: Words, isOutage: boolean): LeaderStatus {
  const look = lookOf(alone);
  const headline = alone.isServing
    ? words.runsAlone({ server: alone.id })
    : `${words.startOf({ server: alone.id })}: ${words.looks[look]}`;
  const canCommit = alone.isServing && !isOutage;
  const because = alone.isServing && isOutage ? words.aloneStalledBecause : words.runsAloneBecause;
  return { ...noLeader(headline, because), canCommit };
}

/** Two leaders that commit writes independently of each other. No correct ensemble gets here. */
const splitBrain = (leaders: readonly LeaderNow[], words: Words): LeaderStatus => ({
  leader: null,
  isEstablished: true,
  canCommit: true,
  headline: words.splitBrain({ leaders: leaders.map(({ server }) => server.id) }),
  because: leaders
    .map(({ server, acking }) => words.countsAsQuorum({ leader: server.id, followers: acking }))
    .join(' '),
});

interface Context {
  /** It still has the votes of a quorum. */
  readonly isSupported: boolean;
  readonly measure: Measure;
  readonly words: Words;
  readonly isOutage: boolean;
}

function leaderVerdict(
  { server, isEstablished, followers, acking, voters: backers, hasQuorum, isBacked }: LeaderNow,
  all: readonly LeaderNow[],
  { isSupported, measure, words, isOutage }: Context,
): LeaderStatus {
  const canCommit = isBacked && server.facts.canCommit && !isOutage;
  const { id, isPaused, phase, facts, voters, round, ownedEpoch } = server;
  const epoch = facts.memory?.currentEpoch ?? 0;
  const others = all.filter((other) => other.server.id !== id).map((other) => other.server.id);
  const suffix = others.length === 0 ? '' : words.stillBelieve({ leaders: others });
  const { active, pending = null } = server.members ?? {};
  const status = { leader: id, isEstablished, canCommit };
  if (isEstablished) {
    const isRemoved = active?.quorum.voters.includes(id) === false;
    const because = ((): string => {
      if (isPaused) return words.pausedBecause;
      if (canCommit && !hasQuorum) return words.countsAsQuorum({ leader: id, followers: acking });
      if (active !== undefined && pending !== null) {
        const lists = { active: active.quorum.voters, pending: pending.quorum.voters };
        return words.changingBecause({ followers: acking, ...lists });
      }
      if (canCommit) return words.leadsBecause({ followers, ...measure });
      if (!hasQuorum) return words.cutOffBecause({ followers: backers, ...measure });
      return words[isRemoved ? 'handedOverBecause' : 'notLoggedBecause'];
    })();
    const headline = words[canCommit ? 'leads' : 'leadsCutOff']({ leader: id, epoch });
    return { ...status, headline, because: because + suffix };
  }
  const elected = voters?.length ? words.electedBecause({ voters, round, ...measure }) : '';
  const next =
    ownedEpoch !== null || phase === 'synchronization'
      ? words.nextHistory({ epoch: ownedEpoch ?? epoch })
      : elected + words.nextEpoch;
  const because = isSupported ? next : words.electedAlone(measure);
  return { ...status, headline: words.elected({ leader: id }), because: because + suffix };
}

/** @returns Who votes for the candidate with the most votes, and how many of these votes one server has counted so far. */
function electionText({ servers }: ClusterState, quorum: ServerView['quorum'], words: Words): string | null {
  const ballots = servers.flatMap((server) => {
    const vote = server.isUp && server.state === 'LOOKING' ? ballotCastBy(server) : null;
    return vote === null || !quorum.voters.includes(server.id) ? [] : [{ server, candidate: vote.leader }];
  });
  // Those that have decided for it keep their votes.
  const backersOf = (candidate: ProcessId): readonly ServerView[] => {
    const backs = (one: ServerView): boolean =>
      ballots.some((ballot) => ballot.server === one && ballot.candidate === candidate) ||
      (one.state === 'FOLLOWING' &&
        one.round === servers.find(({ id }) => id === candidate)?.round &&
        votersFor(candidate, servers).includes(one.id));
    return ofOneRound(servers.filter(backs));
  };
  const [candidate] = ballots
    .map((ballot) => ballot.candidate)
    .toSorted((a, b) => backersOf(b).length - backersOf(a).length || b - a);
  if (candidate === undefined) return null;
  // A server that has counted a quorum, or has decided, may have counted otherwise.
  const isCounted = servers.some(
    (one) => one.isUp && one.vote?.leader === candidate && (one.isFinalizing || one.state === 'FOLLOWING'),
  );
  const voters = backersOf(candidate);
  const counted = Math.max(...voters.map((server) => tallyOf(server)?.count ?? 0));
  return words.mostVotes({
    candidate,
    voters: voters.map(({ id }) => id),
    counted,
    isCounted,
    servers: voters.flatMap(({ id, isFinalizing }) => (isFinalizing ? id : [])),
    ...measureOf(quorum),
  });
}
