/**
 * Where the state came from that a fatal decision read. A causal chain ends at the nearest fault; the SNAP, TRUNC or restart that left a server
 * with a wrong log may be many elections earlier.
 */
import type { ZabObservation } from '../../model/index.ts';
import type { TraceRow } from '../../sim/index.ts';
import type { Line } from '../../scenarios/run/narration/line.ts';

/**
 * @param decisions - Rows in which a server acted on its own history.
 * @returns For each of them the row that had last replaced that history. A restart only reads the disk, so with it comes the last row that
 *   replaced what is on the disk.
 */
export function stateOrigins(rows: readonly TraceRow[], decisions: readonly number[]): readonly number[] {
  const changes = rows.filter((row) => row.kind === 'diskLoaded' || rewritesDisk(row));
  return decisions.flatMap((decision) => {
    const own = changes.filter(({ i, node }) => i < decision && node === rows[decision]?.node);
    const rewrite = own.findLast(rewritesDisk)?.i ?? -1;
    const restart =
      own
        .filter(({ kind }) => kind === 'diskLoaded')
        .slice(1)
        .at(-1)?.i ?? -1;
    return [rewrite, restart > rewrite ? restart : -1].filter((row) => row >= 0);
  });
}

const isOfMembers = ({ id, weight }: Line): boolean =>
  weight === 'key' && id.startsWith('line.configuration');

/** @returns For each decision the row from which its server has its list of members, if that has ever changed. */
export function memberOrigins(
  lines: ReadonlyMap<number, Line>,
  decisions: readonly number[],
): readonly number[] {
  const changes = [...lines.values()].filter(
    (line) =>
      isOfMembers(line) &&
      (line.id === 'line.configurationLoaded' || line.id === 'line.configurationActivated'),
  );
  return decisions.flatMap(
    (decision) =>
      changes.findLast(({ row, node }) => row < decision && node === lines.get(decision)?.node)?.row ?? [],
  );
}

/** @returns The row in which the last change of the members was proposed, if there is one. */
export const lastChange = (rows: readonly TraceRow[]): readonly number[] =>
  rows.flatMap((row) => (row.kind === 'proposed' && isOfConfiguration(row) ? [row.i] : [])).slice(-1);

/** @returns In place of a row about the file or the znode of a configuration, the nearest one of its server that lists the members. */
export function aboutMembers(
  rows: readonly TraceRow[],
  lines: ReadonlyMap<number, Line>,
  row: number,
): number {
  const own = rows[row];
  if (own === undefined || !isOfConfiguration(own)) return row;
  const [nearest] = [...lines.values()]
    .filter((line) => line.node === own.node && isOfMembers(line))
    .toSorted((a, b) => Math.abs(a.atUs - own.t) - Math.abs(b.atUs - own.t));
  return nearest?.row ?? row;
}

function isOfConfiguration({ kind, data }: TraceRow): boolean {
  if (kind !== 'proposed') return kind === 'configurationWritten';
  const { txn } = (data as Extract<ZabObservation, { readonly kind: typeof kind }>).record;
  return txn.type === 'service' && txn.body.type === 'reconfig';
}

/** @returns The row of the last synchronisation on the paths: there a leader read its own history, to decide that of another server. */
export function syncOnWays(rows: readonly TraceRow[], ways: readonly number[]): readonly number[] {
  const events = new Set(ways.map((row) => rows[row]?.event));
  const sync = rows.findLast(({ kind, event }) => kind === 'syncDecided' && events.has(event));
  return sync === undefined ? [] : [sync.i];
}

function rewritesDisk({ kind, data }: TraceRow): boolean {
  if (kind !== 'truncated' && kind !== 'databaseReplaced') return false;
  const change = data as Extract<ZabObservation, { readonly kind: typeof kind }>;
  if (change.kind === 'truncated') return change.removed.length > 0;
  return change.mode === 'SNAP' && change.before + change.after > 0;
}
