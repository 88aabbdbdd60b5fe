/**
 * Arbitraries of faults for fast-check: steps of a story, each a fault and in most cases how long it lasts.
 * They shrink towards fewer steps, earlier and rounder times, lower server ids and milder faults.
 */
import * as fc from 'fast-check';
import { checkOptions, isInteger, isListOf, isOneOf, type OptionRules } from '../../scenarios/run/options.ts';
import { ScenarioError } from '../../scenarios/text/mistakes/scenarioError.ts';
import type {
  AuthoredFault,
  AuthoredStep,
  AuthoredTarget,
} from '../../scenarios/story/authored/authoredStep.ts';
import { anyMoment } from './anyMoment.ts';
import { type FaultVerb, takes } from '../../scenarios/story/verbs/faults.ts';
import { choicesFrom, type Drawable, drawFault, formsOf, otherVerbs } from '../drawFault.ts';

const MILDEST_FIRST = [
  'reset',
  'dropPackets',
  'cut',
  'partition',
  'ring',
  'bridge',
  'flap',
  'delay',
  'forget',
  'newAddress',
  'pause',
  'clock',
  'restart',
  'kill',
  'powerOff',
  'slowDisk',
  'failDisk',
] as const satisfies readonly FaultVerb[];

export type FaultWord = FaultVerb;

/** The kinds of faults that are drawn. */
export const faultWords: readonly [...typeof MILDEST_FIRST, ...FaultWord[]] = [
  ...MILDEST_FIRST,
  ...otherVerbs('servers', MILDEST_FIRST),
];

export interface FaultPlanConstraints {
  /** Server ids, 1 to 255; `[1, 2, 3]` by default. */
  readonly ids?: readonly number[];
  /** Kinds of faults; all by default. */
  readonly kinds?: readonly FaultWord[];
  /** How many faults at most; 12 by default. */
  readonly faultsMax?: number;
  /** They begin within this time, in virtual milliseconds; 10,000 by default. */
  readonly busyMs?: number;
}

export const FAULTS_MAX = 12;
export const SERVERS_MAX = 255;
/** A day. */
export const isSpan = isInteger(0, 86_400_000);

const areIds = isListOf(isInteger(0, SERVERS_MAX), 1)[1];

export const planRules: OptionRules<FaultPlanConstraints> = {
  ids: [
    '[1, 2, 3, …]',
    (value) => areIds(value) && new Set(value as number[]).size === (value as number[]).length,
  ],
  kinds: isListOf(isOneOf(faultWords), 1),
  faultsMax: isInteger(0, 1_000),
  busyMs: isSpan,
};

/** Whether one of the kinds, by default of all, can be drawn among this many servers. */
export const isPossible = (servers: number, kinds?: readonly FaultWord[]): boolean =>
  kinds === undefined || formsAmong(servers, kinds).length > 0;

/** A bridge or a ring needs three servers. */
const formsAmong = (servers: number, kinds: readonly FaultWord[]): readonly Drawable[] =>
  kinds
    .flatMap(formsOf)
    .filter(({ verb, isOfLinks }) => !isOfLinks || servers >= (takes(verb, 'server', 'members') ? 3 : 2));

/** @throws ScenarioError if each of the kinds needs more servers. */
export function requirePossible(of: string, servers: number, kinds?: readonly FaultWord[]): void {
  if (kinds !== undefined && !isPossible(servers, kinds))
    throw new ScenarioError([], { id: 'option.tooFewServers', params: { of, kinds, servers } });
}

/** Any plan of faults: steps for your own story. Each is `optional`: it may come too late, or find nothing to act on. */
export function anyFaultPlan(constraints: FaultPlanConstraints = {}): fc.Arbitrary<AuthoredStep[]> {
  checkOptions('anyFaultPlan', constraints, planRules);
  requirePossible('anyFaultPlan', constraints.ids?.length ?? 3, constraints.kinds);
  return planOf(constraints);
}

/** Leaves out the kinds that need more servers. */
export function planOf({
  ids = [1, 2, 3],
  kinds = faultWords,
  faultsMax = FAULTS_MAX,
  busyMs = 10_000,
}: FaultPlanConstraints): fc.Arbitrary<AuthoredStep[]> {
  const possible = formsAmong(ids.length, kinds).map((drawable) => anyFault(drawable, ids));
  if (possible.length === 0) return fc.constant([]);
  const step = fc.tuple(anyMoment({ ids, busyMs }), fc.oneof({ withCrossShrink: true }, ...possible));
  return fc
    .array(step, { maxLength: faultsMax })
    .map((steps) =>
      steps.map(([moment, fault], number): AuthoredStep => ({ ...moment, ...fault(number), optional: true })),
    );
}

const LASTING_MS = [100, 150, 300, 350, 1_000, 1_050, 2_000, 2_050, 5_000, 5_050];

/** fast-check draws the numbers from which the record of the verb makes its choices, and shrinks them towards 0. */
function anyFault(
  drawable: Drawable,
  ids: readonly number[],
): fc.Arbitrary<(number: number) => AuthoredFault> {
  const range = Math.max(60, ids.length);
  const length = 4 + 2 * Math.min(ids.length, 9);
  const roles: readonly AuthoredTarget[] = drawable.verb === 'restart' ? ['leader', 'a follower'] : [];
  return fc.array(fc.nat(range - 1), { minLength: length, maxLength: length }).map((numbers) => (number) => {
    let used = 0;
    const choices = choicesFrom((bound) => Math.floor(((numbers[used++ % length] ?? 0) * bound) / range));
    const server = (): AuthoredTarget => choices.pick([...ids, ...roles]);
    const lasting = () => ({ for: `${Math.min(choices.pick(LASTING_MS), drawable.msMax ?? Infinity)}ms` });
    return drawFault(drawable, { choices, ids, number, server, servers: server, lasting })[0];
  });
}
