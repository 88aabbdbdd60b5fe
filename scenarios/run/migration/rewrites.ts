/** The rules of formats 1 and 2 that no added step can bring back. Where a run shows that one of them matters, the story is rewritten. */
import type { Client } from '../../../model/client/clientState.ts';
import { throws } from '../../../sim/data/thrown.ts';
import { type Fault, hindranceOf, isEnd, type TimedFault } from '../../../sim/faults/fault.ts';
import { NO_HITS } from '../../../sim/faults/hits.ts';
import { plannedFaults } from '../../../sim/faults/injectFault.ts';
import { resolveTargets } from '../../../sim/faults/resolveTargets.ts';
import { targetsIn } from '../../../sim/faults/targets.ts';
import type { AuthoredStep } from '../../story/authored/authoredStep.ts';
import type { Scenario } from '../../story/authored/scenario.ts';
import { asWritten } from '../../story/origin.ts';
import { actionIn, changed, replaced, stepOf, verbOf, withEnsemble } from '../../story/parts.ts';
import { castOf, resolveScenario } from '../../story/resolve/resolve.ts';
import type { ResolvedScenario } from '../../story/resolve/resolved.ts';
import { faultsBehind, resolveSteps } from '../../story/resolve/resolveSteps.ts';
import { isRest } from '../../story/resolve/targets.ts';
import { applySettings } from '../../story/settings.ts';
import { micros } from '../../story/syntax/latencyText.ts';
import { duration } from '../../text/format.ts';
import { ScenarioError } from '../../text/mistakes/scenarioError.ts';
import type { ZabRun } from '../runWith.ts';
import { kernelOf } from '../waiting/obstacles.ts';
import { sourcesOf } from './sources.ts';

/** Is asked after each event. @returns The story to play instead; null while this one needs no change. */
type Rewrite = (run: ZabRun) => Scenario | null;

export const rewritesOf = (story: Scenario, resolved: ResolvedScenario): readonly Rewrite[] => [
  ...story.steps.flatMap((step, index) =>
    'every' in step && 'for' in step ? ofRepetition(story, resolved, index) : [],
  ),
  ofTheRest(story, resolved),
  (run) => afterSettle(story, resolved, run),
  (run) => withLostRequests(story, run),
  (run) => withBoundPorts(story, resolved, run),
];

/** A repeated fault kept the servers that its roles first stood for. If its last end came after `until`, none of its ends happened. */
function ofRepetition(story: Scenario, { run: { untilUs } }: ResolvedScenario, index: number): Rewrite[] {
  const step = story.steps[index] as Extract<AuthoredStep, { readonly every: unknown }>;
  const unfolded = resolveSteps(story.steps, castOf(story)).steps.filter(({ path }) => path[1] === index);
  const neverEnds =
    story.recorded === undefined && unfolded.some(({ isEnd, atUs }) => isEnd && (atUs ?? 0) > untilUs);
  const lasting = neverEnds ? changed(step, { for: undefined }) : step;
  const targets = unfolded.flatMap(({ step: { action } }) =>
    action.do === 'fault' ? faultsBehind(action.fault).flatMap(targetsIn).map(String) : [],
  );
  const names = [...new Set(targets)].filter((name) => name.includes('/') && !name.startsWith('the others'));
  if (names.length === 0 || step.times === 1) return neverEnds ? [() => replaced(story, index, lasting)] : [];
  const fromUs = micros(step.from ?? step.every);
  const first = stepOf({ at: duration(fromUs) }, { ...actionIn(lasting), optional: true });
  const moment = { from: duration(fromUs + micros(step.every)), times: step.times - 1, optional: true };
  return [
    (run) => {
      const { hits } = kernelOf(run.world);
      if (!names.every((name) => hits.byName[name]?.[0])) return null;
      const found = names.map((name) => hits.byName[name]?.[0] ?? []);
      const verb = verbOf(step);
      const written = [actionIn(step)[verb]].flat();
      const servers = written.flatMap((target) =>
        typeof target === 'number' || (isRest(target) && written.length > 1) ? target : (found.shift() ?? []),
      );
      const pinned = replaced(story, index, first, changed(lasting, { ...moment, [verb]: servers }));
      if (!throws(ScenarioError, () => resolveScenario(pinned))) return pinned;
      // A role has found nobody, so the repetitions did nothing. A `then` still counts from the last of them.
      const next = story.steps[index + 1];
      const alone = replaced(story, index, first);
      if (next === undefined || !('then' in next)) return alone;
      const at = duration(fromUs + moment.times * micros(step.every) + micros(next.then));
      return replaced(alone, index + 1, stepOf({ at }, actionIn(next)));
    },
  ];
}

/** `the rest` are the servers that the last faults have spared. Faults that the migration has added, or given ids, must not count. */
function ofTheRest(story: Scenario, resolved: ResolvedScenario): Rewrite {
  const sources = sourcesOf(resolved);
  let hit = NO_HITS.faults;
  return (run) => {
    const world = kernelOf(run.world);
    const fault = run.world.seen.find(({ kind }) => kind === 'fault')?.data as Fault | undefined;
    if (!fault || isEnd(fault) || hindranceOf(fault) === 'nothing') return null;
    // What a trigger or a recorded input has caused has no step here.
    const asked = plannedFaults.get(fault);
    const step = asked && sources.get(asked);
    if (!step || !isRest(actionIn(asWritten(step))[verbOf(step)])) {
      hit = world.hits.faults;
      return null;
    }
    const verb = verbOf(step);
    if (!isRest(actionIn(step)[verb]) || hit === world.hits.faults) return null;
    const before = kernelOf(run.fork().world);
    before.hits = { ...NO_HITS, faults: hit };
    const servers = resolveTargets(before, asked, undefined).flatMap((found) =>
      'process' in found ? found.process : [],
    );
    return servers.length > 0 && servers.every((id) => typeof id === 'number')
      ? replaced(story, story.steps.indexOf(step), changed(step, { [verb]: servers }))
      : null;
  };
}

/** `settle` cancelled the ends of all faults that had waited for an event, also of those that it left in force. */
function afterSettle(
  story: Scenario,
  { run: { steps }, asked }: ResolvedScenario,
  run: ZabRun,
): Scenario | null {
  if (!run.world.seen.some(({ kind, data }) => kind === 'fault' && (data as Fault).kind === 'settle'))
    return null;
  const end = run.stepsLeft.find(
    ({ moment, action }) =>
      moment.kind === 'when' && action.do === 'fault' && (action.fault as TimedFault).$for === 'over',
  );
  const index = (end && asked?.sources?.[steps.indexOf(end)]) ?? -1;
  const step = story.steps[index];
  return step ? replaced(story, index, changed(step, { for: undefined })) : null;
}

/** A request that named no server was lost at the first server that did not accept its client. */
function withLostRequests(story: Scenario, run: ZabRun): Scenario | null {
  const world = kernelOf(run.world);
  const { process } = world.setting.input;
  if (process < 0 || world.setting.servers.includes(process)) return null;
  const { handle } = (world.states().stateOf(process) ?? {}) as Partial<Client>;
  return handle?.queue.first()?.waits === 'again' ? withEnsemble(story, { clientWaits: false }) : null;
}

/** A server bound its ports although its name was lost, or its own line said `localhost`. */
function withBoundPorts(
  story: Scenario,
  { run: { ensemble } }: ResolvedScenario,
  { world }: ZabRun,
): Scenario | null {
  const isUnbound = world.seen.some(
    ({ kind, data }) =>
      kind === 'bindFailed' ||
      (kind === 'portBound' && (data as { readonly address: string }).address === 'loopback'),
  );
  // Beside `ownAddress`, the older formats bound ports, too.
  if (!isUnbound || ensemble.quorumListenOnAllIPs || story.steps.some((step) => 'ownAddress' in step))
    return null;
  const listening = applySettings(story, ['quorumListenOnAllIPs=true']);
  // The model does not know what peers make of a `localhost` that such a server tells them.
  return story.ensemble.zooCfg === undefined
    ? listening
    : { ...listening, notSimulated: [...(story.notSimulated ?? []), 'binding'] };
}
