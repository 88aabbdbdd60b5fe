/** Arbitrary of whole stories for fast-check: an ensemble that starts, clients that write, and faults. */
import * as fc from 'fast-check';
import { type BugMode, bugModes, type NamedRelease } from '../../model/index.ts';
import type { AuthoredStep, AuthoredTarget } from '../../scenarios/story/authored/authoredStep.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import {
  areVariants,
  checkArgument,
  checkOptions,
  isInteger,
  isListOf,
  isOneOf,
  isRelease,
  type OptionRules,
} from '../../scenarios/run/options.ts';
import {
  type FaultPlanConstraints,
  FAULTS_MAX,
  isPossible,
  isSpan,
  planOf,
  planRules,
  requirePossible,
  SERVERS_MAX,
} from './anyFaultPlan.ts';
import { anyIncident, INCIDENT } from './anyIncident.ts';
import { anyMoment } from './anyMoment.ts';

export interface StoryConstraints extends Omit<FaultPlanConstraints, 'ids'> {
  /** Fewest and most voters; `[3, 5]` by default. */
  readonly servers?: readonly [min: number, max: number];
  /** Most observers; 1 by default. */
  readonly observersMax?: number;
  /** Most steps of clients; 6 by default. */
  readonly writesMax?: number;
  /** 3.10.0 by default. */
  readonly release?: NamedRelease;
  /** `fixed` adds zablab's fixes. By default each story has its release as it was shipped. */
  readonly bugs?: BugMode;
  /** Bugs that every story has. */
  readonly variants?: readonly string[];
  /** How long a story continues after its last fault, in virtual milliseconds; 10,000 by default. */
  readonly tailMs?: number;
}

/** Short ticks, so that a run of a few seconds reaches every time-out. */
const SHORT = { tickTime: 200, cnxTimeout: 500, maxNotificationInterval: 2_000 } as const;

const areCounts = isListOf(isInteger(1, SERVERS_MAX))[1];

const storyRules: OptionRules<StoryConstraints> = {
  kinds: planRules.kinds,
  faultsMax: planRules.faultsMax,
  busyMs: planRules.busyMs,
  servers: [
    '[min, max] (1 ≤ min ≤ max ≤ 255)',
    (value) =>
      Array.isArray(value) && areCounts(value) && value.length === 2 && Number(value[0]) <= Number(value[1]),
  ],
  observersMax: isInteger(0, SERVERS_MAX),
  writesMax: isInteger(0, 1_000),
  release: isRelease,
  bugs: isOneOf(bugModes),
  variants: areVariants,
  tailMs: isSpan,
};

/**
 * Any story: an ensemble that starts, and optional writes and faults, some of which strike between the writes of one client. It shrinks towards few servers, no observers, few
 * steps at round times.
 *
 * ```ts
 * await fc.assert(fc.property(anyStory({ servers: [3, 3] }), (story) => assertHolds(story)));
 * ```
 */
export function anyStory(constraints: StoryConstraints = {}): fc.Arbitrary<Scenario> {
  checkOptions('anyStory', constraints, storyRules);
  const {
    servers = [3, 5],
    observersMax = 1,
    writesMax = 6,
    busyMs = 10_000,
    tailMs = 10_000,
    release,
    bugs,
    variants,
    ...faults
  } = constraints;
  const [min, max] = servers;
  checkArgument('anyStory', 'observersMax', observersMax, isInteger(0, SERVERS_MAX - max));
  checkArgument('anyStory', 'busyMs + tailMs', busyMs + tailMs, isInteger(1));
  requirePossible('anyStory', max + observersMax, faults.kinds);
  const { faultsMax = FAULTS_MAX } = faults;
  const hasRoom = writesMax >= INCIDENT.writes && faultsMax >= INCIDENT.faults;
  const incidents = hasRoom ? anyIncident(busyMs, faults.kinds) : null;
  return fc
    .record({
      voters: fc.integer({ min, max }),
      observers: fc.nat(observersMax),
      seed: fc.nat(999).map((number) => `${number + 1}`),
    })
    .filter(({ voters, observers }) => isPossible(voters + observers, faults.kinds))
    .chain(({ voters, observers, seed }) => {
      const ids = Array.from({ length: voters + observers }, (_, index) => index + 1);
      const drawn = fc.record({
        writes: fc.array(anyWrite(ids, busyMs), { maxLength: writesMax }),
        plan: planOf({ ...faults, ids, busyMs }),
        incident: incidents === null || voters < 3 ? fc.constant(null) : fc.option(incidents, { freq: 3 }),
        hasSlowDisks: fc.boolean(),
      });
      return drawn.map(
        ({ writes, plan, incident, hasSlowDisks }): Scenario => ({
          zablab: 3,
          name: 'any-story',
          ensemble: {
            servers: ids.length,
            ...(observers === 0 ? {} : { observers: ids.slice(voters) }),
            ...SHORT,
            ...(release === undefined ? {} : { release }),
            ...(variants === undefined ? {} : { variants }),
            clientExpiry: false,
          },
          network: { partitions: 'stall' },
          seed,
          ...(bugs === undefined ? {} : { bugs }),
          ...(hasSlowDisks && { disk: { sync: '20ms' } }),
          steps: [
            { at: '0s', start: 'all' },
            ...(incident === null
              ? [...writes, ...plan]
              : [
                  ...incident,
                  ...writes.slice(0, writesMax - INCIDENT.writes),
                  ...plan.slice(0, faultsMax - INCIDENT.faults),
                ]),
          ],
          until: `${busyMs + tailMs}ms`,
        }),
      );
    });
}

function anyWrite(ids: readonly number[], busyMs: number): fc.Arbitrary<AuthoredStep> {
  const through: fc.Arbitrary<AuthoredTarget> = fc.oneof(
    fc.constant('leader' as const),
    fc.constantFrom(...ids),
  );
  const write = fc.record({
    through,
    path: fc.constantFrom('/a', '/b'),
    value: fc.nat(99).map(String),
    count: fc.integer({ min: 1, max: 4 }),
    window: fc.integer({ min: 1, max: 3 }),
  });
  return fc
    .tuple(anyMoment({ ids, busyMs }), write)
    .map(([moment, asked]): AuthoredStep => ({ ...moment, write: asked, optional: true }));
}
