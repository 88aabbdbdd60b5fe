/** Runs a story without a trace and measures what its clients saw: waits, lost sessions, lost writes. */
import { counterOf, type EnsembleServer, quorumSystemOf } from '../../../model/index.ts';
import { isAbout, properties as builtIn } from '../../../model/properties/all.ts';
import { AssertionError, type ProcessId } from '../../../sim/index.ts';
import type { Scenario } from '../../../scenarios/story/authored/scenario.ts';
import { resolveScenario } from '../../../scenarios/story/resolve/resolve.ts';
import type { ResolvedScenario } from '../../../scenarios/story/resolve/resolved.ts';
import { clip } from '../../../scenarios/story/syntax/time.ts';
import { ScenarioError } from '../../../scenarios/text/mistakes/scenarioError.ts';
import {
  type Chronicle,
  chronicleOf,
  type ElectionEntry,
  isVerdict,
} from '../../../scenarios/run/chronicle.ts';
import { type AnsweredWrite, treeHas, writesAnsweredIn } from '../../../scenarios/run/answeredWrites.ts';
import { lacks } from '../../../scenarios/run/harm/lostWrite.ts';
import { serverAt } from '../../../scenarios/run/serverFacts.ts';
import {
  type ExpectationResult,
  expectationsOf,
} from '../../../scenarios/run/expectations/expectationResult.ts';
import {
  isOutageRecord,
  type Outage,
  outagesOf,
  type RivalLeaders,
} from '../../../scenarios/run/outages/outages.ts';
import { beginRun } from '../../../scenarios/run/run.ts';
import { beginOrResume, type SavedStates, withSaved } from '../../../scenarios/run/savedStates.ts';
import type { RunResult } from '../../../scenarios/run/runResult.ts';
import type { RunParts, ZabRun } from '../../../scenarios/run/runWith.ts';
import { type DiscardedSpan, discardedBy, type History } from '../disks/histories.ts';
import { type LateServer, waitsOf } from '../../../scenarios/run/outages/lateServers.ts';
import { eventsLeftOut, playInStages } from './stages.ts';
import type { Effect, Fate } from './texts.ts';
import { endAheadOf, isProcedure } from '../../../scenarios/run/steadyEnd.ts';
import { type SessionFate, sessionsOf, sessionsProperty } from './sessionRecord.ts';
import { type Budget, reaches, type Replay } from '../../../scenarios/run/experiment.ts';
import { FIRST_ELECTION_US } from '../../../scenarios/run/outages/firstElection.ts';
import { continued } from '../../../scenarios/run/continuation.ts';
import { UNTIL_AFTER_LAST_STEP_US } from '../../../scenarios/story/resolve/resolveListed.ts';

/** Waits shorter than this are part of every election. */
export const NOTICEABLE_US = 3_000_000;

export interface Measured {
  readonly outages: readonly Outage[];
  readonly rivalLeaders: readonly RivalLeaders[];
  /** Those of `waits` that are noticeable. */
  readonly lateServers: readonly LateServer[];
  readonly waits: readonly LateServer[];
  readonly endedAtUs: number;
  readonly events: number;
  /** The events so far, at fixed shares of the story's time. */
  readonly eventsByStage: readonly number[];
  /** Set if the run has ended before the story, since it had its answer. */
  readonly isPartial?: true;
  /** Set if that was asked for: states of the run, at which a change of its steps can begin. */
  readonly saved?: SavedStates;
  /** Time in outages. */
  readonly outageUs: number;
  /** The part of it in which no quorum of servers ran and was connected. */
  readonly withoutQuorumUs: number;
  /** The rest of it, and the time in which late servers did not serve. */
  readonly avoidableUs: number;
  readonly elections: readonly ElectionEntry[];
  /** In the order in which they were violated. */
  readonly violations: readonly { readonly property: string; readonly atUs: number }[];
  readonly properties: RunResult['properties'];
  readonly expectations: readonly ExpectationResult[];
  readonly sessions: readonly SessionFate[];
  readonly writes: Chronicle['writes'];
  /** Transactions from before the story that may have been answered, and that its first leader lacks. */
  readonly discarded: readonly DiscardedSpan[];
  /** The servers that run at the end. */
  readonly running: readonly ProcessId[];
  /** Set if that was looked for: the answered writes that a last leader lacks; of a path, the last of each side. `name` has the value, if there are several. */
  readonly lost?: readonly (Fate & Readonly<Record<'path' | 'name', string>>)[];
  /** Set if that was looked for, and the run ends within an outage or a wait that would end by itself: an `until` that shows its end. */
  readonly cutShort?: { readonly problem: 'outage' | 'late'; readonly untilUs: number };
}

const sum = (times: readonly number[]): number => times.reduce((total, us) => total + us, 0);

/** @param servers - By default all. */
export const waitedUs = (waits: readonly LateServer[], servers?: readonly ProcessId[]): number =>
  sum(
    waits
      .filter(({ server }) => servers?.includes(server) ?? true)
      .map(({ fromUs, untilUs }) => untilUs - fromUs),
  );

export const lastedUs = (spans: readonly Pick<Outage, 'fromUs' | 'untilUs'>[], endedAtUs: number): number =>
  sum(spans.map(({ fromUs, untilUs }) => (untilUs ?? endedAtUs) - fromUs));

/** @returns The time in the outages that are printed. */
export const shownOutageUs = ({ outages, endedAtUs }: Pick<Measured, 'outages' | 'endedAtUs'>): number =>
  lastedUs(
    outages.filter(
      (one) => one.cause.kind !== 'firstElection' || lastedUs([one], endedAtUs) >= FIRST_ELECTION_US,
    ),
    endedAtUs,
  );

/** @param late - The servers whose waits are meant; empty: the outages. @returns Whether one of them lasts to the end of the run. */
const isOpenIn = (
  { outages, waits, endedAtUs }: Pick<Measured, 'outages' | 'waits' | 'endedAtUs'>,
  late: readonly ProcessId[],
): boolean =>
  late.length === 0
    ? outages.at(-1)?.untilUs === null
    : waits.some(({ server, untilUs }) => late.includes(server) && untilUs === endedAtUs);

/** Whether an outage, or the wait of a server, lasts to the end of the run. */
export const isStuck = (run: Measured): boolean =>
  isOpenIn(run, []) || run.lateServers.some(({ untilUs }) => untilUs === run.endedAtUs);

/** What a change does to the outages, or to the waits of these servers. One that lasts to the end has no length. */
export function timesOf(before: Measured, after: Measured, late: readonly ProcessId[]): Effect {
  // A slow first election is compared with the quick one, not with none.
  const [first] = before.outages;
  const isSlowStart =
    first?.cause.kind === 'firstElection' && shownOutageUs({ ...before, outages: [first] }) > 0;
  const outageUs: typeof shownOutageUs = (run) =>
    isSlowStart ? lastedUs(run.outages, run.endedAtUs) : shownOutageUs(run);
  const endedUs = ({ outages, waits, endedAtUs }: Measured): number =>
    late.length === 0
      ? outageUs({ outages: outages.filter(({ untilUs }) => untilUs !== null), endedAtUs })
      : waitedUs(
          waits.filter(({ untilUs }) => untilUs < endedAtUs),
          late,
        );
  const [wasOpen, isOpen] = [isOpenIn(before, late), isOpenIn(after, late)];
  const open = wasOpen ? (isOpen ? 'both' : 'before') : 'after';
  return { beforeUs: endedUs(before), afterUs: endedUs(after), late, ...((wasOpen || isOpen) && { open }) };
}

/** What a run of the same story with all properties has found. */
export type Checked = Pick<RunResult, 'events' | 'endedAtUs' | 'properties' | 'expectations'>;

/** For a run that is only looked at. */
export const UNCHECKED = { isUnchecked: true, isIncomparable: true } as const;

/** The built-in properties take half of the time of a run, and change none of its events. */
const CHECKS = {
  all: { properties: [sessionsProperty] },
  losses: {
    isUnchecked: true,
    properties: [...builtIn.filter(({ name }) => isAbout(name, 'loss')), sessionsProperty],
  },
  none: { isUnchecked: true, properties: [sessionsProperty] },
} as const satisfies Record<string, RunParts>;

export interface MeasureOptions {
  readonly looksAhead?: boolean;
  /** The properties whose violations it has; all by default. */
  readonly checks?: keyof typeof CHECKS;
  /** Its verdicts take the place of the run's own. */
  readonly checked?: Checked | undefined;
  /** Ends the run early. Its budget still pays for the whole story, so that it limits how many stories are tried. */
  readonly hasAnswer?: (run: ZabRun) => boolean;
  /** Whether to save the state at the end of a stage. */
  readonly saves?: (run: ZabRun, last: ZabRun | undefined) => boolean;
  /** States of a story that is the same up to some time. */
  readonly from?: SavedStates | undefined;
}

/** @returns Null if the story is invalid, or needs more events than the budget has. */
export function measure(story: Scenario, budget: Budget, options: MeasureOptions = {}): Measured | null {
  const { looksAhead = false, checks = 'all', hasAnswer, saves } = options;
  if (budget.events <= 0) return null;
  try {
    const given = resolveScenario(story);
    const resolved = { ...given, run: withSaved(given.run, options.from) };
    const run = beginOrResume(resolved.run, { ...CHECKS[checks], stopsLoops: true, isIncomparable: true });
    const states: ZabRun[] = [];
    const staged = playInStages(run, resolved.run.untilUs, budget.events, () => {
      if (run.waits.length === 0 && saves?.(run, states.at(-1)) === true) states.push(run.fork());
      return hasAnswer?.(run) ?? false;
    });
    let isWhole = staged.end === 'reached';
    // A change that only holds up a procedure has not prevented the outages of its later steps.
    while (isWhole && !looksAhead && isProcedure(story) && run.isStepDue(Infinity))
      isWhole = reaches(run, run.nextUs + UNTIL_AFTER_LAST_STEP_US, budget.events);
    budget.events -= run.world.eventCount + eventsLeftOut(staged);
    if (!isWhole && staged.end !== 'answered') return null;
    const whole = {
      ...measured(resolved, run, staged.eventsByStage, options.checked),
      ...(states.length > 0 && { saved: { story: resolved.run, states } }),
    };
    if (!isWhole) return { ...whole, isPartial: true };
    return looksAhead ? withCutShort({ ...whole, lost: lostIn(resolved, whole) }, run) : whole;
  } catch (error) {
    if (error instanceof ScenarioError || error instanceof AssertionError) return null;
    throw error;
  }
}

/**
 * For the story itself, which is compared with its changes.
 *
 * @param checked - Spares the properties. A capsule may have played differently from its story, which is then checked, too.
 */
export function measureAsGiven(story: Scenario, budget: Budget, checked?: Checked): Measured | null {
  const { events } = budget;
  const options = { looksAhead: true, saves: isWorthSaving };
  if (checked !== undefined) {
    const run = measure(story, budget, { ...options, checks: 'none', checked });
    if (run === null || (run.events === checked.events && run.endedAtUs === checked.endedAtUs)) return run;
    budget.events = events;
  }
  return measure(story, budget, options);
}

/** Fewer are played again in no time. */
const EVENTS_BETWEEN_STATES = 4_000;

const isWorthSaving = ({ world }: ZabRun, last: ZabRun | undefined): boolean =>
  world.eventCount - (last?.world.eventCount ?? 0) >= EVENTS_BETWEEN_STATES;

/** @returns The run of a measured story at a time, without the built-in properties. */
export function runAt({ run: story }: ResolvedScenario, { saved }: Measured, atUs: number): ZabRun {
  const run = beginOrResume({ ...withSaved(story, saved), untilUs: atUs }, UNCHECKED);
  run.advance(atUs);
  return run;
}

/** Plays the story again, if it loses something. */
function lostIn(resolved: ResolvedScenario, whole: Measured): NonNullable<Measured['lost']> {
  if (!whole.violations.some(({ property }) => isAbout(property, 'loss'))) return [];
  const run = beginRun(resolved, UNCHECKED);
  const answers: AnsweredWrite[] = [];
  const stopped = resolved.run.ensemble.servers.flatMap(({ id }) => (whole.running.includes(id) ? [] : id));
  const lastTrees = new Map<ProcessId, Parameters<typeof lacks>[0]>();
  while (run.step(whole.endedAtUs)) {
    answers.push(...run.world.seen.flatMap(writesAnsweredIn));
    for (const { id, database } of stopped.flatMap((one) => serverAt(run.world.states(), one) ?? []))
      lastTrees.set(id, database.tree);
  }
  const servers = whole.running.flatMap((id) => serverAt(run.world.states(), id) ?? []);
  const leaders = servers.filter(
    ({ id, role }) => ['leading', 'standalone'].includes(role.kind) || id === whole.elections.at(-1)?.leader,
  );
  const lost = answers.filter((write) => leaders.some(({ database }) => lacks(database.tree, write)));
  const fates = lost.map((write) => {
    const { path, data } = write;
    const isContested = data !== null && lost.some((other) => other.path === path && other.data !== data);
    return {
      path,
      name: isContested ? `${path} = ${clip(data)}` : path,
      isDeletion: write.type === 'delete',
      holders: servers.filter(({ database }) => !lacks(database.tree, write)).map(({ id }) => id),
      stopped: [...lastTrees].flatMap(([id, tree]) => (treeHas(tree, write) ? id : [])),
    };
  });
  return [...new Map(fates.map((one) => [`${one.path} ${keyOfFate(one)}`, one])).values()];
}

export const keyOfFate = ({ isDeletion, holders, stopped }: Fate): string =>
  [isDeletion, holders, stopped].join(' ');

/** Continues the run, if it has ended within an outage or a wait. */
function withCutShort(whole: Measured, run: ZabRun): Measured {
  const late = whole.lateServers.flatMap(({ server, untilUs }) =>
    untilUs === whole.endedAtUs ? [server] : [],
  );
  if (late.length === 0 && !isOpenIn(whole, [])) return whole;
  const { untilUs, isSteady } = endAheadOf(run);
  if (!isSteady) return whole;
  const ahead = continued(run, Infinity);
  ahead.advance(untilUs);
  const later = { outages: outagesOf(ahead).outages, waits: waitsOf(ahead), endedAtUs: untilUs };
  const isOver = !isOpenIn(later, []) && !isOpenIn(later, late);
  return isOver ? { ...whole, cutShort: { problem: late.length === 0 ? 'outage' : 'late', untilUs } } : whole;
}

/** For an experiment. @param remains - Whether a run still has the problem. */
export const measuring =
  (remains: (run: Measured) => boolean, options?: MeasureOptions): Replay<Scenario> =>
  (story, eventsMax) => {
    const left = { events: eventsMax };
    const run = measure(story, left, options);
    return { fails: run && remains(run), events: eventsMax - left.events, isCutShort: left.events < 0 };
  };

function measured(
  resolved: ResolvedScenario,
  run: ZabRun,
  eventsByStage: readonly number[],
  checked?: Checked,
): Measured {
  const { nowUs: endedAtUs, eventCount: events } = run.world;
  const { outages, rivalLeaders } = outagesOf(run);
  const { elections, writes } = chronicleOf(run);
  const properties =
    checked?.properties ?? run.verdicts().filter((one) => isVerdict(one) && !isOutageRecord(one));
  const expectations = checked?.expectations ?? expectationsOf(resolved, run);
  const waits = waitsOf(run);
  const lateServers = waits.filter(({ fromUs, untilUs }) => untilUs - fromUs > NOTICEABLE_US);
  const outageUs = lastedUs(outages, endedAtUs);
  const withoutQuorumUs = sum(outages.map((outage) => outage.withoutQuorumUs));
  const violations = properties.flatMap(({ name, mood, held, found }) =>
    mood === 'sometimes' || held ? [] : [{ property: name, atUs: found?.atUs ?? endedAtUs }],
  );
  return {
    outages,
    rivalLeaders,
    lateServers,
    waits,
    endedAtUs,
    events,
    eventsByStage,
    outageUs,
    withoutQuorumUs,
    avoidableUs: outageUs - withoutQuorumUs + waitedUs(lateServers),
    elections,
    violations: violations.toSorted((a, b) => a.atUs - b.atUs),
    properties,
    expectations,
    sessions: sessionsOf(run),
    running: resolved.run.ensemble.servers.flatMap(({ id }) => (run.world.isUp(id) ? id : [])),
    writes,
    discarded: discardedIn(resolved.run.ensemble.servers, elections[0]?.leader),
  };
}

function discardedIn(
  servers: readonly EnsembleServer[],
  firstLeader: ProcessId | undefined,
): readonly DiscardedSpan[] {
  const histories = servers.map(({ id, disk: { zxid = 0, log } = {} }): History => {
    const spans = log ?? (zxid > 0 ? [{ from: zxid - Math.max(0, counterOf(zxid) - 1), to: zxid }] : []);
    return { id, base: (spans[0]?.from ?? 1) - 1, spans, isUnknown: spans.length === 0 };
  });
  const leader = histories.find(({ id }) => id === firstLeader);
  if (leader === undefined) return [];
  return discardedBy(leader, histories, quorumSystemOf(servers)).filter(({ mayBeAnswered }) => mayBeAnswered);
}
