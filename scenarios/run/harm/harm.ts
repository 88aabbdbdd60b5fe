/** The four harms that users of an ensemble notice. A violated property says which rule was broken; a harm says what that cost. */
import type { Stat, Txn, ZabProcess, Zxid } from '../../../model/index.ts';
import type { ProcessId, Property } from '../../../sim/index.ts';
import type { AnsweredWrite } from '../answeredWrites.ts';
import type { LocalText } from '../../text/language.ts';

/** The gravest first. */
export const harmNames = ['split-brain', 'lost-write', 'different-data', 'outage'] as const;
export type HarmName = (typeof harmNames)[number];

/** The built-in property that says of each harm that it must not happen. */
export const ruleAgainst: Readonly<Record<HarmName, string>> = {
  'split-brain': 'leadership uniqueness',
  'lost-write': 'nothing answered is lost',
  'different-data': 'equal trees',
  outage: 'a leader is established',
};

/** @returns What stands in place of a property's name where a run is played, shrunk or explained for a harm. */
export const propertyOfHarm = (harm: HarmName): string => `harm: ${harm}`;

export interface Leadership {
  readonly server: ProcessId;
  /** 0: the server runs standalone. */
  readonly epoch: number;
}

export interface SplitBrain {
  readonly name: 'split-brain';
  readonly leaders: readonly [Leadership, Leadership];
  /** What the first commits after the second was established without it. Null: they lead the same epoch, or take writes side by side. */
  readonly zxid: Zxid | null;
  /** Whether both were leading at that moment. */
  readonly isAtOnce: boolean;
  /** What the first has committed and the second lacks, if that is known. The write of a client, where there is one. */
  readonly lacked?: { readonly zxid: Zxid; readonly txn: Txn };
}

export interface LostWrite {
  readonly name: 'lost-write';
  readonly write: AnsweredWrite;
  /** The server that answered it. */
  readonly through: ProcessId;
  /** The newest leader, which lacks it. */
  readonly leader: Leadership;
  /** What that leader has instead. Null: it has no such znode. `isLater`: from a transaction with a higher zxid. */
  readonly found: { readonly data: string | null; readonly isLater?: true } | null;
  /** Another server that still leads, and has it. */
  readonly keptBy?: ProcessId;
  /** The story has put the write on the disks of a quorum. That counts as answered at time 0, by no server. */
  readonly isBeforeRun?: true;
}

/** What a client reads of a znode. */
export interface ZnodeView {
  readonly data: string | null;
  readonly children: readonly string[];
  readonly stat: Stat;
}

export interface DifferentData {
  readonly name: 'different-data';
  readonly path: string;
  readonly servers: readonly [ProcessId, ProcessId];
  /** Null: that server has no such znode. */
  readonly znodes: readonly [ZnodeView | null, ZnodeView | null];
  /** At this time both had applied everything up to `zxid`. */
  readonly sinceUs: number;
  readonly zxid: Zxid;
}

export interface LastingOutage {
  readonly name: 'outage';
  /** Of one that is noticed only after the end: for how long no leader comes, and which servers have exited. */
  readonly reason?: LocalText;
  /** They have a quorum, and reach each other. */
  readonly servers: readonly ProcessId[];
  /** Since then they have had no fault and no leader. */
  readonly sinceUs: number;
}

/** Plain data, with the rows of the trace that show it. */
export type HarmFacts = (SplitBrain | LostWrite | DifferentData | LastingOutage) & {
  readonly rows: readonly number[];
};

/** The first harm of its kind in a run. */
export type HarmSeen = HarmFacts & { readonly atUs: number; readonly event: number };

/** A property that is violated by a harm. Its ghost then has the facts. */
export type HarmMonitor = Property<ZabProcess>;

export interface HarmGhost {
  facts: HarmFacts | null;
}
