/**
 * What a run reports when it is over, and what expectations examine: which leader was established when, how learners were synchronised,
 * which writes were answered. It watches as a property does, so it forks with the run; it claims nothing.
 */
import { countWhile } from '../../sim/data/countWhile.ts';
import type {
  BootRefusal,
  ClientCommand,
  SyncMode,
  SyncRule,
  WriteCommand,
  ZabObservation,
  ZabProcess,
} from '../../model/index.ts';
import { type ProcessId, type Property, property, type SeenObservation, SharedMap } from '../../sim/index.ts';
import type { AuthoredSessionState } from '../story/authored/authoredService.ts';
import { EXPIRING, type Expiries, expiriesAfter, noExpiries } from '../../model/client/outcomes/expiries.ts';
import { isSuccess, REPLYING, writtenPaths } from '../../model/client/outcomes/replies.ts';
import { type RequestEvent, type Requests, requests } from '../../model/client/outcomes/requests.ts';

/** A leader that a quorum has accepted. */
export interface ElectionEntry {
  readonly epoch: number;
  readonly leader: ProcessId;
  readonly atUs: number;
  /** Since it began to look for a leader. */
  readonly tookMs: number;
}

/** How a leader decided to synchronise a learner. */
export interface SyncEntry {
  readonly learner: ProcessId;
  readonly leader: ProcessId;
  readonly mode: SyncMode;
  readonly rule: SyncRule;
}

/** A server that ended itself. */
interface ExitEntry {
  readonly server: ProcessId;
  readonly atUs: number;
  /** Why it did not start; null where it had. */
  readonly refusal: BootRefusal | null;
}

/** Writes to one path. */
interface WriteCount {
  readonly asked: number;
  readonly answered: number;
  /** Of those that were answered, how many with an error. */
  readonly refused: number;
}

interface SessionEntry {
  readonly client: ProcessId;
  readonly session: string | null;
  readonly state: AuthoredSessionState;
}

/** Fields are assigned; what they hold is replaced. */
export interface Chronicle {
  elections: readonly ElectionEntry[];
  syncs: readonly SyncEntry[];
  exits: readonly ExitEntry[];
  /** By path. */
  writes: SharedMap<WriteCount>;
  /** Of each client that has had a session, the last one. In the order of the clients. */
  sessions: readonly SessionEntry[];
  expiries: Expiries;
}

const NAME = 'chronicle';

const begin = (): Chronicle => ({
  elections: [],
  syncs: [],
  exits: [],
  writes: SharedMap.empty<WriteCount>(),
  sessions: [],
  expiries: noExpiries,
});

export const chronicleProperty: Property<ZabProcess> = property<Chronicle, ZabProcess, Requests>({
  name: NAME,
  mood: 'sometimes',
  watches: ['syncDecided', 'startRefused', 'exit', 'command', 'sessionChanged', ...REPLYING, ...EXPIRING],
  init: begin,
  copy: ({ elections, syncs, exits, writes, sessions, expiries }) => ({
    elections,
    syncs,
    exits,
    writes,
    sessions,
    expiries,
  }),
  knows: requests,
  observe(chronicle, seen, _states, { latest, row, clients }) {
    note(chronicle, seen);
    if (row === seen.row) for (const event of latest) noteRequest(chronicle, event);
    chronicle.expiries = expiriesAfter(chronicle.expiries, seen);
    for (const { session } of chronicle.expiries.ended) {
      const before = sessionOf(chronicle, clients.get(session) ?? 0);
      if (before?.session === session) putSession(chronicle, { ...before, state: 'expired' });
    }
    return null;
  },
});

/** @returns What the run has recorded so far. */
export const chronicleOf = (run: { ghostOf(name: string): unknown }): Readonly<Chronicle> =>
  (run.ghostOf(NAME) as Readonly<Chronicle> | undefined) ?? begin();

/** A live ensemble keeps none. */
export const hasChronicle = (run: { ghostOf(name: string): unknown }): boolean =>
  run.ghostOf(NAME) !== undefined;

/** The names of the other records that watch a run as properties do. */
export const [CONDITIONS, EFFECTS, LATE_SERVERS] = [
  'conditions of servers',
  'effects of steps',
  'late servers',
];

/** @returns Whether a verdict is about the protocol, and not about a record. */
export const isVerdict = ({ name }: { readonly name: string }): boolean =>
  name !== NAME && name !== CONDITIONS && name !== EFFECTS && name !== LATE_SERVERS;

function note(chronicle: Chronicle, { kind, process, atUs, data }: SeenObservation): void {
  if (kind === 'command') return noteCommand(chronicle, (data as Asked).command);
  if (kind === 'exit') return noteExit(chronicle, { server: process, atUs, refusal: null });
  if (kind === 'leaderEstablished') {
    const { epoch, tookMs } = data as Of<typeof kind>;
    chronicle.elections = [...chronicle.elections, { epoch, leader: process, atUs, tookMs }];
  } else if (kind === 'syncDecided') {
    const { learner, mode, rule } = data as Of<typeof kind>;
    chronicle.syncs = [...chronicle.syncs, { learner, leader: process, mode, rule }];
  } else if (kind === 'startRefused')
    noteExit(chronicle, { server: process, atUs, refusal: (data as Of<typeof kind>).reason });
}

type Of<Kind> = Extract<ZabObservation, { readonly kind: Kind }>;

function noteRequest(chronicle: Chronicle, event: RequestEvent): void {
  if (event.kind === 'asked' || event.kind === 'answered')
    for (const path of writtenPaths(event.pending.request)) count(chronicle, path, event.kind);
  if (event.kind === 'answered' && !isSuccess(event.answered.reply))
    for (const path of writtenPaths(event.pending.request)) count(chronicle, path, 'refused');
  if (event.kind !== 'session') return;
  const { client, session } = event.caller;
  const before = sessionOf(chronicle, client);
  // Its client may not know yet.
  if (before?.session === session && before.state === 'expired') return;
  putSession(chronicle, { client, session, state: event.state });
}

const placeOf = ({ sessions }: Readonly<Chronicle>, client: ProcessId): number =>
  countWhile(sessions, (entry) => entry.client < client);

export function sessionOf(chronicle: Readonly<Chronicle>, client: ProcessId): SessionEntry | undefined {
  const entry = chronicle.sessions[placeOf(chronicle, client)];
  return entry?.client === client ? entry : undefined;
}

function putSession(chronicle: Chronicle, entry: SessionEntry): void {
  const replaced = Number(sessionOf(chronicle, entry.client) !== undefined);
  chronicle.sessions = chronicle.sessions.toSpliced(placeOf(chronicle, entry.client), replaced, entry);
}

/** Who refuses to start says so, and exits in the same instant. */
function noteExit(chronicle: Chronicle, exit: ExitEntry): void {
  const last = chronicle.exits.at(-1);
  if (last?.server === exit.server && last.atUs === exit.atUs) return;
  chronicle.exits = [...chronicle.exits, exit];
}

/** What the kernel shows of a command as it arrives. */
interface Asked {
  readonly command: ClientCommand;
}

/** A `write` counts from its command on, and not from its row `clientAsks`: the client may never find a server. */
function noteCommand(chronicle: Chronicle, command: ClientCommand): void {
  if (command.do !== 'write') return;
  for (let index = 0; index < command.count; index++) count(chronicle, writtenPath(command, index), 'asked');
}

const NO_WRITES: WriteCount = { asked: 0, answered: 0, refused: 0 };

/** Most paths are written once, and share these. Index: `answered`. */
const FIRST_WRITES: readonly WriteCount[] = [0, 1].map((answered) => ({ asked: 1, answered, refused: 0 }));

function count(chronicle: Chronicle, path: string, what: keyof WriteCount): void {
  const { asked, answered, refused } = chronicle.writes.get(path) ?? NO_WRITES;
  const counted = { asked, answered, refused };
  counted[what]++;
  const isFirst = counted.asked === 1 && counted.refused === 0;
  chronicle.writes = chronicle.writes.replace(
    path,
    (isFirst ? FIRST_WRITES[counted.answered] : undefined) ?? counted,
  );
}

/** One write keeps its path; of several each has its number after it. */
const writtenPath = ({ path, count: writes }: WriteCommand, index: number): string =>
  writes === 1 ? path : `${path}${index}`;
