/** Faults that every ensemble meets sooner or later. A configuration is judged by them, and a remedy is tried against them. */
import { type EnsembleConfig, recoveryBoundMs } from '../../../model/index.ts';
import type { AuthoredStep } from '../../../scenarios/story/authored/authoredStep.ts';
import type { Scenario } from '../../../scenarios/story/authored/scenario.ts';
import { resolveScenario } from '../../../scenarios/story/resolve/resolve.ts';
import { knownBugBehind } from '../../../scenarios/run/knownBug.ts';
import { waitsOf } from '../../../scenarios/run/outages/lateServers.ts';
import { outagesOf } from '../../../scenarios/run/outages/outages.ts';
import { servingServers } from '../../../scenarios/run/outages/service.ts';
import type { ZabRun } from '../../../scenarios/run/runWith.ts';
import type { KnownBug } from '../../../scenarios/run/runResult.ts';
import { type FaultName, faults } from '../../../scenarios/text/commonFaults.ts';
import { duration } from '../../../scenarios/text/format.ts';
import { isStuck, lastedUs, type Measured, measure, type MeasureOptions } from './measure.ts';
import { expiredIn, losesData } from './problems.ts';
import { sessionsOf } from './sessionRecord.ts';

export interface FaultOutcome {
  readonly fault: FaultName;
  /** Time without writes. */
  readonly outageUs: number;
  /** Whether the fault ended the term of the leader. */
  readonly elects: boolean;
  /** The longest timeout, as granted, of a session that expired; 0: none did. */
  readonly expiredMs: number;
  readonly losesWrites: boolean;
  readonly properties: Measured['properties'];
}

export interface FaultTrial {
  /** The run without a fault; null if it has too many events. */
  readonly calm: Measured | null;
  /** None if that run elects no leader. */
  readonly outcomes: readonly FaultOutcome[];
  readonly isAlone: boolean;
  /** Runs it for as long as an election may take, with a leader that never comes back. Null as `calm` is, or without a leader. */
  readonly loseLeader: () => Measured | null;
  /** The bug of its release that shows after the restart of a server, of the first five. */
  readonly knownBug: () => KnownBug | null;
}

/** The timeouts of ordinary clients, in seconds. */
const TIMEOUTS_S: readonly number[] = [10, 20, 40];
const SECOND_US = 1_000_000;
/** An ensemble that needs more for one fault is in a loop. */
const EVENTS_MAX = 200_000;

interface Cast {
  readonly leader: number;
  readonly follower: number | undefined;
  readonly servers: readonly number[];
  /** @returns The time this many seconds after the fault. */
  readonly at: (seconds: number) => string;
}

/** @returns Null where the ensemble has no server for the fault. */
function stepsOf(fault: FaultName, { leader, follower, servers, at }: Cast): readonly AuthoredStep[] | null {
  const write = { path: '/common', value: '1' };
  switch (fault) {
    case 'leaderKilled':
      return [{ at: at(0), kill: leader, for: '20s' }];
    case 'machineLost':
      return [{ at: at(0), powerOff: leader, for: '60s' }];
    case 'leaderPaused':
      return [{ at: at(0), pause: leader, for: '5s' }];
    case 'slowSync':
      return [
        { at: at(-1), open: { through: follower ?? leader } },
        { at: at(0), slowDisk: 'all', latency: '5s', operations: ['sync'], for: '1s' },
        { at: at(0), write: { ...write, through: follower ?? leader, session: 'kept' } },
      ];
    case 'followerCutOff':
      if (follower === undefined) return null;
      return [
        ...TIMEOUTS_S.map((seconds, index) => ({
          at: at(-2),
          create: {
            path: `/common${seconds}`,
            ephemeral: true,
            by: index + 1,
            through: follower,
            timeout: `${seconds}s`,
          },
        })),
        { at: at(0), partition: [[follower], servers.filter((id) => id !== follower)], for: '60s' },
      ];
    case 'powerFailure':
      return [
        { at: at(-1), write },
        { at: at(0), powerOff: 'all', for: '10s' },
      ];
  }
}

/** Whether all servers have served since the last step for longer than any of their timeouts, and no session is left to expire. */
function hasRecovered(run: ZabRun, { syncLimit, tickTime }: EnsembleConfig): boolean {
  const { world } = run;
  if (run.isStepDue(Infinity) || servingServers(world).length < world.servers.length) return false;
  const changesUs = [
    ...run.setting.plan.map((_, index) => run.firstTakenUs(index) ?? 0),
    ...[...outagesOf(run).outages, ...waitsOf(run)].map(({ untilUs }) => untilUs ?? Infinity),
  ];
  const isQuiet = world.nowUs > Math.max(...changesUs) + (syncLimit + 2) * tickTime * 1_000;
  return isQuiet && sessionsOf(run).length === 0;
}

/** @returns What each fault does to the ensemble of a story. */
export function tryCommonFaults(
  { ensemble: { clients: _clients, ...ensemble }, network, disk, bugs }: Scenario,
  checks: MeasureOptions['checks'] = 'all',
): FaultTrial {
  const played = (story: Scenario, options?: MeasureOptions): Measured | null =>
    measure(story, { events: EVENTS_MAX }, { checks, ...options });
  const start = { at: '0s', start: 'all' } as const;
  const base: Scenario = {
    zablab: 3,
    // With the same clients, all faults begin at a state of the calm run.
    ensemble: { ...ensemble, clients: TIMEOUTS_S.length },
    ...(network && { network }),
    ...(disk && { disk }),
    ...(bugs && { bugs }),
    steps: [start],
  };
  const settings = resolveScenario(base).run.ensemble;
  const { servers: members, startupMs = 0 } = settings;
  // By then the operating system has written back what the start wrote.
  const faultUs = 40 * SECOND_US + startupMs * 1_000;
  const at = (seconds: number): string => duration(faultUs + seconds * SECOND_US);
  const calm = played({ ...base, until: at(0) }, { saves: ({ world }) => world.nowUs > 0.9 * faultUs });
  const afterCalm = (story: Scenario): Measured | null => played(story, { from: calm?.saved });
  const servers = members.map(({ id }) => id);
  const voters = members.filter(({ role }) => role === 'participant').map(({ id }) => id);
  const leader = voters.length === 1 ? voters[0] : calm?.elections.at(-1)?.leader;
  const isAlone = servers.length === 1;
  const { connectToLearnerMasterLimit = settings.initLimit, maxNotificationInterval = 60_000 } = settings;
  const limits = { ...settings, startupMs, connectToLearnerMasterLimit, maxNotificationInterval };
  const boundS = recoveryBoundMs(limits) / 1_000;
  const bugAfter = (restart: number): KnownBug | null => {
    const story = { ...base, steps: [start, { at: at(0), restart }], until: at(10 + startupMs / 1_000) };
    const run = afterCalm(story);
    if (run === null || (!isStuck(run) && run.violations.length === 0)) return null;
    const write = { at: at(11), write: { path: '/common', value: '1' } };
    const steps = [...story.steps, { at: at(10), settle: servers }, write];
    const longer = { ...story, steps, until: at(4 * boundS) };
    const [violation] = afterCalm(longer)?.violations ?? [];
    return violation === undefined ? null : knownBugBehind(resolveScenario(longer), violation.property);
  };
  const knownBug = () => servers.slice(0, 5).reduce<KnownBug | null>((bug, id) => bug ?? bugAfter(id), null);
  if (calm === null || leader === undefined)
    return { calm, outcomes: [], isAlone, knownBug, loseLeader: () => null };
  const cast = { leader, follower: voters.find((id) => id !== leader), servers, at };
  const outcomes = (Object.keys(faults) as FaultName[]).flatMap((fault) => {
    const steps = stepsOf(fault, cast);
    const story = steps && { ...base, steps: [start, ...steps], until: at(70 + startupMs / 1_000) };
    // A property that waits for something may be violated at any later time.
    const hasAnswer = (run: ZabRun): boolean => checks !== 'all' && hasRecovered(run, settings);
    const run = story && played(story, { from: calm?.saved, hasAnswer });
    if (run === null) return [];
    return {
      fault,
      outageUs: lastedUs(run.outages.slice(calm.outages.length), run.endedAtUs),
      elects: run.elections.length > calm.elections.length,
      expiredMs: Math.max(0, ...expiredIn(run).map(({ grantedMs }) => grantedMs)),
      losesWrites: losesData(run),
      properties: run.properties,
    };
  });
  const lost = { ...base, steps: [start, { at: at(0), powerOff: leader }], until: at(boundS) };
  return { calm, outcomes, isAlone, knownBug, loseLeader: () => afterCalm(lost) };
}
