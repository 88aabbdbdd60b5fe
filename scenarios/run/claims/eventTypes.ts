/** The events that a claim can be about, each with the type of its data. */
import type { LogRecord, ZabObservation } from '../../../model/index.ts';
import type { ZabVocabulary } from '../../../model/server/vocabulary.ts';
import type { DiskFault, Fault, ProcessId, Unsynced } from '../../../sim/index.ts';
import type { EventTransaction } from '../transactions.ts';

type Nothing = Readonly<Record<never, never>>;
type Ends = { readonly from: ProcessId; readonly to: ProcessId };

/** What the simulator does to processes and links, with its data. */
interface OutsideEvents {
  readonly start: { readonly incarnation: number };
  readonly boot: { readonly incarnation: number };
  readonly kill: Nothing;
  readonly exit: { readonly code: number };
  readonly powerOff: { readonly unsynced: Unsynced; readonly lost: number; readonly torn: boolean };
  readonly pause: Nothing;
  readonly resume: Nothing;
  readonly hang: { readonly thread: string; readonly isOver: boolean };
  readonly clockChange: { readonly ratePpm: number; readonly jumpUs: number };
  readonly diskFault: DiskFault;
  readonly linkCut: Ends;
  readonly linkHeal: Ends;
  readonly retransmitted: Ends & { readonly port: string };
  readonly messageHeld: Ends & { readonly name: string };
  readonly messageReleased: Ends & { readonly name: string };
  readonly fault: Fault;
  /** What a story asks a client or a server to do. */
  readonly command: { readonly command: ZabVocabulary['command']; readonly peer: ProcessId };
}

type WithTransaction<Data> = {
  readonly [Name in keyof Data]: Data[Name] extends LogRecord ? EventTransaction : Data[Name];
};
type Observed = { readonly [One in ZabObservation as One['kind']]: WithTransaction<One> };
type Events = Observed & OutsideEvents;

/** Name of an event: `docs/reference/events.md` lists them with their data. */
export type EventKind = keyof Events;

/** An event that a claim is about. `kind` decides the type of `data`. */
export type WatchedEvent<Kind extends EventKind = EventKind> = {
  readonly [One in Kind]: {
    readonly kind: One;
    /** The server or client; 0: none, the event comes from outside. */
    readonly process: ProcessId;
    readonly atUs: number;
    /** Index of its row in the trace. */
    readonly row: number;
    readonly data: Events[One];
  };
}[Kind];
