/** What leaders have committed, in the order in which they did. With a bug, that can be two transactions with one zxid. */
import { isServing, type LogRecord, type Server } from '../../../model/index.ts';
import { epochOf } from '../../../model/zxid.ts';
import type { SeenObservation, SharedLog } from '../../../sim/index.ts';
import { serverAt, type ZabStates } from '../serverFacts.ts';
import type { Commit } from '../transactions.ts';

const keyOf = ({ zxid, hash, hash2 }: LogRecord): string => `${zxid} ${hash} ${hash2}`;

export interface Commits {
  readonly list: SharedLog<Commit>;
  readonly zxidMax: number;
  /** The servers that lead, and whose history is in the list. */
  readonly leaders: readonly number[];
}

/** @param isRare - It may have changed the role of its server. */
export function withCommitted(before: Commits, seen: SeenObservation, states: ZabStates, isRare: boolean) {
  const { kind, process, data } = seen;
  if (!isRare && kind !== 'committed' && kind !== 'applied') return before;
  const server = serverAt(states, process);
  const leads = server !== null && !('stage' in server.role) && isServing(server);
  let commits = before;
  // A claim sees the new mode with the first observation of its event.
  if (leads !== before.leaders.includes(process)) {
    const others = before.leaders.filter((id) => id !== process);
    commits = leads
      ? withRecords(
          { ...before, leaders: [...others, process] },
          server.database.tree.history.toArray(0),
          server,
        )
      : { ...before, leaders: others };
  }
  // A standalone server commits what it applies.
  const isCommit = kind === (server?.role.kind === 'standalone' ? 'applied' : 'committed');
  return isCommit && server !== null
    ? withRecords(commits, [(data as { readonly record: LogRecord }).record], server)
    : commits;
}

function withRecords(
  before: Commits,
  records: readonly LogRecord[],
  { id, role }: Readonly<Server>,
): Commits {
  let { list, zxidMax } = before;
  let known: Set<string> | undefined;
  for (const [index, record] of records.entries()) {
    if (list.at(index)?.record === record) continue;
    if (record.zxid <= zxidMax) known ??= new Set(list.toArray(0).map((commit) => keyOf(commit.record)));
    if (known?.has(keyOf(record)) === true) continue;
    list = list.append({
      record,
      by: id,
      inEpoch: role.kind === 'leading' ? role.epoch : epochOf(record.zxid),
    });
    zxidMax = Math.max(zxidMax, record.zxid);
  }
  return { list, zxidMax, leaders: before.leaders };
}
