/**
 * Who has waited longest, among thousands: a list in the order of time, edited in place, so a property's `copy` slices it. An entry stays when
 * its wait ends or begins again, and is dropped once it is the first.
 */
import { countWhile } from '../../sim/data/countWhile.ts';

export interface Wait<Who> {
  readonly who: Who;
  readonly sinceUs: number;
}

/** Call it whenever a wait may have begun, or may begin at another time. @param sinceUs - Infinity: it does not wait. */
export function noteWait<Who extends number | string>(waits: Wait<Who>[], who: Who, sinceUs: number): void {
  if (sinceUs === Number.POSITIVE_INFINITY) return;
  const place = countWhile(
    waits,
    (one) => one.sinceUs < sinceUs || (one.sinceUs === sinceUs && one.who < who),
  );
  const next = waits[place];
  if (next?.who !== who || next.sinceUs !== sinceUs) waits.splice(place, 0, { who, sinceUs });
}

/** @param sinceUsOf - Since when one waits now. @returns The longest wait; of several, that of the lowest name. */
export function longestWait<Who>(waits: Wait<Who>[], sinceUsOf: (who: Who) => number): Wait<Who> | undefined {
  let first = waits[0];
  for (; first !== undefined && sinceUsOf(first.who) !== first.sinceUs; first = waits[0]) waits.shift();
  return first;
}
