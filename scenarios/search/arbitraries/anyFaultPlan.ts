/**
 * Arbitraries of faults for fast-check: steps of a story, each a fault and in most cases how long it lasts.
 * They shrink towards fewer steps, earlier and rounder times, lower server ids and milder faults.
 */
import fc from 'fast-check';
import { checkOptions, isInteger, isListOf, isOneOf, type OptionRules } from '../../run/options.ts';
import { ScenarioError } from '../../text/mistakes/scenarioError.ts';
import type { AuthoredFault, AuthoredStep } from '../../story/authored/authoredStep.ts';
import { anyMoment } from './anyMoment.ts';
import type { FaultVerb } from '../../story/words/faults.ts';

/** The kinds of faults that are drawn, mildest first. */
export const faultWords = [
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

export type FaultWord = (typeof faultWords)[number];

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
export function isPossible(servers: number, kinds?: readonly FaultWord[]): boolean {
  if (kinds === undefined) return true;
  const faults = faultsAmong(Array.from({ length: servers }, (_, index) => index + 1));
  return kinds.some((word) => faults[word] !== null);
}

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
  faultsMax = 12,
  busyMs = 10_000,
}: FaultPlanConstraints): fc.Arbitrary<AuthoredStep[]> {
  const faults = faultsAmong(ids);
  const possible = kinds.map((word) => faults[word]).filter((fault) => fault !== null);
  if (possible.length === 0) return fc.constant([]);
  const step = fc
    .tuple(anyMoment({ ids, busyMs }), fc.oneof({ withCrossShrink: true }, ...possible))
    .map(([moment, fault]): AuthoredStep => ({ ...moment, ...fault, optional: true }));
  return fc.array(step, { maxLength: faultsMax });
}

/** How long a fault lasts. */
const lasting = fc
  .constantFrom(100, 300, 1_000, 2_000, 5_000)
  .chain((ms) => fc.constantFrom(`${ms}ms`, `${ms + 50}ms`));

/** @returns The arbitrary of each kind; null if there are too few servers for it. */
function faultsAmong(ids: readonly number[]): Record<FaultWord, fc.Arbitrary<AuthoredFault> | null> {
  const id = fc.constantFrom(...ids);
  const target = fc.oneof(
    { arbitrary: id, weight: 3 },
    { arbitrary: fc.constantFrom('leader' as const, 'a follower' as const), weight: 1 },
  );
  const link =
    ids.length < 2
      ? null
      : fc
          .shuffledSubarray([...ids], { minLength: 2, maxLength: 2 })
          .map(([a = 0, b = 0]) => [a, b] as const);
  const onLink = (of: (pair: readonly [number, number]) => fc.Arbitrary<AuthoredFault>) =>
    link === null ? null : link.chain(of);
  const fromThree = (arbitrary: fc.Arbitrary<AuthoredFault>) => (ids.length < 3 ? null : arbitrary);
  return {
    reset: onLink((pair) => fc.constant({ reset: pair })),
    dropPackets: onLink((pair) =>
      fc.record({ dropPackets: fc.constant(pair), percent: fc.constantFrom(1, 10, 50), for: lasting }),
    ),
    forget: onLink((pair) => fc.constant({ forget: pair })),
    newAddress: fc.record({ newAddress: id }),
    cut: onLink((pair) =>
      fc.record({ cut: fc.constant(pair), ways: fc.constantFrom('both' as const, 'one'), for: lasting }),
    ),
    partition:
      ids.length < 2
        ? null
        : fc
            .tuple(fc.subarray([...ids], { minLength: 1, maxLength: ids.length - 1 }), lasting)
            .map(([side, time]) => ({
              partition: [side, ids.filter((other) => !side.includes(other))],
              for: time,
            })),
    ring: fromThree(fc.record({ ring: fc.constant('all' as const), for: lasting })),
    bridge: fromThree(fc.record({ bridge: id, among: fc.constant('all' as const), for: lasting })),
    flap: onLink((pair) =>
      fc.record({
        flap: fc.constant(pair),
        down: fc.constantFrom('100ms', '400ms'),
        up: fc.constantFrom('100ms', '400ms'),
        for: lasting,
      }),
    ),
    delay: onLink((pair) =>
      fc.record({ delay: fc.constant(pair), latency: fc.constantFrom('5ms', '1ms..30ms'), for: lasting }),
    ),
    pause: fc.record({ pause: id, for: lasting }),
    clock: fc.record({ clock: id, rate: fc.constantFrom(1.05, 1.5) }),
    restart: fc.record({ restart: target }),
    kill: fc.record({ kill: id, for: lasting }),
    powerOff: fc.record({
      powerOff: id,
      unsynced: fc.constantFrom('lost' as const, 'prefix', 'torn'),
      for: lasting,
    }),
    slowDisk: fc.record({ slowDisk: id, latency: fc.constantFrom('5ms', '5ms..40ms'), for: lasting }),
    failDisk: fc.record({
      failDisk: id,
      operations: fc.constantFrom('sync' as const, 'append', 'save', 'write').map((operation) => [operation]),
      failures: fc.integer({ min: 1, max: 3 }),
    }),
  };
}
