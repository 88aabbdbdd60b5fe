/**
 * The catalogue of the faults that a story can inject. Lists of faults are derived from it. Tables of what each fault does are keyed by
 * its types, so the compiler asks for a new fault there.
 */
import type { FaultKind } from '../../../sim/index.ts';

export type FaultGroup = 'process' | 'link' | 'message' | 'disk' | 'client';

/** What follows the verb. */
export type FaultArgument =
  /** One or more servers, each affected separately. */
  | 'servers'
  /** The same, without words such as `leader`. */
  | 'ids'
  /** Servers that are affected together. */
  | 'members'
  | 'server'
  | 'pair'
  | 'pairOrAll'
  | 'sides'
  | 'session'
  /** A number, a name, a session, `all` or `any`. */
  | 'client'
  | 'name';

interface FaultEntry {
  readonly group: FaultGroup;
  readonly takes: FaultArgument;
  /** The fault of the kernel that it becomes. */
  readonly kind: FaultKind;
  /** The verbs that undo it. Only a fault that has some accepts `for`. */
  readonly endedBy?: readonly FaultVerb[];
}

/** Error messages list these first. */
const common = {
  start: { group: 'process', takes: 'ids', kind: 'start' },
  kill: { group: 'process', takes: 'servers', kind: 'kill', endedBy: ['start', 'restart'] },
  powerOff: { group: 'process', takes: 'servers', kind: 'powerOff', endedBy: ['start', 'restart'] },
  restart: { group: 'process', takes: 'servers', kind: 'restart' },
  pause: { group: 'process', takes: 'servers', kind: 'pause', endedBy: ['resume'] },
  resume: { group: 'process', takes: 'servers', kind: 'resume' },
  cut: { group: 'link', takes: 'pair', kind: 'cut', endedBy: ['heal'] },
  partition: { group: 'link', takes: 'sides', kind: 'partition', endedBy: ['heal'] },
  heal: { group: 'link', takes: 'pairOrAll', kind: 'heal' },
  delay: { group: 'link', takes: 'pair', kind: 'delay', endedBy: ['delay'] },
  reset: { group: 'link', takes: 'pair', kind: 'reset' },
  clock: { group: 'process', takes: 'servers', kind: 'clock' },
} as const;

const entries = {
  ...common,
  bridge: { group: 'link', takes: 'server', kind: 'bridge', endedBy: ['heal'] },
  ring: { group: 'link', takes: 'members', kind: 'ring', endedBy: ['heal'] },
  majoritiesRing: { group: 'link', takes: 'members', kind: 'majoritiesRing', endedBy: ['heal'] },
  flap: { group: 'link', takes: 'pair', kind: 'flap', endedBy: ['heal'] },
  hold: { group: 'message', takes: 'pair', kind: 'hold', endedBy: ['letGo'] },
  letGo: { group: 'message', takes: 'name', kind: 'release' },
  slowDisk: { group: 'disk', takes: 'servers', kind: 'disk', endedBy: ['repairDisk', 'slowDisk'] },
  failDisk: { group: 'disk', takes: 'servers', kind: 'disk', endedBy: ['repairDisk'] },
  repairDisk: { group: 'disk', takes: 'servers', kind: 'disk' },
  fillDisk: { group: 'disk', takes: 'servers', kind: 'disk', endedBy: ['freeDisk'] },
  freeDisk: { group: 'disk', takes: 'servers', kind: 'disk' },
  flipByte: { group: 'disk', takes: 'servers', kind: 'disk' },
  loseDisk: { group: 'disk', takes: 'servers', kind: 'disk' },
  settle: { group: 'process', takes: 'members', kind: 'settle' },
  forget: { group: 'link', takes: 'pair', kind: 'forget' },
  dropPackets: { group: 'link', takes: 'pair', kind: 'loss', endedBy: ['dropPackets'] },
  newAddress: { group: 'process', takes: 'servers', kind: 'move' },
  blockPort: { group: 'link', takes: 'ids', kind: 'cut', endedBy: ['heal'] },
  loseName: { group: 'link', takes: 'ids', kind: 'name', endedBy: ['restoreName'] },
  restoreName: { group: 'link', takes: 'ids', kind: 'name' },
  slow: { group: 'link', takes: 'ids', kind: 'delay', endedBy: ['slow'] },
  lag: { group: 'process', takes: 'servers', kind: 'command', endedBy: ['lag'] },
  expire: { group: 'client', takes: 'session', kind: 'command' },
  disconnect: { group: 'client', takes: 'client', kind: 'command' },
  isolate: { group: 'client', takes: 'client', kind: 'command', endedBy: ['heal'] },
  moveClient: { group: 'client', takes: 'client', kind: 'command' },
  loseRequest: { group: 'client', takes: 'client', kind: 'command' },
  loseReply: { group: 'client', takes: 'client', kind: 'command' },
  commitLate: { group: 'client', takes: 'client', kind: 'command' },
} as const;

type Entries = typeof entries;
export type FaultVerb = keyof Entries;

type FaultWith<Fields> = { [Verb in FaultVerb]: Entries[Verb] extends Fields ? Verb : never }[FaultVerb];
export type FaultIn<Group extends FaultGroup> = FaultWith<{ group: Group }>;
export type FaultTaking<Argument extends FaultArgument> = FaultWith<{ takes: Argument }>;
/** The faults of the kernel that `for` must be able to end. */
export type PassingKind = Entries[FaultWith<{ endedBy: unknown }>]['kind'];

export const faultCatalogue: Readonly<Record<FaultVerb, FaultEntry>> = entries;
export const faultVerbs = Object.keys(entries) as readonly FaultVerb[];
export const commonFaults = Object.keys(common) as readonly FaultVerb[];

export const isFaultVerb = (verb: string): verb is FaultVerb => Object.hasOwn(entries, verb);

export const faultsIn = (...groups: readonly FaultGroup[]): readonly FaultVerb[] =>
  faultVerbs.filter((verb) => groups.includes(faultCatalogue[verb].group));

/** @returns Whether the verb is a fault with one of these arguments. */
export const takes = (verb: string, ...argument: readonly FaultArgument[]): boolean =>
  isFaultVerb(verb) && argument.includes(faultCatalogue[verb].takes);

export const endsOf = (verb: string): readonly FaultVerb[] =>
  isFaultVerb(verb) ? (faultCatalogue[verb].endedBy ?? []) : [];
