/** No attempt meets the restart that made a server read a damaged file, or the crash that chose the leader. Replays find such faults. */
import { outagesOf } from '../../../scenarios/run/outages/outages.ts';
import { waitsOf } from '../../../scenarios/run/outages/lateServers.ts';
import { type Budget, experiment, needed, type Replay, replayed } from '../../../scenarios/run/experiment.ts';
import { playStory } from '../../../scenarios/run/play.ts';
import type { ResolvedScenario, RunDescription } from '../../../scenarios/story/resolve/resolved.ts';
import type { Fault } from '../../../sim/index.ts';
import { isEnd } from '../../../sim/faults/fault.ts';
import type { Line } from '../../../scenarios/run/narration/line.ts';
import { concerns, type FaultSpan, isOfProcess } from './faultsInEffect.ts';

/** Takes the place of a fault, because the next step may count its time from it. */
const NOTHING = { do: 'fault', fault: { kind: 'release', name: 'no hold' } } as const;

/**
 * @param wait - It lasts to the end: that of one server, or of all.
 * @returns The `named` lines, and those of the other faults without which it does not.
 */
export function neededLines(
  { run }: ResolvedScenario,
  wait: { readonly server: number | null; readonly fromUs: number; readonly untilUs: number },
  {
    spans,
    planned,
    named,
  }: { spans: readonly FaultSpan[]; planned: ReadonlyMap<Line, Fault | undefined>; named: readonly Line[] },
  budget: Budget,
): readonly Line[] {
  // What is done to a stopped server would act differently on a running one, so it belongs to the stop.
  const stops = spans.filter(
    ({ line, untilUs }) => isOfProcess(line) && planned.has(line) && untilUs < wait.untilUs,
  );
  const unitOf = (line: Line): Fault | undefined => {
    const { process = 0 } = line.params as { readonly process?: number };
    const stop = stops.findLast(
      (one) => concerns(one, process) && one.line.atUs <= line.atUs && line.atUs < one.untilUs,
    );
    return planned.get(stop?.line ?? line);
  };
  // A step that found its server down, or its disk already slow, has no span, but would act in a replay.
  const idle = [...planned.keys()].filter(
    (line) =>
      line.id === 'line.step' &&
      !isEnd(planned.get(line) ?? NOTHING.fault) &&
      /^(?:kill|powerOff|restart|pause|hang|disk)$/.test(line.params.verb),
  );
  const units = new Map(
    [...idle.toReversed(), ...spans.map(({ line }) => line)].map((line) => [line, unitOf(line)]),
  );
  const namedUnits = named.map(unitOf);
  const unnamed = [...new Set(units.values())].flatMap((unit) =>
    namedUnits.includes(unit) ? [] : (unit ?? []),
  );
  const linesOf = (some: readonly (Fault | undefined)[]) =>
    [...units].flatMap(([line, unit]) => (unit && some.includes(unit) ? line : []));
  const replay: Replay<RunDescription> = (story, eventsMax) => {
    const played = playStory(
      { run: { ...story, untilUs: wait.untilUs } },
      { eventsMax, parts: { isUnchecked: true } },
    );
    const last =
      wait.server === null
        ? outagesOf(played.run).outages.at(-1)
        : waitsOf(played.run).findLast(({ server }) => server === wait.server);
    const lastsToEnd = last !== undefined && (last.untilUs ?? wait.untilUs) === wait.untilUs;
    const isAsLong = lastsToEnd && 2 * last.fromUs <= wait.fromUs + wait.untilUs;
    return replayed(played, isAsLong && !played.isCutShort && played.failure === null);
  };
  const areEnough = (kept: readonly Fault[]): boolean => {
    const gone = linesOf(unnamed.filter((unit) => !kept.includes(unit))).map((line) => planned.get(line));
    const steps = run.steps.map((step) =>
      step.action.do === 'fault' && gone.includes(step.action.fault) ? { ...step, action: NOTHING } : step,
    );
    return experiment(run, (story) => ({ ...story, steps }), { replay, budget }) === 'remains';
  };
  const kept = unnamed.length === 0 || areEnough([]) ? [] : needed(unnamed, areEnough);
  return [...named, ...linesOf([...namedUnits, ...(budget.hasRunOut ? [] : kept)])];
}
