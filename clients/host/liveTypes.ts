/** What a live ensemble is given, and what it reports. */
import type { SessionMessage } from '../../model/index.ts';
import type { ServiceOptions, ZabProcess } from '../../model/index.ts';
import type { Property, SeenObservation } from '../../sim/index.ts';
import type { LiveFault } from '../../scenarios/story/inputs/inputFaults.ts';
import type { InputPlace, LiveInput } from '../../scenarios/story/inputs/liveInput.ts';
import type { Disturbance } from '../../scenarios/text/narration/clientFaults.ts';
import type { RefusalNews } from './refusalNews.ts';

/** What a client outside receives. */
export type Heard = { readonly connection: number } & (
  | { readonly kind: 'bytes'; readonly bytes: Uint8Array }
  | { readonly kind: 'closed' }
);

/** Keeps what comes from outside, before it takes effect. */
export type InputListener = (input: LiveInput, place: InputPlace) => void;

/** What a person who watches the ensemble wants to know. */
export type News =
  /** Null: no server leads now. */
  | { readonly kind: 'leader'; readonly server: number | null }
  /** Nothing was heard from its client for too long, and its end is committed. */
  | { readonly kind: 'expired'; readonly session: string; readonly silentMs: number }
  | ({ readonly kind: 'disturbed' } & Disturbance)
  | RefusalNews;

export interface LiveOptions {
  /** None by default. */
  readonly properties?: readonly Property<ZabProcess>[];
  /** Older ones are freed. Without it, an ensemble with properties keeps all: those of a user may read any. */
  readonly transactionsKept?: number;
  /** The digest for which `SUPERUSER_OF_FILE` stands. */
  readonly superDigest?: string | undefined;
  /** A recording does not keep these. */
  readonly service?: Partial<ServiceOptions>;
  /** As the listener of a recording, but the run needs no digest for it. A verb comes with its faults. */
  readonly onGiven?: (input: LiveInput, place: InputPlace, faults: readonly LiveFault[]) => void;
  readonly onSeen?: (seen: SeenObservation) => void;
}

export interface Received {
  readonly connection: number;
  readonly message: SessionMessage | 'closed';
}
