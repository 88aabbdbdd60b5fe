/** What became of the writes of a run: how many were answered, lost, or got no reply. */
import { type ClientRequest, isSuccess, takesZxid } from '../../model/client/outcomes/replies.ts';
import type { Requests } from '../../model/client/outcomes/requests.ts';
import { type ClientCommand, type Tree, znodesOf } from '../../model/index.ts';
import { epochBegunIn } from '../../model/properties/nothingAnsweredIsLost.ts';
import { textOf } from '../../model/znodes/wire/utf8.ts';
import type { ProcessId, TraceRow } from '../../sim/index.ts';
import { type AnsweredWrite, writesAnsweredIn } from './answeredWrites.ts';
import { harmsIn } from './harm/monitors.ts';
import { lacks } from './harm/lostWrite.ts';
import type { ZabRun } from './runWith.ts';
import { establishedLeader, serverAt } from './serverFacts.ts';

export interface WriteFates {
  /** With a success. A `multi` is one write. */
  readonly answered: number;
  readonly refused: number;
  /** Their clients cannot know whether they took effect. */
  readonly unanswered: readonly Unanswered[];
  /** Those of `write` steps whose client got no session. */
  readonly unsent: number;
}

export interface Unanswered {
  /** Null for a `multi`. */
  readonly path: string | null;
  /** Whether the last leader has the znode as this write would leave it; null if that cannot be said. */
  readonly isThere: boolean | null;
  /** What it writes, if that leader has the znode with other data. */
  readonly data?: string;
}

/** A session that opens or ends is no write of a user. */
const isWrite = (request: ClientRequest): boolean =>
  takesZxid(request) && ('path' in request || request.type === 'multi');

export class WriteCounter {
  private answered = 0;
  private refused = 0;
  private unsent = 0;
  private readonly lost: ClientRequest[] = [];

  /** @param view - It has noted this row. */
  note(view: Requests, { kind, data }: TraceRow): void {
    const command = kind === 'command' ? (data as { readonly command: ClientCommand }).command : null;
    if (command?.do === 'write') this.unsent += command.count;
    for (const event of view.latest) {
      if (!('pending' in event) || !isWrite(event.pending.request)) continue;
      if (event.kind === 'answered') this[isSuccess(event.answered.reply) ? 'answered' : 'refused']++;
      else if (event.kind === 'lost') this.lost.push(event.pending.request);
      else if (event.pending.request.type === 'set' && event.pending.xid === undefined) this.unsent--;
    }
  }

  /** @param tree - Of the leader at the end, if there is one. */
  fates(view: Requests, tree: Tree | null): WriteFates {
    const open = view.queues.flatMap(({ waiting }) => waiting.toJSON().map(({ request }) => request));
    const unanswered = [...this.lost, ...open.filter(isWrite)].map((request) => ({
      path: 'path' in request ? request.path : null,
      ...(tree === null ? { isThere: null } : fateIn(tree, request)),
    }));
    return { answered: this.answered, refused: this.refused, unanswered, unsent: this.unsent };
  }
}

function fateIn(tree: Tree, request: ClientRequest): Omit<Unanswered, 'path'> {
  const text = (data: string | null): string | null => (data === null ? null : textOf(data));
  // The path of a sequential znode is not known, and an ephemeral one may be gone with its session.
  if (!('path' in request) || ('flags' in request && request.flags !== 0)) return { isThere: null };
  const data = request.type === 'set' ? request.value : 'data' in request ? text(request.data) : undefined;
  const znode = znodesOf(tree).nodes.get(request.path);
  if (data === undefined) return { isThere: null };
  if (znode === undefined) return { isThere: false };
  return text(znode.data) === data ? { isThere: true } : { isThere: false, data: data ?? '' };
}

/**
 * Plays a run, which must not forget.
 *
 * @param last - The server that leads at the end, if one does.
 * @returns The answered writes that a later leader lacked as it began, or that this one lacks at the end. One for each transaction.
 */
export function lostWritesIn(run: ZabRun, untilUs: number, last: ProcessId | null): readonly AnsweredWrite[] {
  const { world } = run;
  const answers: AnsweredWrite[] = [];
  const lost = new Set<AnsweredWrite>();
  const lookAt = (server: ProcessId): void => {
    const tree = serverAt(world.states(), server)?.database.tree;
    for (const write of answers)
      if (tree !== undefined && !lost.has(write) && lacks(tree, write)) lost.add(write);
  };
  while (run.step(untilUs))
    for (const seen of world.seen) {
      answers.push(...writesAnsweredIn(seen));
      // A leader may be established after its successor, and is then about to step down.
      const isNew = epochBegunIn(seen, world.states()) !== null;
      if (isNew && (establishedLeader(world.states()) ?? seen.process) === seen.process) lookAt(seen.process);
    }
  if (last !== null) lookAt(last);
  // The report tells this one, so the summary must count it.
  for (const harm of harmsIn(run)) if (harm.name === 'lost-write') lost.add(harm.write);
  return [...new Map([...lost].map((write) => [`${write.zxid} ${write.atMs}`, write])).values()];
}
