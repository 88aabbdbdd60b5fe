/** The name under which a search counts the failure of a program. It stands in place of a property's name. */
import type { Failure } from '../../scenarios/run/failure.ts';
import { STUCK } from '../subject.ts';

/** The message of a loop in which no virtual time passes. */
export const LOOP = 'endless loop in which no virtual time passes';

/** What capsules take as the name of a property. */
const NAME_MAX = 100;

/** Failures whose texts differ only in numbers, such as those of sessions, are the same failure. */
export function failureName(message: string): string {
  const general = message.replaceAll(/0x[\da-f]+|\d+(?:\.\d+)?/g, 'N').slice(0, NAME_MAX);
  return [LOOP, STUCK].find((name) => message.startsWith(name)) ?? (general.trim() || 'error');
}

/** @returns Null if a property or a claim has failed, and no program. */
export const programError = ({ property, own, message }: Failure): string | null =>
  own === true && message !== null && failureName(message) === property ? message : null;
