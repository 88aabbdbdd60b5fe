/** The failure of a run. */
import type { RunDescription } from '../story/resolve/resolved.ts';
import { propertyNames } from '../story/words/propertyNames.ts';
import type { LocalText } from '../text/language.ts';
import { isViolation, type OwnFinding } from './ownFinding.ts';
import type { ZabRun } from './runWith.ts';

/** Stands in place of a property's name when an assertion of the model failed. */
export const ASSERTION = 'no assertion fails';

/** Stands in place of a property's name when an expectation is not met. */
export const EXPECTED = 'expectations of the story';

/** Stands in place of a property's name when an ensemble stays without a leader, although no fault is left. */
export const LEADERLESS = 'the ensemble has a leader';

/** Stands in place of a property's name when a wait has reached its time limit. */
export const STOPPED = 'the procedure goes on';

/** Stands in place of a property's name when this server stays out while others serve. */
export const returnOf = (server: number): string => `server ${server} serves again`;

/** @returns The server of such a name; null for another name. */
export function serverToReturn(name: string | undefined): number | null {
  const [, id] = /^server (\d+) serves again$/.exec(name ?? '') ?? [];
  return id === undefined ? null : Number(id);
}

/** The first thing that broke in a run. */
export interface Failure {
  /** Name of a property of mood `always` or `eventually`, or `ASSERTION`. */
  readonly property: string;
  /** The property is not built in, so only the code that states it can check it. Set in capsules. */
  readonly own?: true;
  /**
   * Number of the event that broke it, from 1. For a property of mood `eventually`: the last event before the
   * missed deadline was noticed.
   */
  readonly event: number;
  /** Virtual microseconds: the time of the breach, or the missed deadline. */
  readonly atUs: number;
  /** The assertion that failed; null when a property broke. */
  readonly message: string | null;
  /** What a property that is not built in has seen. */
  readonly finding?: OwnFinding;
  /** Why a `within` has missed its limit, a wait has stopped or no leader comes. Capsules do not keep it. */
  readonly reason?: LocalText;
}

/** @returns The properties that a story expects to break: at its end, or where an expectation says so. */
export const breachesOf = (run: Pick<RunDescription, 'breaks' | 'steps'>): readonly string[] => [
  ...run.breaks,
  ...run.steps.flatMap(({ action }) =>
    action.do === 'expect' && action.expectation.kind === 'breaks' ? action.expectation.properties : [],
  ),
];

/** @returns The first breach of a run that is not `expected`, or that of one property; null if there is none. */
export function failureOf(run: ZabRun, property?: string, expected: readonly string[] = []): Failure | null {
  if (run.breachCount === 0) return null;
  let first: Failure | null = null;
  for (const { name, mood, held, found } of run.verdicts()) {
    if (mood === 'sometimes' || held || found === null) continue;
    if (property === undefined ? expected.includes(name) : name !== property) continue;
    if (first === null || found.event < first.event)
      first = {
        property: name,
        event: found.event,
        atUs: found.atUs,
        message: null,
        ...(isViolation(found.finding) && found.finding.own),
      };
  }
  return first;
}

/** Whether only code of the user notices a failure, or an expectation of the story. */
export const isOwn = ({ property }: Pick<Failure, 'property'>): boolean =>
  property !== ASSERTION && !propertyNames.includes(property);

/** Each replay of a longer run would take seconds. */
const EVENTS_REPLAYED_MAX = 40_000;

/** Whether a claim of the user has failed so late that its report neither shrinks the run nor lists its causes. `zablab explain` does that. */
export const isLate = ({ finding, event }: Failure): boolean =>
  finding !== undefined && event > EVENTS_REPLAYED_MAX;
