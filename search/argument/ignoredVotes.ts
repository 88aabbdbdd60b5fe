/** An outage in which only ignored votes recur begins earlier: where the sender chose that vote, or where its round was first passed over. */
import type { Vote } from '../../model/index.ts';
import type { ProcessId, TraceRow } from '../../sim/index.ts';
import type { Past } from './past.ts';
import { type Statement, stated } from './step.ts';

interface Ignored {
  /** The server that has made the decision comes first. */
  readonly servers: readonly ProcessId[];
  readonly fact: Statement;
  readonly origins: readonly Statement[];
}

/** @returns The vote that a looking server has at a row, and the row that gave it that vote. */
export function standingVote(past: Past, server: ProcessId, end: number) {
  const [round, change] = [past.last('roundStarted', server, end), past.last('voteChanged', server, end)];
  const role = past.last('stateChanged', server, end);
  // A server can be LOOKING and fail to begin an election.
  if (round === undefined || role?.data.to !== 'LOOKING' || round.i < role.i) return undefined;
  const chosen: { readonly row: TraceRow; readonly vote: Vote | null } =
    change && change.i > round.i
      ? { row: change, vote: change.data.after }
      : { row: round, vote: round.data.vote };
  const adopted = past.last('roundAdopted', server, end);
  const entered = adopted && adopted.i > round.i ? adopted : round;
  return { ...chosen, entered };
}

/** @param ignores - One server ignores a vote in each, because the sender or its candidate is no voter. */
export function behindIgnoredVotes(past: Past, ignores: readonly TraceRow[]): Ignored | undefined {
  const last = ignores.at(-1);
  if (last === undefined) return undefined;
  const [server, sender] = [last.node, senderOf(last)];
  const [own, theirs] = [server, sender].map((id) => standingVote(past, id, last.i));
  const known = past.after(server, last.i).memory?.voters;
  if (own === undefined || theirs === undefined || known === undefined) return undefined;
  const { vote, row, entered } = theirs;
  if (vote === null) {
    const [round, ownRound] = [entered.data.round, own.entered.data.round];
    const first = ignores.find((ignore) => senderOf(ignore) === sender && ignore.i > entered.i);
    if (first === undefined || round <= ownRound) return undefined;
    const refusal = past.last(
      'notificationIgnored',
      sender,
      past.rows.length,
      ({ i, data }) => i > entered.i && data.from === server && data.reason === 'lowerRound',
    );
    return {
      servers: [server, sender],
      fact: stated('roundPassedOver', { server, sender, round, ownRound, row: first }, first),
      origins: [
        stated('noCandidate', { server: sender, round, row: entered }, entered),
        ...(refusal ? [stated('olderRound', { server: sender, sender: server }, refusal)] : []),
      ],
    };
  }
  const { leader } = vote;
  const voters = [...known.active.voters, ...(known.pending?.quorum.voters ?? [])];
  const ofSender = past.after(sender, row.i).memory?.voters;
  if (voters.includes(leader) || ofSender === undefined) return undefined;
  return {
    servers: [sender, server],
    fact: stated('votedForOutsider', { server: sender, leader, other: server, row }, row),
    origins: [
      stated('knowsVoters', { server: sender, ...ofSender }),
      stated('knowsVoters', { server, ...known }),
    ],
  };
}

const senderOf = ({ data }: TraceRow): ProcessId => (data as { readonly from: ProcessId }).from;
