/** When a verb is possible, judged by a few facts about the ensemble. */
import type { MessageOf } from '../../text/catalogue.ts';
import type { interventionReasonsInEnglish } from '../../text/mistakes/interventionReasons.ts';

/** Why a fault is not possible, as a message. */
export type Reason = MessageOf<typeof interventionReasonsInEnglish>;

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

/** The directions in which a link is cut. */
interface LinkFacts {
  readonly from: number;
  readonly to: number;
  readonly there: boolean;
  readonly back: boolean;
}

/** @returns Null if it is possible. */
type Judge<Subject> = (subject: Subject) => Reason | null;

/** A judge for each subject that the verb can have. */
export interface Preconditions {
  readonly server?: Judge<ServerFacts>;
  readonly link?: Judge<LinkFacts>;
  readonly all?: Judge<WorldFacts>;
}

type OfServer = Extract<Reason, { readonly params: { readonly server: number } }>['id'];

export const always = (): null => null;

/** @param id - The reason if it is not. */
export const onlyIf =
  (isPossible: (server: ServerFacts) => boolean, id: OfServer): Judge<ServerFacts> =>
  (server) =>
    isPossible(server) ? null : { id, params: { server: server.id } };

export const ifRunning = onlyIf(({ isUp }) => isUp, 'impossible.notRunning');
export const ifDown = onlyIf(({ isUp }) => !isUp, 'impossible.running');

export const withAtLeast =
  (count: number): Judge<WorldFacts> =>
  ({ servers }) =>
    servers.length < count ? { id: 'impossible.tooFew', params: {} } : null;
