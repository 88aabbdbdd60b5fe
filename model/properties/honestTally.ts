import { type Finding, HELD } from '../../sim/index.ts';
import type { StateChanged, VoteCompared } from '../server/electionObservation.ts';
import { hasSameMembers, isSameVote } from './reference/standing.ts';
import type { ZabObservation } from '../server/observation.ts';
import type { QuorumSystem } from '../configuration/quorum.ts';
import { asServer, type Server } from '../server/server.ts';
import type { Vote } from '../server/vote.ts';
import { type ByProcess, setFor } from './byProcess.ts';
import { check, type PropertyRecord } from './record.ts';
import { isJointQuorum } from './reference/quorums.ts';
import { electionGuards } from './guards/election.ts';

/** One vote that a server really proposed or decided, linked to the one before. It survives the server's crashes. */
interface Cast {
  readonly vote: Vote;
  readonly round: number;
  readonly before: Cast | undefined;
}

interface Ghost {
  readonly casts: ByProcess<Cast>;
  /** The configuration with which each server first looked for a leader. */
  readonly quorums: ByProcess<QuorumSystem>;
}

/**
 * Observers are exempt, and so are servers that a voter's configuration lacks: a looking voter answers them with its last decision and
 * its present round, and they may well count that.
 */
export const honestTally = {
  name: 'counted votes were cast',
  mood: 'always',
  sentence:
    'Each vote that decides an election was really cast by its voter, and a vote of a LOOKING voter is from the round being decided. A server counts only the latest vote of each voter, and never overlooks a quorum or a better vote.',
  protects: 'progress',
  harm: 'election',
  damage: (p) =>
    ({
      oldRound: 'In round {ownRound}, server {server} still counts the vote of {voter} from round {round}',
      notOnce: 'Server {server} must count the vote of {voter} for {vote} once, but has counted: {votes}',
      quorumOverlooked:
        'Server {server} has the votes of a quorum ({voters}) for {vote}, and does not begin its finalize wait',
      betterOverlooked:
        'Server {server} goes on waiting to decide for {own}, although {voter} has the better vote for {vote}',
    })[p.why] ??
    'Server {server} counts {voter} for the vote {vote} in round {round}, but {voter} has not chosen that vote in that round',
  guards: electionGuards,
  check: check<Ghost>({
    watches: [
      'configurationActivated',
      'roundStarted',
      'roundAdopted',
      'voteCompared',
      'voteChanged',
      'voteRecorded',
      'stateChanged',
      'leaderEstablished',
      'learnerReady',
    ],
    init: () => ({ casts: [], quorums: [] }),
    copy: ({ casts, quorums }) => ({ casts: casts.slice(), quorums: quorums.slice() }),
    observe(ghost, { process, row, data }, states) {
      const observation = data as ZabObservation;
      switch (observation.kind) {
        case 'roundStarted': {
          const quorum = ghost.quorums[process] ?? asServer(states.stateOf(process))?.config.quorum;
          if (quorum !== undefined) setFor(ghost.quorums, process, quorum);
          noteCast(ghost, process, observation.vote, observation.round);
          return null;
        }
        case 'roundAdopted': {
          const role = asServer(states.stateOf(process))?.role;
          const votes = role?.kind === 'looking' ? role.election?.recvset : undefined;
          const old = votes?.find(({ round }) => round < observation.round);
          if (old === undefined) return null;
          return miscounted(process, row, {
            why: 'oldRound',
            voter: old.sid,
            round: old.round,
            ownRound: observation.round,
          });
        }
        case 'configurationActivated':
          // Its voters were not always the same, so it may have answered any server as a stranger.
          if (!hasSameMembers(observation.previous, observation.active))
            setFor(ghost.quorums, process, NO_VOTERS);
          return null;
        case 'voteRecorded':
          return miscounted(process, row, wrongTally(asServer(states.stateOf(process)), observation));
        case 'voteCompared': {
          if (observation.against === 'proposal')
            return observation.accepted
              ? miscounted(process, row, overlooked(asServer(states.stateOf(process)), observation))
              : null;
          const { accepted, mine, theirs, logicalClock } = observation; // The first proposal in an adopted round.
          noteCast(ghost, process, accepted ? theirs : mine, logicalClock);
          return null;
        }
        case 'voteChanged':
          noteCast(ghost, process, observation.after, observation.round);
          return null;
        case 'leaderEstablished':
        case 'learnerReady': {
          const current = asServer(states.stateOf(process))?.currentVote; // It names the new epoch from now on.
          if (current !== undefined) noteCast(ghost, process, current.vote, current.round);
          return null;
        }
        case 'stateChanged': {
          if (observation.to === 'LOOKING' || observation.to === 'OBSERVING') return null;
          noteCast(ghost, process, observation.vote, observation.round);
          const liar = observation.voters.find(
            (voter) => !hasCast(ghost.casts[voter], observation) && isKnown(process, ghost.quorums[voter]),
          );
          if (liar === undefined) return observation.voters.length > 0 ? HELD : null;
          const { vote, round } = observation;
          return { rows: [row], values: { server: process, voter: liar, vote, round } };
        }
        default:
          return null;
      }
    },
  }),
} as const satisfies PropertyRecord;

type Miscount = Finding['values'] | null;

const miscounted = (server: number, row: number, values: Miscount): Finding | null =>
  values && { rows: [row], values: { server, ...values } };

/** @returns Null if the tally has this vote and no other of its voter, and the server has seen a quorum if that completes one. */
function wrongTally(
  server: Readonly<Server> | null,
  { from, set, vote, state }: Extract<ZabObservation, { readonly kind: 'voteRecorded' }>,
): Miscount {
  if (server?.role.kind !== 'looking' || server.role.election === null) return null;
  const { recvset, outOfElection, finalizing } = server.role.election;
  // The vote has ended an election, and the next one has begun in the same event.
  if (recvset.length + outOfElection.length === 0) return null;
  const tally = set === 'recvset' ? recvset : outOfElection;
  let own = 0;
  for (const one of tally) if (one.sid === from) own += isSameVote(one.vote, vote) ? 1 : 2;
  if (own !== 1)
    return {
      why: 'notOnce',
      voter: from,
      vote,
      votes: tally.flatMap((cast) => (cast.sid === from ? cast.vote : [])),
    };
  if (state !== 'LOOKING' || finalizing !== null) return null;
  const agreeing: number[] = [];
  for (const one of recvset)
    if (one.round === server.logicalClock && isSameVote(one.vote, server.proposal)) agreeing.push(one.sid);
  return isJointQuorum(server, agreeing)
    ? { why: 'quorumOverlooked', voters: agreeing, vote: server.proposal }
    : null;
}

/** A better vote is adopted, or ends the last wait. */
const overlooked = (server: Readonly<Server> | null, { theirs, from }: VoteCompared): Miscount =>
  server?.role.kind === 'looking' &&
  (server.role.election?.finalizing ?? null) !== null &&
  !isSameVote(server.proposal, theirs)
    ? { why: 'betterOverlooked', voter: from, vote: theirs, own: server.proposal }
    : null;

const NO_VOTERS: QuorumSystem = { kind: 'majority', voters: [] };

const isKnown = (id: number, quorum: QuorumSystem | undefined): boolean =>
  quorum === undefined || quorum.voters.includes(id);

function noteCast(ghost: Ghost, sid: number, vote: Vote | null, round: number): void {
  const before = ghost.casts[sid];
  if (vote === null || (before !== undefined && before.round === round && isSameVote(before.vote, vote)))
    return;
  setFor(ghost.casts, sid, { vote, round, before });
}

/** Among servers that have decided only the leader counts: rounds may be those of different elections. */
function hasCast(newest: Cast | undefined, { reason, vote, round }: StateChanged): boolean {
  for (let cast = newest; cast !== undefined; cast = cast.before) {
    if (reason === 'joinedLeader' && cast.vote.leader === vote?.leader) return true;
    if (cast.round === round && isSameVote(cast.vote, vote)) return true;
  }
  return false;
}
