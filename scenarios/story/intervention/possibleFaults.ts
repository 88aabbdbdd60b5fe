/** Which faults are possible at a moment, for menus and for the help of the command line. */
import type { MessageOf } from '../../text/catalogue.ts';
import type { interventionReasonsInEnglish } from '../../text/mistakes/interventionReasons.ts';
import { type InterventionName, interventionVerbs } from './verbs.ts';
import type { FaultTaking } from '../words/faults.ts';
import { requireField, wrongArgument } from '../../text/mistakes/wrongArgument.ts';

/** Why a fault is not possible, as a message. */
type Reason = MessageOf<typeof interventionReasonsInEnglish>;

/** The state of the ensemble at the moment. */
export interface WorldFacts {
  readonly servers: readonly ServerFacts[];
  /** Directions in which the link is cut. */
  readonly cuts: readonly (readonly [number, number])[];
  /** Names of held messages, or of holds that have not caught one yet. */
  readonly held: readonly string[];
}

export interface ServerFacts {
  readonly id: number;
  readonly isUp: boolean;
  readonly isPaused: boolean;
  /** Whether its machine has power. Same as `isUp` by default. */
  readonly hasPower?: boolean;
  readonly disk: { readonly isFull: boolean; readonly isSlow: boolean; readonly isFailing: boolean };
}

/** The subject of the fault: one server, two, or the whole ensemble. */
export type FaultSubject =
  | { readonly server: number }
  | { readonly link: readonly [number, number] }
  | { readonly all: true };

export interface PossibleFault {
  readonly verb: InterventionName;
  /** Null if the fault is possible. */
  readonly reason: Reason | null;
}

type Judge<Subject> = (subject: Subject) => Reason | null;

/** A judge for each of `Verb`, and for any other verbs. */
type Judges<Verb extends InterventionName, Subject> = Readonly<
  Record<Verb, Judge<Subject>> & Partial<Record<InterventionName, Judge<Subject>>>
>;

const always = (): null => null;

/** A server that is down answers no client. */
const whileRunning: Judge<ServerFacts> = ({ id, isUp }) => unless(isUp, 'impossible.notRunning', id);

/** Faults of one server, and requests of a client to it. */
const ofServer: Judges<FaultTaking<'servers' | 'ids'>, ServerFacts> = {
  kill: ({ id, isUp }) => unless(isUp, 'impossible.notRunning', id),
  powerOff: ({ id, isUp, hasPower = isUp }) => unless(hasPower, 'impossible.noPower', id),
  restart: ({ id, isUp }) => unless(isUp, 'impossible.notRunning', id),
  start: ({ id, isUp }) => unless(!isUp, 'impossible.running', id),
  pause: ({ id, isUp, isPaused }) =>
    unless(isUp, 'impossible.notRunning', id) ?? unless(!isPaused, 'impossible.paused', id),
  resume: ({ id, isPaused }) => unless(isPaused, 'impossible.notPaused', id),
  clock: always,
  newAddress: always,
  slow: always,
  lag: ({ id, isUp }) => unless(isUp, 'impossible.notRunning', id),
  blockPort: always,
  loseName: always,
  restoreName: always,
  slowDisk: always,
  failDisk: always,
  repairDisk: ({ id, disk }) => unless(disk.isFailing, 'impossible.diskNotFailing', id),
  fillDisk: ({ id, disk }) => unless(!disk.isFull, 'impossible.diskFull', id),
  freeDisk: ({ id, disk }) => unless(disk.isFull, 'impossible.diskNotFull', id),
  flipByte: always,
  loseDisk: ({ id, isUp }) => unless(!isUp, 'impossible.running', id),
  write: whileRunning,
  read: whileRunning,
  sync: whileRunning,
  open: whileRunning,
  close: whileRunning,
  create: whileRunning,
  set: whileRunning,
  delete: whileRunning,
  get: whileRunning,
  children: whileRunning,
  exists: whileRunning,
  watch: whileRunning,
};

/** The directions in which a link is cut. */
interface LinkFacts {
  readonly from: number;
  readonly to: number;
  readonly there: boolean;
  readonly back: boolean;
}

const ofLink: Judges<FaultTaking<'pair' | 'pairOrAll'>, LinkFacts> = {
  cut: ({ from, to, there, back }) => (there && back ? { id: 'impossible.cut', params: { from, to } } : null),
  heal: ({ from, to, there, back }) =>
    there || back ? null : { id: 'impossible.notCut', params: { from, to } },
  delay: always,
  flap: always,
  reset: always,
  forget: always,
  dropPackets: always,
  hold: always,
};

const atLeast =
  (count: number): Judge<WorldFacts> =>
  ({ servers }) =>
    servers.length < count ? { id: 'impossible.tooFew', params: {} } : null;

const ofAll: Judges<FaultTaking<'server' | 'members' | 'sides' | 'pairOrAll' | 'name'>, WorldFacts> = {
  settle: always,
  expire: always,
  disconnect: always,
  isolate: always,
  moveClient: always,
  loseRequest: always,
  loseReply: always,
  commitLate: always,
  reconfig: always,
  closeSession: always,
  killClient: always,
  pauseClient: always,
  heal: ({ cuts }) => (cuts.length > 0 ? null : { id: 'impossible.nothingCut', params: {} }),
  partition: atLeast(2),
  bridge: atLeast(3),
  ring: atLeast(4),
  majoritiesRing: atLeast(4),
  letGo: ({ held }) => (held.length > 0 ? null : { id: 'impossible.nothingHeld', params: {} }),
};

type OfServer =
  | 'impossible.notRunning'
  | 'impossible.running'
  | 'impossible.noPower'
  | 'impossible.paused'
  | 'impossible.notPaused'
  | 'impossible.diskFull'
  | 'impossible.diskNotFull'
  | 'impossible.diskNotFailing';

const unless = (isPossible: boolean, id: OfServer, server: number): Reason | null =>
  isPossible ? null : { id, params: { server } };

/**
 * @returns The verbs for this subject in the order of the table, each with the reason if it is not possible
 *   now. None for a server that does not exist.
 */
export function possibleFaults(facts: WorldFacts, subject: FaultSubject): readonly PossibleFault[] {
  requireField('possibleFaults', 'facts', facts, 'servers');
  if (!['server', 'link', 'all'].some((key) => key in Object(subject)))
    throw wrongArgument(
      'possibleFaults',
      'subject',
      '{ server: 1 } | { link: [1, 2] } | { all: true }',
      subject,
    );
  if ('link' in subject) {
    const [from, to] = subject.link;
    const isCut = (a: number, b: number): boolean => facts.cuts.some((cut) => cut[0] === a && cut[1] === b);
    return judged(ofLink, { from, to, there: isCut(from, to), back: isCut(to, from) });
  }
  if ('all' in subject) return judged(ofAll, facts);
  const server = facts.servers.find(({ id }) => id === subject.server);
  return server === undefined ? [] : judged(ofServer, server);
}

const judged = <Subject>(
  judges: Partial<Readonly<Record<InterventionName, Judge<Subject>>>>,
  subject: Subject,
): readonly PossibleFault[] =>
  interventionVerbs.flatMap(({ verb }) => {
    const judge = judges[verb];
    return judge === undefined ? [] : [{ verb, reason: judge(subject) }];
  });
