/** The sessions of a story's clients: which timeout each asked for and was granted, and which expired although their clients lived. */
import type { ClientCommand, ZabObservation, ZabProcess } from '../../../model/index.ts';
import {
  EXPIRING,
  type Expiries,
  expiriesAfter,
  noExpiries,
} from '../../../model/client/outcomes/expiries.ts';
import { type ProcessId, type Property, property, type SeenObservation } from '../../../sim/index.ts';
import type { ZabRun } from '../../../scenarios/run/runWith.ts';

export interface SessionFate {
  readonly session: string;
  readonly client: ProcessId;
  readonly askedMs: number;
  readonly grantedMs: number;
  /** Null if it has not expired, or if that was meant: its client was killed, or a step ended it. */
  readonly expiredUs: number | null;
}

/** Fields are assigned; what they hold is replaced. */
interface Watch {
  /** The timeout that each client has asked for, until its session ends. */
  asked: ReadonlyMap<ProcessId, number>;
  sessions: readonly SessionFate[];
  /** Those of killed clients. */
  abandoned: readonly string[];
  expiries: Expiries;
}

const NAME = 'session fates';

const begin = (): Watch => ({ asked: new Map(), sessions: [], abandoned: [], expiries: noExpiries });

export const sessionsProperty: Property<ZabProcess> = property<Watch, ZabProcess>({
  name: NAME,
  mood: 'sometimes',
  watches: [...EXPIRING, 'command', 'sessionChanged', 'kill'],
  init: begin,
  copy: (watch) => ({ ...watch }),
  observe(watch, seen) {
    noteClient(watch, seen);
    watch.expiries = expiriesAfter(watch.expiries, seen);
    for (const { session, isForced } of watch.expiries.ended) {
      if (isForced || watch.abandoned.includes(session)) continue;
      watch.sessions = watch.sessions.map((one) =>
        one.session === session ? { ...one, expiredUs: seen.atUs } : one,
      );
    }
    return null;
  },
});

function noteClient(watch: Watch, { kind, process: client, data }: SeenObservation): void {
  if (kind === 'kill') {
    const own = watch.sessions.filter((one) => one.client === client);
    watch.abandoned = [...watch.abandoned, ...own.map(({ session }) => session)];
  } else if (kind === 'command') {
    const { command } = data as { readonly command: ClientCommand };
    if ('timeoutMs' in command && !watch.asked.has(client))
      watch.asked = new Map([...watch.asked, [client, command.timeoutMs]]);
  } else if (kind === 'sessionChanged') {
    const { state, session, timeoutMs } = data as Extract<ZabObservation, { readonly kind: typeof kind }>;
    if (state === 'closed' || state === 'expired')
      watch.asked = new Map([...watch.asked].filter(([id]) => id !== client));
    if (state !== 'connected' || session === null || watch.sessions.some((one) => one.session === session))
      return;
    const askedMs = watch.asked.get(client) ?? timeoutMs;
    watch.sessions = [...watch.sessions, { session, client, askedMs, grantedMs: timeoutMs, expiredUs: null }];
  }
}

/** @returns The sessions of a run begun with `sessionsProperty`. */
export const sessionsOf = (run: ZabRun): readonly SessionFate[] =>
  ((run.ghostOf(NAME) as Readonly<Watch> | undefined) ?? begin()).sessions;
