/** The claims that a user can state. Each is plain data with a function that gives true or false (docs/design/stories.md). */
import { micros } from '../../story/syntax/latencyText.ts';
import { ScenarioError } from '../../text/mistakes/scenarioError.ts';
import { described, wrongArgument } from '../../text/mistakes/wrongArgument.ts';
import type { ClaimView } from '../ensembleView.ts';
import { checkArgument, checkOptions, isFunction, isListOf, isObject, isOneOf } from '../options.ts';
import type { EventKind, WatchedEvent } from './eventTypes.ts';
import { requireNoPromise } from '../refusingAsync.ts';
import { watchableEvents } from '../watchedEvents.ts';
import { ASSERTIONS } from './source/requireNoSlip.ts';
import { ifPossible } from '../../../sim/data/thrown.ts';

/** An event, as a claim gets it. */
export type ClaimEvent<Kind extends EventKind = EventKind> = WatchedEvent<Kind> & {
  readonly atMs: number;
  /** The server or the client that sees it, as a story names them; null if it comes from outside. */
  readonly by: number | string | null;
};

type Memory = Record<string, unknown>;
type OfState<Own> = (ensemble: ClaimView<Own>) => boolean;
type OfEvent<Kind extends EventKind, Own> = (event: ClaimEvent<Kind>, ensemble: ClaimView<Own>) => boolean;

type OneOrMore<Kind> = Kind | readonly Kind[];

interface WithinOptions<Kind extends EventKind = EventKind> {
  /** `added`: only faults that a search has added stop the time, and only while they leave no sound quorum. Use it to limit an outage. */
  readonly excuse?: 'all' | 'added';
  /** An event ends only the waits with its key, as with `({ by }) => by`. An event whose key is null is ignored. */
  readonly key?: (event: ClaimEvent<Kind>) => string | number | null;
}

export const FORMS = ['always', 'never', 'sometimes', 'atEnd', 'within'] as const;

/** What `always`, `never`, `sometimes`, `atEnd` and `within` return. */
export interface Claim {
  readonly form: (typeof FORMS)[number];
  /** Null: it is about the state. */
  readonly event: string | null;
  /** All its events, of which `event` is the first. */
  readonly events?: readonly string[];
  /** Null: the event itself is meant. */
  readonly test: ((...seen: never[]) => unknown) | null;
  /** Of `within`: the time, and the event from which it counts. */
  readonly bound?: { readonly us: number; readonly text: string; readonly after: string | null };
  readonly options?: WithinOptions & { readonly after: readonly string[] };
}

/** The package has several bundles, so a claim is known by its fields. */
export const isClaim = (value: unknown): value is Claim =>
  typeof value === 'object' && value !== null && 'test' in value && FORMS.includes((value as Claim).form);

function eventsOf(form: string, key: string, given: unknown): readonly string[] {
  const rule = isOneOf(watchableEvents);
  checkArgument(form, key, given, Array.isArray(given) ? isListOf(rule, 1) : rule);
  return [...new Set([given as string].flat())];
}

/** An event, a function of the state, or an event and a function of it. */
function claimOf(form: Claim['form'], given: readonly unknown[], mayBeBare = true): Claim {
  const [first, second] = given;
  const isOfEvent = typeof first === 'string' || Array.isArray(first);
  const length = isOfEvent && (given.length > 1 || !mayBeBare) ? 2 : 1;
  const events = isOfEvent ? eventsOf(form, 'event', first) : [];
  if (!isOfEvent || length === 2) checkArgument(form, 'test', given[length - 1], isFunction);
  if (given.length > length) throw wrongArgument(form, `argument ${length + 1}`, 'undefined', given[length]);
  const test = (isOfEvent ? (second ?? null) : first) as Claim['test'];
  return { form, event: events[0] ?? null, events, test };
}

/** A claim that is true of each state of each run. With an event: of each such event, and some run has one. */
export function always<Own = Memory>(test: OfState<Own>): Claim;
export function always<const Kind extends EventKind, Own = Memory>(
  event: OneOrMore<Kind>,
  test: OfEvent<Kind, Own>,
): Claim;
export function always(...given: unknown[]): Claim {
  return claimOf('always', given, false);
}

/** A claim that is true of no state. With an event: no such event comes, or none of which it is true. */
export function never<Own = Memory>(test: OfState<Own>): Claim;
export function never<const Kind extends EventKind, Own = Memory>(
  event: OneOrMore<Kind>,
  test?: OfEvent<Kind, Own>,
): Claim;
export function never(...given: unknown[]): Claim {
  return claimOf('never', given);
}

/** A claim that is true of some state, or that such an event comes, in some run of the search. Otherwise the search has no verdict. */
export function sometimes<Own = Memory>(test: OfState<Own>): Claim;
export function sometimes<const Kind extends EventKind, Own = Memory>(
  event: OneOrMore<Kind>,
  test?: OfEvent<Kind, Own>,
): Claim;
export function sometimes(...given: unknown[]): Claim {
  return claimOf('sometimes', given);
}

/** A claim that is true at the end of each run. After the faults that a search adds, the servers get the time to recover. */
export function atEnd<Own = Memory>(test: OfState<Own>): Claim;
export function atEnd(...given: unknown[]): Claim {
  checkArgument('atEnd', 'test', given[0], isFunction);
  return claimOf('atEnd', given);
}

/**
 * A claim about time: whenever it turns false, it is true again within this time, such as `'2s'`. With an event: after each such event it is true, or the second
 * event comes, within this time. Without `excuse: 'added'`, the time does not count while any fault hinders the servers, and begins again with each fault.
 */
export function within<Own = Memory>(time: string, test: OfState<Own>, options?: WithinOptions): Claim;
export function within<Own = Memory, const Kind extends EventKind = EventKind>(
  time: string,
  after: OneOrMore<Kind>,
  next: OneOrMore<Kind> | OfState<Own>,
  options?: WithinOptions<Kind>,
): Claim;
export function within(time: string, ...given: unknown[]): Claim {
  const us = timeOf(time);
  const isOfState = typeof given[0] === 'function' && (given[1] === undefined || isObject[1](given[1]));
  const after = isOfState ? [] : eventsOf('within', 'after', given.shift());
  const [next, options = {}, more] = given as [unknown, WithinOptions?, unknown?];
  checkOptions('within', options, {
    excuse: isOneOf(['added', 'all']),
    ...(!isOfState && { key: isFunction }),
  });
  if (more !== undefined) throw wrongArgument('within', `argument ${isOfState ? 4 : 5}`, 'undefined', more);
  const bound = { us, text: time, after: after[0] ?? null };
  return { ...claimOf('within', [next]), bound, options: { ...options, after } };
}

function timeOf(time: unknown): number {
  const us = typeof time === 'string' ? ifPossible(() => micros(time)) : null;
  if (us !== null && us > 0) return us;
  throw wrongArgument('within', 'time', "'500ms' | '2s' | …", time);
}

/** @returns A function for `always` or `atEnd`, which is true unless one of these assertions throws. */
export function asserting<Test extends (...seen: never[]) => boolean = OfState<Memory>>(
  assertions: (...seen: Parameters<Test>) => unknown,
): Test;
export function asserting(assertions: (...seen: unknown[]) => unknown): (...seen: unknown[]) => boolean {
  checkArgument('asserting', 'assertions', assertions, isFunction);
  const test = (...seen: unknown[]): boolean => {
    const result = assertions(...seen);
    requireNoPromise('asserting', result);
    // Some libraries return their assertion.
    if (result === undefined || (typeof result === 'object' && !Array.isArray(result))) return true;
    throw new ScenarioError([], { id: 'option.assertedResult', params: { found: described(result) } });
  };
  return Object.assign(test, { [ASSERTIONS]: assertions });
}
