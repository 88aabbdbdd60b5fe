/** What became of a run: who leads, what each server is, and which expectations and properties held. */
import {
  type BugMode,
  electedLeader,
  lastLoggedZxid,
  type Phase,
  type Release,
  type ServerState,
  serverMode,
  type VariantName,
  type Zxid,
} from '../../model/index.ts';
import type { Judgement, ProcessId, PropertyVerdict } from '../../sim/index.ts';
import { chronicleOf, type ElectionEntry, isVerdict, type SyncEntry } from './chronicle.ts';
import {
  type ExpectationResult,
  expectationText,
  toldExpectation,
} from './expectations/expectationResult.ts';
import type { AuthoredMode } from '../story/authored/authoredExpectation.ts';
import type { Expectation, ResolvedScenario, RunDescription } from '../story/resolve/resolved.ts';
import type { ScenarioWarning } from '../text/mistakes/scenarioError.ts';
import { isOutageRecord, type Outage, outagesOf, type RivalLeaders } from './outages/outages.ts';
import type { ZabRun } from './runWith.ts';
import { modeOf, phaseOf, serverAt, type ZabStates } from './serverFacts.ts';
import { unfiredWarnings } from './unfired.ts';

export interface RunResult {
  readonly scenario: string;
  readonly seed: string;
  /** 16 hexadecimal digits. */
  readonly digest: string;
  readonly events: number;
  readonly endedAtUs: number;
  /** The server that is LEADING with the votes of a quorum, or null. */
  readonly leader: ProcessId | null;
  readonly servers: readonly ServerResult[];
  /** Leaders that a quorum accepted, in their order. */
  readonly elections: readonly ElectionEntry[];
  /** How learners were synchronised, in that order. */
  readonly syncs: readonly SyncEntry[];
  /** When no write could succeed. */
  readonly outages: readonly Outage[];
  /** When several servers called themselves leader. */
  readonly rivalLeaders: readonly RivalLeaders[];
  readonly expectations: readonly ExpectationResult[];
  readonly properties: readonly PropertyVerdict[];
  /** What is doubtful about the story. */
  readonly warnings: readonly ScenarioWarning[];
  /** Whether the outcome depends on bugs that are open in every release, where that was looked at (`withOpenBugs`). */
  readonly bugs?: OpenBugs;
  /** By violated property: the bug of the release behind it, where one was looked for and found (`withKnownBugs`). */
  readonly knownBugs?: Readonly<Record<string, KnownBug>>;
  /** All expectations met, and no property broken but those that the story expects to break. */
  readonly isOk: boolean;
}

export interface KnownBug {
  /**
   * Its JIRA id; where none is known, the name of the rule in docs/releases.md. Several where only their fixes together
   * help.
   */
  readonly names: readonly string[];
  /** The first modelled release with all of these fixes; null: none has them. */
  readonly fixedIn: Release | null;
}

/** Bugs that are open in every release of ZooKeeper. */
export interface OpenBugs {
  /** How the story ran. */
  readonly mode: BugMode;
  /** The bugs on which the outcome depends; empty: it is the same with and without them. */
  readonly outcomeDependsOn: readonly VariantName[];
}

/** Null where the server is down. */
export interface ServerResult {
  readonly id: ProcessId;
  readonly up: boolean;
  readonly paused: boolean;
  readonly state: ServerState | null;
  readonly mode: AuthoredMode | null;
  readonly phase: Phase | null;
  readonly acceptedEpoch: number | null;
  readonly currentEpoch: number | null;
  readonly lastProcessedZxid: Zxid | null;
  readonly lastLoggedZxid: Zxid | null;
}

/** What became of a run that has come to its end, or as far as it has come. */
export function resultOf(scenario: ResolvedScenario, run: ZabRun): RunResult {
  const { world } = run;
  const states = world.states();
  const verdicts = run.verdicts().filter((verdict) => isVerdict(verdict) && !isOutageRecord(verdict));
  const { elections, syncs } = chronicleOf(run);
  const expectedBreaches = breachesOf(scenario.run);
  const expectations = [...judged(scenario, run.judgements), ...breachesExpected(scenario, verdicts)];
  const isUnexpected = ({ name, mood, held }: PropertyVerdict): boolean =>
    mood !== 'sometimes' && !held && !expectedBreaches.includes(name);
  return {
    scenario: scenario.name,
    seed: scenario.run.seed,
    digest: world.digest(),
    events: world.eventCount,
    endedAtUs: world.nowUs,
    leader: electedLeader(states),
    servers: scenario.run.ensemble.servers.map(({ id }) => serverResult(states, id)),
    elections,
    syncs,
    ...outagesOf(run),
    expectations,
    properties: verdicts,
    warnings: [...scenario.warnings, ...unfiredWarnings(scenario.run, states)],
    isOk: expectations.every(({ met }) => met) && !verdicts.some(isUnexpected),
  };
}

function serverResult(states: ZabStates, id: ProcessId): ServerResult {
  const server = serverAt(states, id);
  const state = serverMode(server);
  const isUp = { id, up: server !== null, paused: states.isPaused(id), state };
  if (server === null)
    return {
      ...isUp,
      mode: null,
      phase: null,
      acceptedEpoch: null,
      currentEpoch: null,
      lastProcessedZxid: null,
      lastLoggedZxid: null,
    };
  return {
    ...isUp,
    mode: modeOf(server),
    phase: phaseOf(server),
    acceptedEpoch: server.acceptedEpoch,
    currentEpoch: server.currentEpoch,
    lastProcessedZxid: server.database.lastProcessedZxid,
    lastLoggedZxid: lastLoggedZxid(server),
  };
}

/** @returns The properties that a story expects to break: at its end, or where an expectation says so. */
export const breachesOf = (run: Pick<RunDescription, 'breaks' | 'steps'>): readonly string[] => [
  ...run.breaks,
  ...run.steps.flatMap(({ action }) =>
    action.do === 'expect' && action.expectation.kind === 'breaks' ? action.expectation.properties : [],
  ),
];

/** In the order of the story; one that has an interval as often as it was judged. */
function judged(
  scenario: ResolvedScenario,
  judgements: readonly Judgement<Expectation>[],
): readonly ExpectationResult[] {
  return scenario.run.steps.flatMap(({ action }): readonly ExpectationResult[] => {
    if (action.do !== 'expect') return [];
    const { expectation } = action;
    const ours = judgements.filter((judgement) => judgement.expectation === expectation);
    if (ours.length > 0) return ours.map((judgement) => toldExpectation(scenario, judgement));
    const text = expectationText(scenario, expectation, scenario.run.untilUs);
    const unjudged = { id: 'unjudged.neverCame', params: {} } as const;
    return [{ text, met: false, found: null, unjudged, atUs: null }];
  });
}

/** A property that a story expects to break must break: else the story has lost its point. */
function breachesExpected(
  { run }: ResolvedScenario,
  verdicts: readonly PropertyVerdict[],
): readonly ExpectationResult[] {
  return run.breaks.map((property) => {
    const found = verdicts.find(({ name }) => name === property)?.found ?? null;
    const text = { id: 'expect.broken', params: { property } } as const;
    const held = { id: 'expect.holds', params: { properties: [property] } } as const;
    return {
      text,
      met: found !== null,
      found: found === null ? held : null,
      unjudged: null,
      atUs: found?.atUs ?? null,
    };
  });
}
