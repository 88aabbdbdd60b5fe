/** The steps of a story, unfolded: one fault or expectation each, for servers that exist, at moments that are known where they can be. */
import type { StartArgument } from '../../../model/index.ts';
import { disturbanceIn, type LaterFault } from '../../../model/client/faults/clientFault.ts';
import type { Action, Fault, Moment, Plain, PlanStep, Target } from '../../../sim/index.ts';
import { duration } from '../../text/format.ts';
import type { Mistake } from '../../text/mistakes/mistakes.ts';
import type { AuthoredExpectation } from '../authored/authoredExpectation.ts';
import type { AuthoredStep } from '../authored/authoredStep.ts';
import { passingFault } from './endOfFault.ts';
import { micros } from '../syntax/latencyText.ts';
import { afterStart } from './resolveMembership.ts';
import type { Expectation } from './resolved.ts';
import { resolveExpectation } from './resolveExpectation.ts';
import { arming, isArming, rejoining } from './resolveClientFaults.ts';
import { verbIn, verbRecords } from '../verbs/all.ts';
import { isPlaced, later, latestUs, momentKey, momentOf, nthMoment, withoutThen } from './resolveMoment.ts';
import { byPlace, clientIn } from './clients.ts';
import type { Text } from '../authored/scenario.ts';
import { type Path, ScenarioError } from '../../text/mistakes/scenarioError.ts';
import { type Cast, clientProcess, numberOf } from './servers.ts';
import { suggest } from '../../text/suggest.ts';
import { TIME_US_MAX } from '../syntax/time.ts';
import { STEPS_MAX, ZNODES_MAX } from '../words/vocabulary.ts';
import type { Fields } from '../intervention/parts.ts';
import { afterWait, waitIn } from '../../../sim/plan.ts';
import { isRest } from './targets.ts';
import { resolveWait } from './resolveWait.ts';

export interface UnfoldedStep {
  readonly step: PlanStep<Expectation>;
  /** Latest time at which it happens, null if only the run will tell. */
  readonly atUs: number | null;
  /** Where its moment stands in the story. */
  readonly path: Path;
  /** What the author says of an expectation. */
  readonly text: Text | undefined;
  /** Whether it undoes another step, `for` how long that was to last. */
  readonly isEnd: boolean;
  /** The story does not ask for it: a client starts. */
  readonly isImplied?: true;
}

/** The step that ends a fault with `for`. The plan of a run lacks it if it comes after the end of the story. */
export const endsOfFaults = new WeakMap<Fault, PlanStep<Expectation>>();

/**
 * @returns The steps in their order, after them what ends those that last for a while; the latest of their known times; and
 *   the latest time if each wait takes as long as it may.
 * @throws ScenarioError at the first step that cannot be taken.
 */
export function resolveSteps(
  steps: readonly AuthoredStep[],
  first: Cast,
): { readonly steps: readonly UnfoldedStep[]; readonly lastUs: number; readonly slowestUs: number } {
  let cast = first;
  const unfolded: UnfoldedStep[] = [];
  const ends: UnfoldedStep[] = [];
  const coming = clientsComing(steps, cast);
  let previous: Moment | null = null;
  /** As `previous`, if each wait takes as long as it may. */
  let slowest: Moment | null = null;
  let slowestUs = 0;
  steps.forEach((step, index) => {
    const path = ['steps', index];
    const comer = coming.get(index);
    if (comer !== undefined) unfolded.push(clientStart(cast, comer, momentOf(step, cast, path), path));
    const { forUs, apartUs } = isArming(step) ? AT_ONCE : spansOf(step);
    const momentPath = [...path, momentKey(step)];
    const text = 'expect' in step ? step.expect.text : undefined;
    const actions =
      'waitFor' in step
        ? [resolveWait(step, steps.slice(0, index), first)]
        : actionsOf(step, steps, withLateSpares(index, steps, cast), path);
    actions.forEach((action, position) => {
      const moment = nthMoment(momentOf(step, cast, path), position, apartUs);
      const known = withoutThen(moment, previous);
      const wait = waitIn({ moment, action });
      previous = wait === undefined ? known : afterWait(wait);
      slowest = later(withoutThen(moment, slowest), wait?.atMostUs ?? 0);
      const atUs = latestUs(known);
      requireInTime(latestUs(slowest), momentPath);
      if (slowest.kind !== 'when') slowestUs = Math.max(slowestUs, (latestUs(slowest) ?? 0) + (forUs ?? 0));
      const begin = (begun: Action<Expectation>): void => {
        unfolded.push({ step: { moment, action: begun }, atUs, path: momentPath, text, isEnd: false });
      };
      if (forUs === null || action.do !== 'fault') {
        begin(action);
        return;
      }
      const { fault, end } = passingFault(step, action.fault, nameIn(cast, String(ends.length + 1)), forUs);
      begin({ do: 'fault', fault });
      const endPath = [...path, 'for'];
      const endMoment = later(known, forUs);
      requireInTime(latestUs(endMoment), endPath);
      const endStep = { moment: endMoment, action: { do: 'fault', fault: end } } as const;
      endsOfFaults.set(fault, endStep);
      ends.push({ step: endStep, atUs: latestUs(endMoment), path: endPath, text: undefined, isEnd: true });
    });
    cast = afterStart(cast, step);
    const count = unfolded.length + ends.length;
    if (count > STEPS_MAX) {
      const params = { steps: count, stepsMax: STEPS_MAX };
      throw new ScenarioError(path, { id: 'error.tooManySteps', params });
    }
  });
  requireFewZnodes(steps);
  // After a `reconfig`, a server that is not a member ends itself when it restarts.
  if (!steps.some((step) => 'reconfig' in step))
    requireOneFirstStart(unfolded, ({ path: [, index] }) => isPlaced(steps[Number(index)] as AuthoredStep));
  requireHeldNames(unfolded);
  const all = [...keepingArguments(unfolded), ...ends];
  return { steps: all, lastUs: all.reduce((last, { atUs }) => Math.max(last, atUs ?? 0), 0), slowestUs };
}

/** A partition that cuts some servers off from all others also cuts them off from a spare server that may start while it lasts. */
function withLateSpares(index: number, steps: readonly AuthoredStep[], cast: Cast): Cast {
  const step = steps[index];
  if (step === undefined || !('partition' in step) || cast.spare.length === 0) return cast;
  if (step.partition.length > 1 && !step.partition.flat().some(isRest)) return cast;
  const endUs = 'at' in step && step.for !== undefined ? micros(step.at) + micros(step.for) : Infinity;
  const meanwhile = steps.slice(index).filter((other) => !('at' in other) || micros(other.at) < endUs);
  return meanwhile.reduce(afterStart, cast);
}

/** What is expected at the end of a story, as steps of their own. */
export function stepsAtEnd(
  expectations: readonly AuthoredExpectation[],
  cast: Cast,
  untilUs: number,
): readonly UnfoldedStep[] {
  return expectations.map((authored, index) => {
    const path = ['expect', index];
    const expectation = resolveExpectation(authored, cast, path);
    const step = { moment: { kind: 'at', us: untilUs }, action: { do: 'expect', expectation } } as const;
    return { step, atUs: untilUs, path, text: authored.text, isEnd: false };
  });
}

/** Most clients are there from the beginning, before anybody asks anything of them. */
export const clientStarts = (cast: Cast): readonly UnfoldedStep[] =>
  Array.from({ length: cast.clients }, (_, index) => index + 1)
    .filter((client) => !cast.lateClients.includes(client))
    .map((client) => clientStart(cast, client, { kind: 'at', us: 0 }, ['ensemble', 'clients']));

function clientStart(cast: Cast, client: number, moment: Moment, path: Path): UnfoldedStep {
  const fault = { kind: 'start', process: clientProcess(cast, client) } as const;
  const step = { moment, action: { do: 'fault', fault } } as const;
  return { step, atUs: latestUs(moment), path, text: undefined, isEnd: false, isImplied: true };
}

/** @returns By index, the steps with which clients come: of each client the first that names it. */
function clientsComing(steps: readonly AuthoredStep[], cast: Cast): ReadonlyMap<number, number> {
  const coming = new Map<number, number>();
  for (const client of cast.lateClients) {
    const naming = steps.flatMap((step, index) => {
      const named = clientIn(step);
      return 'at' in step && named !== null && numberOf(named, cast) === client ? [{ step, index }] : [];
    });
    const [first] = naming.toSorted((a, b) => byPlace(a.step, b.step));
    if (first !== undefined) coming.set(first.index, client);
  }
  return coming;
}

function requireFewZnodes(steps: readonly AuthoredStep[]): void {
  let found = 0;
  steps.forEach((step, index) => {
    const changes = 'multi' in step ? step.multi.parts : [step];
    const created = changes.filter((change) => 'create' in change).length;
    found += created * ('every' in step ? step.times : 1);
    if (found > ZNODES_MAX)
      throw new ScenarioError(['steps', index], {
        id: 'error.tooManyZnodes',
        params: { found, max: ZNODES_MAX },
      });
  });
}

function requireInTime(us: number | null, path: Path): void {
  if ((us ?? 0) > TIME_US_MAX) throw new ScenarioError(path, tooLate(us ?? 0));
}

const tooLate = (us: number): Mistake => ({ id: 'error.timeTooLong', params: { found: duration(us) } });

/**
 * A server is started once, unless something may have stopped it in between. A second start would find it running and do nothing, which
 * is not what its author meant. A start that is placed within an instant was chosen by a user who has seen what runs there.
 */
function requireOneFirstStart(
  steps: readonly UnfoldedStep[],
  isPlacedStep: (step: UnfoldedStep) => boolean,
): void {
  const started = new Map<number, number>();
  for (const unfolded of steps) {
    const { step, atUs, path } = unfolded;
    if (step.action.do !== 'fault') continue;
    const { fault } = step.action;
    if (faultsBehind(fault).some(({ kind }) => kind === 'kill' || kind === 'powerOff' || kind === 'disk'))
      return;
    if (fault.kind !== 'start' || typeof fault.process !== 'number' || isPlacedStep(unfolded)) continue;
    const earlierUs = started.get(fault.process);
    if (earlierUs !== undefined)
      throw new ScenarioError(path, {
        id: 'error.startedTwice',
        params: { server: fault.process, atUs: earlierUs },
      });
    started.set(fault.process, atUs ?? 0);
  }
}

/** A server keeps its release, its `zoo.cfg` and its startup time when a later start changes something else. Such a start corrects a wrong `myid`. */
function keepingArguments(steps: readonly UnfoldedStep[]): readonly UnfoldedStep[] {
  const latest = new Map<Target, StartArgument>();
  return steps.map((unfolded) => {
    const { moment, action } = unfolded.step;
    if (action.do !== 'fault' || (action.fault.kind !== 'start' && action.fault.kind !== 'restart'))
      return unfolded;
    const { fault } = action;
    const own = fault.argument as StartArgument | undefined;
    if (own === undefined) return unfolded;
    const argument = withKept(own, latest.get(fault.process) ?? {});
    latest.set(fault.process, argument);
    return {
      ...unfolded,
      step: { moment, action: { do: 'fault', fault: { ...fault, argument: argument as Plain } } },
    };
  });
}

function withKept(own: StartArgument, { listeningMs, myid: _wrong, ...kept }: StartArgument): StartArgument {
  // `members` changes only the list. A whole file has a `tickTime`.
  const isList = own.zooCfg !== undefined && own.zooCfg.tickTime === undefined;
  const zooCfg = isList ? { ...kept.zooCfg, ...own.zooCfg } : (own.zooCfg ?? kept.zooCfg);
  const keepsListening = listeningMs !== undefined && own.startupMs === undefined;
  return { ...kept, ...(keepsListening && { listeningMs }), ...own, ...(zooCfg && { zooCfg }) };
}

/** Only what some step holds can be let go. */
function requireHeldNames(steps: readonly UnfoldedStep[]): void {
  if (!steps.some(({ step: { action } }) => action.do === 'fault' && action.fault.kind === 'release')) return;
  const faults = steps.flatMap(({ step: { action }, path }) =>
    action.do === 'fault' ? faultsBehind(action.fault).map((fault) => ({ fault, path })) : [],
  );
  const known = [...new Set(faults.flatMap(({ fault }) => (fault.kind === 'hold' ? [fault.name] : [])))];
  for (const { fault, path } of faults) {
    if (fault.kind !== 'release' || known.includes(fault.name)) continue;
    const params = { name: fault.name, suggestion: suggest(fault.name, known), known };
    throw new ScenarioError([...path.slice(0, 2), 'letGo'], { id: 'error.nothingHeld', params });
  }
}

/** One action for each server that the step names. */
function actionsOf(
  step: AuthoredStep,
  all: readonly AuthoredStep[],
  cast: Cast,
  path: Path,
): readonly Action<Expectation>[] {
  if ('expect' in step) {
    const expectation = resolveExpectation(step.expect, cast, [...path, 'expect']);
    return [{ do: 'expect', expectation }];
  }
  const verb = verbIn(step);
  if (verb === null) throw new TypeError('the shape of a step demands a verb');
  const { takes, effect } = verbRecords[verb];
  const fields: Fields = step;
  const place = { cast, path, verb, step: fields };
  const own = effect(takes.resolve(fields[verb], place), fields, place);
  const healsAll = ('heal' in step && step.heal === 'all') || 'settle' in step;
  const faults = healsAll && all.some((other) => 'isolate' in other) ? [...own, ...rejoining(cast)] : own;
  return (isArming(step) ? arming(step, effectsOf(step, faults, cast, path), cast, path) : faults).map(
    (fault) => ({
      do: 'fault',
      fault,
    }),
  );
}

const nameIn = ({ verb }: Cast, name: string): string => (verb === undefined ? name : `verb ${verb} ${name}`);

const AT_ONCE = { forUs: null, apartUs: 0 };

const spansOf = (step: AuthoredStep): { readonly forUs: number | null; readonly apartUs: number } => ({
  forUs: 'for' in step && step.for !== undefined ? micros(step.for) : null,
  apartUs: 'apart' in step && step.apart !== undefined ? micros(step.apart) : 0,
});

/** @returns The faults of a step and their ends, timed from the request that fires its trigger. */
function effectsOf(
  step: AuthoredStep,
  faults: readonly Fault[],
  cast: Cast,
  [, index]: Path,
): readonly LaterFault[] {
  const { forUs, apartUs } = spansOf(step);
  return faults.flatMap((asked, position) => {
    const afterUs = position * apartUs;
    if (forUs === null) return [{ fault: asked, afterUs }];
    const { fault, end } = passingFault(
      step,
      asked,
      nameIn(cast, `${index} on ${step.on} ${position}`),
      forUs,
    );
    return [
      { fault, afterUs },
      { fault: end, afterUs: afterUs + forUs },
    ];
  });
}

/** @returns A fault, or what it causes if it arms a trigger. */
export function faultsBehind(fault: Fault): readonly Fault[] {
  const armed = disturbanceIn(fault)?.fault;
  const action = armed?.kind === 'arm' ? armed.trigger.action : null;
  return typeof action === 'object' && action !== null ? action.map((later) => later.fault) : [fault];
}
