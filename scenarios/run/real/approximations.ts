/** The known differences between the model and ZooKeeper that can decide a harm (docs/reference/limits.md), as a run shows them. */
import { isSameLine } from '../../../model/releaseOrder.ts';
import type { StoredRecord } from '../../../model/server/database/database.ts';
import type { Fault, TraceRow } from '../../../sim/index.ts';
import type { RunDescription } from '../../story/resolve/resolved.ts';
import { bindWarnings } from '../bindLimits.ts';
import type { ZabRun } from '../runWith.ts';
import { changesAddress } from './obstacles.ts';

interface Played {
  readonly story: RunDescription;
  /** At its end. */
  readonly run: ZabRun;
  readonly rows: readonly TraceRow[];
}

type Test = (row: TraceRow) => boolean;

const is =
  (kind: string, fields: Readonly<Record<string, unknown>> = {}): Test =>
  (row) =>
    row.kind === kind &&
    Object.entries(fields).every(([key, value]) => (row.data as Record<string, unknown>)[key] === value);

const endsLife: Test = ({ kind }) => kind === 'kill' || kind === 'exit' || kind === 'powerOff';

/** Whether something happens to a server, or to any, between a beginning and an end at that server. */
function happensDuring(
  rows: readonly TraceRow[],
  [begins, ends]: readonly [Test, Test],
  happens: Test,
  to: 'it' | 'any',
) {
  const within = new Set<number>();
  return rows.some((row) => {
    if (happens(row) && (to === 'it' ? within.has(row.node) : within.size > 0)) return true;
    if (begins(row)) within.add(row.node);
    else if (ends(row)) within.delete(row.node);
    return false;
  });
}

const never: Test = () => false;
const isRelease = (rows: readonly TraceRow[], line: string): boolean =>
  rows.some(
    (row) => row.kind === 'diskLoaded' && isSameLine((row.data as { release: string }).release, line),
  );

const passedThrough = {
  // Unless it answers a vote or a leader is elected, more rounds only prolong an outage that does not end anyway.
  unreadableLog: ({ rows }) =>
    happensDuring(rows, [is('logUnreadable'), endsLife], is('send', { type: 'notification' }), 'it') ||
    happensDuring(rows, [is('logUnreadable'), endsLife], is('stateChanged', { to: 'LEADING' }), 'any'),
  hungLogWriter: ({ rows }) =>
    happensDuring(
      rows.map((row) => (row.kind === 'fault' ? { ...row, node: targetOf(row.data as Fault) } : row)),
      [
        is('fault', { kind: 'hang', thread: 'sync', isOver: undefined }),
        (row) => endsLife(row) || is('fault', { kind: 'hang' })(row),
      ],
      is('stateChanged', { to: 'LOOKING' }),
      'it',
    ),
  // For example log.100000003 after log.100000005.
  logFileOrder: ({ story, run }) =>
    story.ensemble.servers.some(({ id }) => {
      const records = run.world.diskOf(id).contents.log.toJSON() as readonly StoredRecord[];
      const names = records.flatMap(({ opensFile, record }) => (opensFile ? record.zxid : []));
      return names.some((name, at) => name <= (names[at - 1] ?? -1));
    }),
  damagedLeaderLog: ({ rows }) =>
    isRelease(rows, '3.5.0') &&
    happensDuring(
      rows,
      [is('diskFault', { kind: 'flip' }), never],
      is('syncDecided', { mode: 'SNAP' }),
      'it',
    ),
  skippedLog: ({ story, rows }) =>
    story.ensemble.snapshotTrustEmpty === true &&
    happensDuring(
      rows,
      [is('diskLoaded', { release: '3.5.6', snapshot: null }), never],
      is('diskLoaded'),
      'it',
    ),
  newAddress: ({ story, rows }) => changesAddress(story.ensemble, rows),
  binding: ({ story, run }) => bindWarnings(story, run).length > 0,
} satisfies Record<string, (played: Played) => boolean>;

const targetOf = (fault: Fault): number => Number('process' in fault ? fault.process : 0);

/** `fixes`: the story sets bugs aside that the release has, and fails only then. */
export type Approximation = keyof typeof passedThrough | 'fixes';

export const approximationsIn = (played: Played): readonly Approximation[] =>
  (Object.keys(passedThrough) as (keyof typeof passedThrough)[]).filter((name) =>
    passedThrough[name](played),
  );
