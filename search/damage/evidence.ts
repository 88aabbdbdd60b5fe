/** The logs or the trees of some servers side by side, around what is damaged. */
import { asServer, type LogRecord, type Server, type Zxid, zxidAsPair, znodesOf } from '../../model/index.ts';
import { statOf, type Znode } from '../../model/znodes/tree/znode.ts';
import { textOf } from '../../model/znodes/wire/utf8.ts';
import type { ProcessId, SharedLog } from '../../sim/index.ts';
import { logEntryOf, purposeOf, shortened } from '../../scenarios/run/logEntry.ts';
import type { ZabRun } from '../../scenarios/run/runWith.ts';
import { modeOf } from '../../scenarios/run/serverFacts.ts';
import type { ServerValues } from '../explain/serverValues.ts';

/** What to look at. */
export interface Focus {
  readonly kind: 'logs' | 'trees';
  readonly servers: readonly ProcessId[];
  /** `isRemoved`: the first server is about to remove it, or has done so. */
  readonly marked: { readonly zxid: Zxid; readonly label: string; readonly isRemoved: boolean } | null;
}

export interface Evidence {
  /** `values`: what an invariant has read. */
  readonly kind: Focus['kind'] | 'values';
  readonly servers: readonly {
    readonly id: ProcessId;
    readonly role: 'down' | 'elected' | Server['role']['kind'];
    readonly epoch: number | null;
  }[];
  /** A zxid or a path, and what each server has of it. */
  readonly rows: readonly {
    readonly name: string;
    readonly isMarked: boolean;
    readonly cells: readonly EvidenceCell[];
  }[];
}

export interface EvidenceCell {
  /** Empty for a transaction that changes no znode. */
  readonly text: string;
  /** Of a transaction that opens or closes a session, and changes no znode. */
  readonly session?: 'opened' | 'closed';
  /** `logged`: in its log and not in its tree. */
  readonly standing: 'applied' | 'logged' | 'removed' | 'missing' | 'read';
}

const ROWS_MAX = 5;
const MISSING: EvidenceCell = { text: '', standing: 'missing' };

export function evidenceIn({ world }: ZabRun, { kind, servers: ids, marked }: Focus): Evidence {
  const running = ids.map((id) => asServer(world.stateOf(id)));
  const servers = headsOf(ids, running);
  if (kind === 'trees') return { kind, servers, rows: treeRows(running) };
  const logs = ids.map((id, at) => {
    const server = running[at] ?? null;
    const log = (server?.log ?? world.states().diskOf(id).contents.log) as SharedLog<{
      readonly record: LogRecord;
    }>;
    const cells = new Map<Zxid, EvidenceCell>();
    const add = (record: LogRecord, standing: EvidenceCell['standing']): unknown =>
      cells.set(record.zxid, { ...contentOf(record), standing });
    for (const { record } of log.toArray(0)) add(record, 'logged');
    for (const record of server?.database.tree.history.toArray(0) ?? []) add(record, 'applied');
    return cells;
  });
  if (marked?.isRemoved === true) {
    // A log is cut at its end, so all later entries go, too.
    for (const [zxid, cell] of logs[0] ?? [])
      if (zxid > marked.zxid) logs[0]?.set(zxid, { ...cell, standing: 'removed' });
    logs[0]?.set(marked.zxid, { ...logs[0].get(marked.zxid), text: marked.label, standing: 'removed' });
  }
  const zxids = [
    ...new Set([...logs.flatMap((log) => [...log.keys()]), ...(marked === null ? [] : [marked.zxid])]),
  ].toSorted((a, b) => a - b);
  const differs = (zxid: Zxid): boolean => new Set(logs.map((log) => log.get(zxid)?.standing)).size > 1;
  // A property may name an entry that all have, such as the first after a gap.
  const wrong =
    marked === null
      ? undefined
      : [marked.zxid, ...zxids].find((zxid) => differs(zxid) || logs.every((log) => !log.has(zxid)));
  const middle = marked === null ? zxids.length : zxids.indexOf(wrong ?? marked.zxid);
  const first = Math.max(0, Math.min(zxids.length - ROWS_MAX, middle - Math.floor(ROWS_MAX / 2)));
  const rows = zxids.slice(first, first + ROWS_MAX).map((zxid) => ({
    name: zxidAsPair(zxid),
    isMarked: zxid === wrong,
    cells: logs.map((log) => log.get(zxid) ?? MISSING),
  }));
  return { kind, servers, rows };
}

function contentOf(record: LogRecord): Omit<EvidenceCell, 'standing'> {
  const [text, purpose] = [logEntryOf(record).label, purposeOf(record)];
  if (text !== '' || !purpose.endsWith('Session')) return { text };
  return { text, session: purpose === 'createSession' ? 'opened' : 'closed' };
}

/** The last row is marked: what an invariant reads last has decided. */
export const evidenceOfValues = ({ world }: ZabRun, { ids, readings }: ServerValues): Evidence => ({
  kind: 'values',
  servers: headsOf(
    ids,
    ids.map((id) => asServer(world.stateOf(id))),
  ),
  rows: readings.map(({ name, values }, row) => ({
    name,
    isMarked: row === readings.length - 1 && name.endsWith(')'),
    cells: ids.map((_, at) => ({ text: values[at] ?? '', standing: 'read' })),
  })),
});

const headsOf = (
  ids: readonly ProcessId[],
  running: readonly (Readonly<Server> | null)[],
): Evidence['servers'] =>
  ids.map((id, at) => ({ id, role: roleOf(running[at] ?? null), epoch: running[at]?.currentEpoch ?? null }));

function roleOf(server: Readonly<Server> | null): Evidence['servers'][number]['role'] {
  if (server === null) return 'down';
  return server.role.kind === 'leading' && modeOf(server) !== 'leader' ? 'elected' : server.role.kind;
}

/** What differs comes first; so does an ephemeral znode whose session has ended. */
function treeRows(servers: readonly (Readonly<Server> | null)[]): Evidence['rows'] {
  const trees = servers.map((server) => (server === null ? null : znodesOf(server.database.tree)));
  const paths = [...new Set(trees.flatMap((tree) => tree?.nodes.keys() ?? []))]
    .filter((path) => !path.startsWith('/zookeeper'))
    .toSorted();
  const rows = paths.map((path) => {
    const nodes = trees.map((tree) => tree?.nodes.get(path) ?? null);
    const fields = nodes
      .filter((_, at) => trees[at] !== null)
      .map((node) => (node === null ? null : fieldsOf(node)));
    const differing = Object.keys(fields.find((one) => one !== null) ?? {}).filter((key) =>
      fields.some((one) => one !== null && fields.some((other) => other !== null && one[key] !== other[key])),
    );
    const isOrphan = nodes.some(
      (node, at) =>
        node?.lifetime.type === 'ephemeral' && trees[at]?.sessions.get(node.lifetime.session) === undefined,
    );
    const textOfNode = (node: Znode): string =>
      [
        `"${shortened(textOf(node.data ?? ''), 20)}"`,
        ...differing
          .filter((key) => key !== 'data')
          .slice(0, 1)
          .map((key) => `${key} ${fieldsOf(node)[key]}`),
      ].join(', ');
    return {
      name: shortened(path, 40),
      isMarked: isOrphan || differing.length > 0 || fields.includes(null),
      cells: nodes.map(
        (node): EvidenceCell => (node === null ? MISSING : { text: textOfNode(node), standing: 'applied' }),
      ),
    };
  });
  const counts = trees.map((tree) => tree?.sessions.size ?? null);
  const sessions = {
    name: 'sessions',
    isMarked: new Set(counts.filter((count) => count !== null)).size > 1,
    cells: counts.map(
      (count): EvidenceCell => (count === null ? MISSING : { text: String(count), standing: 'applied' }),
    ),
  };
  return [...rows, ...(sessions.isMarked ? [sessions] : [])]
    .toSorted((a, b) => Number(b.isMarked) - Number(a.isMarked))
    .slice(0, ROWS_MAX);
}

function fieldsOf(node: Znode): Readonly<Record<string, string>> {
  const fields = Object.entries(statOf(node)).map(
    ([key, value]) => [key, key.endsWith('zxid') ? zxidAsPair(Number(value)) : String(value)] as const,
  );
  return {
    ...Object.fromEntries(fields),
    data: node.data ?? '',
    acl: node.acl.map(({ scheme, id, perms }) => `${scheme}:${id}:${perms}`).join(),
  };
}
