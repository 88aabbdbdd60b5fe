/** Which faults are possible at a moment, for menus and for the help of the command line. */
import { verbRecords } from '../verbs/all.ts';
import type { Preconditions, Reason, WorldFacts } from '../verbs/preconditions.ts';
import { type InterventionName, interventionVerbs } from './verbs.ts';

export type { ServerFacts, WorldFacts } from '../verbs/preconditions.ts';

/** The subject of the fault: one server, two, or the whole ensemble. */
export type FaultSubject =
  { readonly server: number } | { readonly link: readonly [number, number] } | { readonly all: true };

export interface PossibleFault {
  readonly verb: InterventionName;
  /** Null if the fault is possible. */
  readonly reason: Reason | null;
}

/**
 * @returns The verbs for this subject in the order of the table, each with the reason if it is not possible
 *   now. None for a server that does not exist.
 */
export function possibleFaults(facts: WorldFacts, subject: FaultSubject): readonly PossibleFault[] {
  if ('link' in subject) {
    const [from, to] = subject.link;
    const isCut = (a: number, b: number): boolean => facts.cuts.some((cut) => cut[0] === a && cut[1] === b);
    return judged(({ link }) => link?.({ from, to, there: isCut(from, to), back: isCut(to, from) }));
  }
  if ('all' in subject) return judged(({ all }) => all?.(facts));
  const server = facts.servers.find(({ id }) => id === subject.server);
  return server === undefined ? [] : judged((possible) => possible.server?.(server));
}

/** @param judge - Undefined for a verb with another subject. */
const judged = (judge: (possible: Preconditions) => Reason | null | undefined): readonly PossibleFault[] =>
  interventionVerbs.flatMap(({ verb }) => {
    const reason = judge(verbRecords[verb].possible);
    return reason === undefined ? [] : [{ verb, reason }];
  });
