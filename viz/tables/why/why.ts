/** What the trace says about a row: its sentence, its causes, the rule that decided, and what comes next. */
import type { SyncRule, Zxid } from '../../../model/index.ts';
import type { Line } from '../../../scenarios/run/narration/line.ts';
import type { ProcessId } from '../../../sim/index.ts';
import { causeAt, type Columns, isOutsideAt, kindAt } from '../../trace/columns.ts';
import type { Replay } from '../../trace/replay.ts';
import { known } from '../../trace/rows.ts';
import { narratedCauses } from './causes.ts';
import { countWhile } from '../../../sim/data/countWhile.ts';

type Rung = 'round' | 'peerEpoch' | 'zxid' | 'sid' | 'weight0' | 'none';

export interface Why {
  /** The last line until the row; null: none yet. */
  readonly line: Line | null;
  /** The line is that of the shown row. */
  readonly isHere: boolean;
  /** Rows that led to it, the nearest first. */
  readonly causes: readonly number[];
  /** Where it came from, if no row led to it. */
  readonly origin: 'beginning' | 'story' | 'expectation' | 'request';
  /** Of a comparison of votes, or a change of mind: what decided. */
  readonly rung: Rung | null;
  readonly sync: SyncBounds | null;
  /** The next key line; null: none. */
  readonly next: Line | null;
  /** The next key line of the same server, if that is another one. */
  readonly nextOfServer: { readonly server: ProcessId; readonly line: Line } | null;
}

/** What a leader compared before it brought a learner up to date. */
export interface SyncBounds {
  readonly learner: ProcessId;
  readonly rule: SyncRule;
  readonly peerZxid: Zxid;
  readonly minCommittedLog: Zxid;
  readonly maxCommittedLog: Zxid;
  readonly lastProcessedZxid: Zxid;
}

/** @param i - A row whose window is here. */
export function whyAt(replay: Replay, i: number): Why {
  const { store, columns } = replay;
  const line = store.linesAt(i).detail;
  const text = line?.row ?? i;
  const next = nextKey(replay, i, null);
  const causes = line === null ? [] : narratedCauses(columns, text);
  return {
    line,
    isHere: line?.row === i,
    causes,
    origin: line === null || causes.length > 0 ? 'beginning' : originOf(columns, text),
    rung: rungOf(replay, text),
    sync: syncOf(replay, text),
    next,
    nextOfServer: line === null ? null : nextOf(replay, line.node, i, next),
  };
}

function originOf(columns: Columns, i: number): Why['origin'] {
  if (isOutsideAt(columns, i)) return kindAt(columns, i) === 'expect' ? 'expectation' : 'story';
  // No row on the way of a read has a sentence.
  for (let at = i; at >= 0; at = causeAt(columns, at))
    if (kindAt(columns, at) === 'command') return 'request';
  return 'beginning';
}

function rungOf({ store }: Replay, i: number): Rung | null {
  const row = store.row(i);
  if (row === undefined) return null;
  const { kind, data } = known(row);
  return kind === 'voteCompared' || kind === 'voteChanged' ? data.decidedBy : null;
}

function syncOf({ store }: Replay, i: number): SyncBounds | null {
  const row = store.row(i);
  if (row === undefined) return null;
  const { kind, data } = known(row);
  return kind === 'syncDecided' ? data : null;
}

/** @returns The first key line after row `i`; of one server, if one is given. */
function nextKey({ keys }: Replay, i: number, server: ProcessId | null): Line | null {
  let at = countWhile(keys, ({ row }) => row <= i);
  while (server !== null && at < keys.length && keys[at]?.node !== server) at++;
  return keys[at] ?? null;
}

function nextOf(replay: Replay, server: ProcessId, i: number, next: Line | null): Why['nextOfServer'] {
  if (!replay.summary.cast.servers.some(({ id }) => id === server)) return null;
  const line = nextKey(replay, i, server);
  return line === null || line === next ? null : { server, line };
}
