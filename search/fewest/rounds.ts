/** A change of lists, done with one server in each round: with the order, the gate and the gaps of the user's own steps. */
import { verdictOf } from '../../scenarios/run/account/account.ts';
import { judgeStory } from '../../scenarios/run/judge.ts';
import { withPlainSteps } from '../../scenarios/run/written/procedure.ts';
import type { AuthoredStep } from '../../scenarios/story/authored/authoredStep.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { actionIn, changed, type Fields, momentIn } from '../../scenarios/story/parts.ts';
import { resolveScenario } from '../../scenarios/story/resolve/resolve.ts';
import { micros } from '../../scenarios/story/syntax/latencyText.ts';
import { duration } from '../../scenarios/text/format.ts';
import { ScenarioError } from '../../scenarios/text/mistakes/scenarioError.ts';
import { caught } from '../../sim/data/thrown.ts';
import { EVENTS_MAX } from '../damage/mistake.ts';
import { others } from '../fuzz/disturbances/context.ts';
import { knownUs } from '../shrink/moments.ts';
import { isWorkload, timesOf } from './windows.ts';

/** If the user restarts all servers in one step. */
const GAP_US = 10_000_000;
const MS_US = 1_000;

/** @returns The servers, by id or by role, that a step starts or stops. */
const targetsOf = (step: AuthoredStep): readonly unknown[] =>
  ['start', 'restart', 'kill'].flatMap((verb) => actionIn(step)[verb] ?? []);

/** @returns The list of servers with which a step starts a server; empty if it gives none. */
function listIn(step: AuthoredStep | undefined): readonly number[] {
  const { members, zooCfg } = (step ?? {}) as { members?: readonly number[]; zooCfg?: unknown };
  return members ?? [...String(zooCfg).matchAll(/^\s*server\.(\d+)/gm)].map(([, id]) => Number(id));
}

const editsIn = ({ steps }: Scenario) => steps.filter((one) => listIn(one).length > 0 && knownUs(one) !== 0);

/** Whether lists must differ while the story lasts. If all begin alike, one server that gets an odd list is a mistake, and no procedure. */
export function changesLists(story: Scenario): boolean {
  const beginAlike = resolveScenario(story).run.ensemble.servers.every(({ zooCfg }) => !zooCfg?.servers);
  return new Set(editsIn(story).flatMap(targetsOf)).size > Number(beginAlike);
}

/** @returns How the user's steps go from one server to the next, as keys of a roll; and the time from start to start. */
function toolOf(own: Scenario, edits: readonly AuthoredStep[], old: readonly number[]) {
  const [{ steps }, times] = [own, timesOf(own)];
  const timeOf = (step: AuthoredStep | undefined): number => (step && times[steps.indexOf(step)]) ?? 0;
  const gaps = edits.slice(1).map((step, at) => timeOf(step) - timeOf(edits[at]));
  const usual = gaps.toSorted((a, b) => a - b)[Math.floor(gaps.length / 2)] ?? 0;
  const gapUs = usual < 1e6 ? GAP_US : 1e6 * Math.round(usual / 1e6);
  const last = edits.findLast((step) => targetsOf(step).some((id) => old.includes(Number(id))));
  const stop = last && steps.slice(0, steps.indexOf(last)).findLast((step) => targetsOf(step).length > 0);
  const downUs = stop && 'kill' in stop ? Math.min(timeOf(last) - timeOf(stop), gapUs / 2) : 0;
  const wait = steps.findLast((step) => 'waitFor' in step && step.waitFor !== 'reconfig');
  const { gate = wait ? 'serving' : 'none', atMost, waitFor } = wait ? actionIn(wait) : {};
  const keys = {
    gate,
    waitForAll:
      (gate !== 'serving' && gate !== 'none' && (waitFor === 'all' || [waitFor].flat().length > 1)) ||
      undefined,
    atMost,
    for: duration(Math.max(downUs, MS_US)),
    apart: duration(gapUs - Math.max(downUs, MS_US)),
  };
  return { keys: changed(keys, {}), gapUs };
}

/** Each round starts or stops one server, and restarts all others with that list. 3 to 5 takes two rounds, with nine starts. */
function roundsOf(old: readonly number[], edits: readonly AuthoredStep[]) {
  const last = listIn(edits.at(-1));
  const taken = [...new Set(edits.flatMap(targetsOf).map(Number))].filter((id) => old.includes(id));
  const isDownwards = (taken[0] ?? 0) > (taken.at(-1) ?? 0);
  let members = old;
  return [...others(last, old), ...others(old, last)].map((id) => {
    members = last.includes(id) ? [...members, id].toSorted((a, b) => a - b) : others(members, [id]);
    const [known, rest] = [taken.filter((one) => members.includes(one)), others(members, taken)];
    const restarted = isDownwards ? [...rest.toReversed(), ...known] : [...known, ...rest];
    return { roll: [id, ...others(restarted, [id])], members };
  });
}

/** A server gets the file and the release of the user's last step for it. */
function withOwnFile(step: AuthoredStep, edits: readonly AuthoredStep[]): AuthoredStep {
  const own = edits.findLast((one) => targetsOf(one).includes(targetsOf(step)[0]));
  if (own === undefined || listIn(step).length === 0) return step;
  const { zooCfg, release, startup } = actionIn(own);
  const fileFits = zooCfg && listIn(own).join() === listIn(step).join();
  return changed(step, { release, startup, zooCfg, members: fileFits ? undefined : listIn(step) });
}

export interface Rounds {
  readonly story: Scenario;
  readonly gapUs: number;
  readonly isLeaderLast: boolean;
}

/** @returns Null if the story has all rounds already, or if it does more to its servers meanwhile than to start and stop them. */
export function inRounds(own: Scenario, isLeaderLast = false): Rounds | null {
  const [{ steps }, edits] = [own, editsIn(own)];
  const members = resolveScenario(own).run.ensemble.servers.filter(({ isSpare }) => isSpare !== true);
  const ofEnsemble = (members[0]?.zooCfg?.servers ?? members).map(({ id }) => id);
  const old = listIn(steps[0]).length > 0 ? listIn(steps[0]) : ofEnsemble;
  const rounds = edits.length > 0 ? roundsOf(old, edits) : [];
  const moved: readonly unknown[] = rounds.map(({ roll }) => roll[0]);
  const isOfChange = (step: AuthoredStep, at: number): boolean =>
    edits.some((one) => one === step || ('kill' in step && one === steps[at + 1])) ||
    (knownUs(step) !== 0 && targetsOf(step).some((id) => moved.includes(id)));
  const [from, to] = [steps.findIndex(isOfChange), steps.findLastIndex(isOfChange)];
  const between = steps.slice(from, to).filter((one) => targetsOf(one).length === 0 && !('waitFor' in one));
  const starts = rounds.flatMap((round) => round.members).length;
  if (moved.length < 2 || edits.flatMap(targetsOf).length >= starts || !between.every(isWorkload))
    return null;
  const { keys, gapUs } = toolOf(own, edits, old);
  // oxlint-disable-next-line unicorn/no-thenable -- a word of the format: text, never a function
  const next: Fields = { then: '0s' };
  const rolls = rounds.map((round, at) => ({
    ...(at === 0 ? momentIn(steps[from] as AuthoredStep) : next),
    ...round,
    ...keys,
    ...(isLeaderLast && { order: 'followers first' }),
  }));
  const reading = { fileOf: () => undefined, asRun: (story: Scenario) => story, sizes: [] };
  const made = caught(ScenarioError, () =>
    withPlainSteps({ ...own, steps: [...steps.slice(0, from), ...rolls] }, reading),
  );
  if (made instanceof ScenarioError) return null;
  const [fromUs = 0, toUs = 0] = [from, to].map((at) => timesOf(own)[at] ?? 0);
  const byUs = Math.max(0, fromUs + (starts + rounds.length + 1) * gapUs - toUs);
  const laterUs = (step: AuthoredStep): number => Math.max(toUs, knownUs(step) ?? 0) + byUs;
  const later = [...between, ...steps.slice(to + 1)].map((step) =>
    (knownUs(step) ?? 0) > fromUs ? changed(step, { at: duration(laterUs(step)) }) : step,
  );
  const rolled = made.steps.slice(from).map((step) => withOwnFile(step, edits));
  const until = own.until && duration(micros(own.until) + byUs);
  return {
    story: changed(own, { steps: [...steps.slice(0, from), ...rolled, ...later], until }),
    gapUs,
    isLeaderLast,
  };
}

/** @returns The rounds with which the story passes: in the user's order, or else with the leader last. */
export function passingRounds(own: Scenario): Rounds | null {
  for (const isLeaderLast of [false, true]) {
    const rounds = inRounds(own, isLeaderLast);
    const judged =
      rounds &&
      caught(ScenarioError, () => judgeStory(resolveScenario(rounds.story), { eventsMax: EVENTS_MAX }));
    if (judged && !(judged instanceof ScenarioError) && verdictOf(judged.account) === 'passed') return rounds;
  }
  return null;
}
