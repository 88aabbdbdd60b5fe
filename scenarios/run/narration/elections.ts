/** Who has elected a leader, and how its vote differed from theirs. It is read from the lines of a narration. */
import type { Vote } from '../../../model/index.ts';
import type { ProcessId } from '../../../sim/index.ts';
import type { Line } from './line.ts';

const FIELDS = ['peerEpoch', 'zxid', 'leader'] as const;

/** Voters whose own votes first differ from that of the leader in the same field. */
export interface Beaten {
  readonly by: (typeof FIELDS)[number];
  /** Ascending. */
  readonly servers: readonly ProcessId[];
  /** The value of the leader. */
  readonly own: number;
  /** The value of each of the servers, in their order; only one if all have the same. */
  readonly theirs: readonly number[];
}

const UNWEIGHED = ['lowerRound', 'weight0'] as const;

export interface PassedOver {
  /** `notStarted`: it has newer data than the leader, and came after the election. */
  readonly why: (typeof UNWEIGHED)[number] | 'notStarted';
  readonly servers: readonly ProcessId[];
}

export interface Election {
  /** With the leader. */
  readonly voters: readonly ProcessId[];
  /** Empty if the leader was alone, or a bug has let a worse vote win. */
  readonly beaten: readonly Beaten[];
  /** Losers that have not voted for the leader, and whose votes it has not weighed. Absent if there are none. */
  readonly passedOver?: readonly PassedOver[];
}

interface Voter {
  /** For itself, as its election began. */
  readonly own: Vote;
  readonly sinceRow: number;
  readonly votesFor: ProcessId;
  readonly votedRow: number;
  /** Those whose votes it has ignored since then, as it does not list them. */
  readonly strangers?: readonly ProcessId[];
  /** Why it has not weighed the last vote of another server. */
  readonly unweighed?: Readonly<Record<ProcessId, PassedOver['why'] | null>>;
}

export class Elections {
  private readonly voters = new Map<ProcessId, Voter>();
  private readonly won = new Map<ProcessId, Election>();

  /** @returns How a server has become leader; null if no election of this run has made it that. */
  of(leader: ProcessId): Election | null {
    return this.won.get(leader) ?? null;
  }

  /** @returns The election, if the line says that its winner leads. */
  note(line: Line): Election | null {
    const { node, row } = line;
    if (line.id === 'line.started' || line.id === 'line.roundStarted') {
      const { vote: own } = line.params;
      this.won.delete(node);
      if (own !== null && !this.voters.has(node)) this.noteLate(node, own);
      if (own === null) this.voters.delete(node);
      else this.voters.set(node, { own, sinceRow: row, votesFor: own.leader, votedRow: row });
    } else if (line.id === 'line.voteChanged') {
      const voter = this.voters.get(node);
      if (voter !== undefined)
        this.voters.set(node, { ...voter, votesFor: line.params.after?.leader ?? 0, votedRow: row });
    } else if (line.id === 'line.ignored' && line.params.reason === 'notAVoter') {
      const voter = this.voters.get(node);
      const strangers = [...new Set([...(voter?.strangers ?? []), line.params.from])];
      if (voter !== undefined) this.voters.set(node, { ...voter, strangers });
    } else if (line.id === 'line.ignored' && line.params.reason === 'lowerRound')
      this.noteVote(node, line.params.from, 'lowerRound');
    else if (line.id === 'line.voteCompared') {
      const { from, theirs, decidedBy } = line.params;
      this.noteVote(node, from, decidedBy === 'weight0' && theirs.leader === from ? 'weight0' : null);
    } else if (line.id === 'line.designatedRole') this.won.delete(node);
    else if (line.id === 'line.elected' && line.params.state === 'LEADING')
      this.won.set(node, this.electionOf(node, line.params.tally.voters));
    return line.id === 'line.leaderEstablished' ? this.of(node) : null;
  }

  private noteLate(server: ProcessId, vote: Vote): void {
    for (const [leader, election] of this.won) {
      const own = this.voters.get(leader)?.own ?? vote;
      if ((vote.peerEpoch - own.peerEpoch || vote.zxid - own.zxid) <= 0) continue;
      const { passedOver = [] } = election;
      const late = passedOver.find(({ why }) => why === 'notStarted');
      const servers = [...(late?.servers ?? []), server];
      const rest = passedOver.filter((group) => group !== late);
      this.won.set(leader, { ...election, passedOver: [...rest, { why: 'notStarted', servers }] });
    }
  }

  private noteVote(server: ProcessId, from: ProcessId, why: PassedOver['why'] | null): void {
    const voter = this.voters.get(server);
    if (voter !== undefined && (voter.unweighed?.[from] ?? null) !== why)
      this.voters.set(server, { ...voter, unweighed: { ...voter.unweighed, [from]: why } });
  }

  /** @param counted - Its quorum. Others have voted for it, too. */
  private electionOf(leader: ProcessId, counted: readonly ProcessId[]): Election {
    const winner = this.voters.get(leader);
    const all = [...this.voters].filter(
      ([id, { votesFor, votedRow }]) =>
        counted.includes(id) ||
        (votesFor === leader &&
          votedRow > (winner?.sinceRow ?? votedRow) &&
          !winner?.strangers?.includes(id)),
    );
    const voters = [...new Set([...counted, ...all.map(([id]) => id)])].toSorted((a, b) => a - b);
    if (winner === undefined) return { voters, beaten: [] };
    const beaten = FIELDS.flatMap((by): readonly Beaten[] => {
      const votes = all
        .map(([, { own }]) => own)
        .filter((vote) => FIELDS.find((field) => vote[field] !== winner.own[field]) === by)
        .toSorted((a, b) => a.leader - b.leader);
      const values = votes.map((vote) => vote[by]);
      const theirs = new Set(values).size === 1 ? values.slice(0, 1) : values;
      return votes.length === 0
        ? []
        : [{ by, servers: votes.map((vote) => vote.leader), own: winner.own[by], theirs }];
    });
    const others = [...this.voters.keys()].filter((id) => !voters.includes(id)).toSorted((a, b) => a - b);
    const passedOver = UNWEIGHED.flatMap((why) => {
      const servers = others.filter((id) => winner.unweighed?.[id] === why);
      return servers.length === 0 ? [] : [{ why, servers }];
    });
    return {
      voters,
      beaten: beaten.every(({ own, theirs }) => own > Math.max(...theirs)) ? beaten : [],
      ...(passedOver.length > 0 && { passedOver }),
    };
  }
}
