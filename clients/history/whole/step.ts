/** What the search puts in order, and the znodes that it acts on. */
import type { Operation } from '../operation.ts';
import type { Link } from './chain.ts';
import type { Request } from './requests.ts';

export interface Part {
  readonly operation: Operation;
  readonly znode: Znode;
  /** Of the operation among those that the tree knows. In a failed multi, the next one is this part with the error. */
  readonly index: number;
  /** The children that a list shows. */
  readonly listed: ReadonlySet<Znode> | null;
  /** The step that removes the znode which this part creates. */
  readonly end: Step | null;
}

export interface Step {
  readonly id: number;
  /** `lost` and `end` are optional: no reply shows that they happened. */
  readonly kind: 'read' | 'write' | 'lost' | 'end';
  /** Null for an end. */
  readonly request: Request | null;
  /** Null for the end of a container, or of a znode with a time to live. */
  readonly session: Session | null;
  readonly parts: readonly Part[];
  /** For an end: the znodes that it may remove. */
  readonly owned: Znode[];
  /** It comes after everything that was answered before this time. */
  horizon: number;
  readonly to: number;
  /** 0: not known. */
  readonly zxid: number;
  /** How many answered steps of its session come before it. */
  readonly rank: number;
  /** Its places in the lists of steps that are not in order yet. */
  readonly links: Link<unknown>[];
  isOpen: boolean;
}

export interface Session {
  readonly name: string;
  readonly answered: Step[];
  readonly lost: Step[];
  /** How many of the answered steps are in order. */
  taken: number;
  end: Step | null;
}

export interface Znode {
  readonly id: number;
  readonly key: string;
  readonly parent: Znode | null;
  /** Those that exist, or may have existed from the start. */
  readonly children: Set<Znode>;
  state: number;
  /** The step that makes it vanish; null: it stays until it is deleted. */
  end: Step | null;
  /** The last write to it; null: there was none. */
  writer: Part | null;
}
