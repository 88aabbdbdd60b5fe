/** The steps of a story, as people write them: one moment and one verb each. */
import type { NamedRelease } from '../../../model/index.ts';
import type { DiskOperationKind } from '../../../sim/index.ts';
import type { AuthoredExpectation } from './authoredExpectation.ts';
import type { AuthoredService } from './authoredService.ts';
import type { AuthoredLatency, AuthoredTarget, Time } from './values.ts';

export type { AuthoredTarget } from './values.ts';

/** One or several. */
export type AuthoredTargets = AuthoredTarget | readonly AuthoredTarget[] | 'all';

type Pair = readonly [AuthoredTarget, AuthoredTarget];

/** When a step happens: exactly one of these forms. */
type AuthoredMoment =
  /** With `behind`: after this many events of the same instant, other steps among them; without it, before all that is not a step. */
  | { readonly at: Time; readonly behind?: number }
  /** This long after the step before. */
  | { readonly then: Time }
  /** `times` times, the first at `from` (by default one interval after the start). */
  | { readonly every: Time; readonly from?: Time; readonly times: number }
  /** `wait` after the `nth` event of this kind; further fields narrow down which events count. */
  | { readonly when: AuthoredWhen; readonly wait?: Time }
  /** The same as one line: `2nd appended by 3`, `stateChanged by 3 with to LEADING, leader 3`. */
  | { readonly after: string; readonly wait?: Time };

export interface AuthoredWhen {
  readonly event: string;
  /** The server that saw it; of what clients see, the client. */
  readonly by?: number;
  /** By default 1. */
  readonly nth?: number;
  /**
   * Any other key is a field of the event that must have this value. Undefined only for those who compile without
   * `exactOptionalPropertyTypes`, where the optional keys above include it; the checker refuses it.
   */
  readonly [field: string]: string | number | boolean | null | undefined;
}

/** How a process is started; what is left out stays as it was before. */
interface CommandLine {
  readonly release?: NamedRelease;
  readonly startup?: Time;
  readonly listening?: Time;
  /** The text of its new `zoo.cfg`, or the id of the server whose first text it gets. */
  readonly zooCfg?: string | number;
  /** The servers that its new `zoo.cfg` lists; the rest of it stays. */
  readonly members?: readonly number[];
  /** What its file `myid` says. With another number than its own, the server exits. */
  readonly myid?: number;
}

/** One port of a server. Its packets are dropped, unless the firewall is to `refuse` them. */
interface OnePort {
  readonly port: 'election' | 'quorum';
  readonly refuse?: boolean;
}

/** Its number, name or session; `all`; or `any`: the client whose request fires the trigger. */
type AuthoredClient = number | string;

type Ids = number | readonly number[] | 'all';

/** Which server a client uses, and which client it is: 1 by default. */
interface Asked {
  /** `any`, the default: the client finds a server by itself, and another when that fails. */
  readonly through?: AuthoredTarget | 'any';
  readonly client?: number;
}

/** `own`: a session for this step alone, opened before and closed after it. `kept`: the client's open one, or one that stays open. */
interface InSession {
  readonly session?: 'own' | 'kept';
}

export interface AuthoredWrite extends Asked, InSession {
  readonly path: string;
  readonly value: string | number;
  /** How often; above 1 the paths are `path0`, `path1` … . */
  readonly count?: number;
  /** How many may wait for their answers at once; by default 1. */
  readonly window?: number;
}

/** Something on a disk: a record of the log, counted from its end (0 is the last), an epoch file, or a snapshot. */
export type AuthoredDiskPlace =
  | { readonly record: number }
  | { readonly cell: 'currentEpoch' | 'acceptedEpoch' | 'updatingEpoch' }
  | { readonly file: string };

/** A message on its way: its type, and fields that it must have. */
export interface AuthoredMessage {
  readonly type: string;
  readonly [field: string]: string | number | boolean | null | undefined;
}

/** What clients ask for. */
export type AuthoredRequest =
  | { readonly write: AuthoredWrite }
  | { readonly read: Asked & InSession & { readonly path: string } }
  | { readonly sync: Asked & InSession }
  | { readonly open: Asked }
  | { readonly close: Asked };

/** What happens to processes, and to what lies between them. `for`: how long, until it is undone. */
export type AuthoredFault =
  | ({ readonly start: number | readonly number[] | 'all'; readonly apart?: Time } & CommandLine)
  | { readonly kill: AuthoredTargets; readonly for?: Time }
  | {
      readonly powerOff: AuthoredTargets;
      readonly unsynced?: 'lost' | 'prefix' | 'torn';
      readonly for?: Time;
    }
  | ({ readonly restart: AuthoredTargets } & CommandLine)
  | { readonly pause: AuthoredTargets; readonly for?: Time }
  | { readonly resume: AuthoredTargets }
  | { readonly clock: AuthoredTargets; readonly rate?: number; readonly jump?: Time }
  /** From here on nothing troubles these servers, and no other server reaches them. */
  | { readonly settle: readonly AuthoredTarget[] | 'all' }
  | ({ readonly cut: Pair; readonly ways?: 'both' | 'one'; readonly for?: Time } & Partial<OnePort>)
  /** No other server can use this port of these servers. */
  | ({ readonly blockPort: Ids; readonly for?: Time } & OnePort)
  /** The names of these servers do not resolve. Servers that have their addresses keep them. */
  | { readonly loseName: Ids; readonly for?: Time }
  | { readonly restoreName: Ids }
  | { readonly partition: readonly (readonly AuthoredTarget[])[]; readonly for?: Time }
  /** Two sides, and one server that sees both. */
  | { readonly bridge: AuthoredTarget; readonly among?: AuthoredTargets; readonly for?: Time }
  /** Each sees its two neighbours only. */
  | { readonly ring: readonly AuthoredTarget[] | 'all'; readonly for?: Time }
  /** Each sees a different majority. */
  | { readonly majoritiesRing: readonly AuthoredTarget[] | 'all'; readonly for?: Time }
  /** The link goes down, up, down, up … */
  | { readonly flap: Pair; readonly down: Time; readonly up: Time; readonly for?: Time }
  | { readonly heal: 'all' | Pair }
  | {
      readonly delay: Pair;
      /** `normal` brings the network's own back. */
      readonly latency: AuthoredLatency;
      readonly ways?: 'both' | 'one';
      readonly for?: Time;
    }
  /** `delay` on all links between these servers and the others. */
  | {
      readonly slow: number | readonly number[] | 'all';
      readonly latency: AuthoredLatency;
      readonly for?: Time;
    }
  /** These servers apply each commit this late, unless they lead or one of their clients waits for it. `0s` ends that. */
  | { readonly lag: AuthoredTargets; readonly upTo: Time; readonly for?: Time }
  /** Ends a session at once: its id, its client, or `all`. */
  | { readonly expire: AuthoredClient }
  /** Closes the connection of a client. Its session stays. */
  | { readonly disconnect: AuthoredClient }
  /** The client reaches no server, or only those `with` it, which are cut off from the others. */
  | {
      readonly isolate: AuthoredClient;
      readonly with?: number | readonly number[];
      /** Its connections are closed. By default nothing arrives. */
      readonly refuse?: boolean;
      /** Its session has expired when it returns. */
      readonly expires?: boolean;
      readonly for?: Time;
    }
  /** The client uses this server. A real client does so whichever port it dials, and takes several in turn. */
  | { readonly moveClient: AuthoredClient; readonly to: AuthoredTarget | readonly number[] }
  /** These three close the connection at the client's next write, or at the request that `on` names. */
  | { readonly loseRequest: AuthoredClient }
  | { readonly loseReply: AuthoredClient }
  /** The write is committed after the client has moved to another server and looked for it. */
  | { readonly commitLate: AuthoredClient }
  /** Holds one message, and what is sent after it, under a name; `letGo` lets it flow. */
  | {
      readonly hold: Pair;
      readonly message?: AuthoredMessage;
      readonly nth?: number;
      /** By default `held`. */
      readonly as?: string;
      readonly for?: Time;
    }
  | { readonly letGo: string }
  | { readonly reset: Pair }
  /** A firewall forgets the connections that there are: their packets vanish, and neither end hears of it. */
  | { readonly forget: Pair }
  /** `percent` of the packets are lost and sent again, so they arrive late; 0 ends it. */
  | {
      readonly dropPackets: Pair;
      readonly percent: number;
      readonly ways?: 'both' | 'one';
      readonly for?: Time;
    }
  /** The host gets another address, and its name leads there. */
  | { readonly newAddress: AuthoredTargets }
  | {
      readonly slowDisk: AuthoredTargets;
      /** `normal` brings the disk's own back. */
      readonly latency: AuthoredLatency;
      readonly operations?: readonly DiskOperationKind[];
      readonly for?: Time;
    }
  /** The next `failures` operations of each kind fail, or all until `repairDisk`. */
  | {
      readonly failDisk: AuthoredTargets;
      readonly operations?: readonly DiskOperationKind[];
      readonly failures?: number;
      readonly for?: Time;
    }
  | { readonly repairDisk: AuthoredTargets }
  | { readonly fillDisk: AuthoredTargets; readonly for?: Time }
  | { readonly freeDisk: AuthoredTargets }
  /** Something on the disk becomes unreadable. The next start finds that out. */
  | { readonly flipByte: AuthoredTargets; readonly of: AuthoredDiskPlace }
  /** An empty disk in its place; only of a server that is down. */
  | { readonly loseDisk: AuthoredTargets };

type KeysOf<Union> = Union extends unknown ? keyof Union : never;

/** The faults that have one of these verbs. */
export type FaultStep<Verb extends KeysOf<AuthoredFault>> = Verb extends unknown
  ? Extract<AuthoredFault, Readonly<Record<Verb, unknown>>>
  : never;

/** What a step does: exactly one verb. */
export type AuthoredAction =
  | AuthoredFault
  | AuthoredRequest
  | AuthoredService
  | { readonly expect: AuthoredExpectation };

export type AuthoredStep = AuthoredMoment &
  AuthoredAction & {
    /** From its moment on, the step waits for a request: `2nd create under /locks by 1`. */
    readonly on?: string;
    /** A run can pass although this step never happens, finds nothing to act on, or is refused. */
    readonly optional?: boolean;
  };
