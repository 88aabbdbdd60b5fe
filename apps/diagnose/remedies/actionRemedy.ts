/** Remedies that an operator does, and that are no setting: a restart, another order of starts, a correction of files, a client's timeout. */
import type { AuthoredStep } from '../../../scenarios/story/authored/authoredStep.ts';
import type { Scenario } from '../../../scenarios/story/authored/scenario.ts';
import { castOf, resolveScenario } from '../../../scenarios/story/resolve/resolve.ts';
import type { RunDescription } from '../../../scenarios/story/resolve/resolved.ts';
import { clientIn, isService } from '../../../scenarios/story/resolve/clients.ts';
import { serviceVerbs } from '../../../scenarios/story/verbs/znodes.ts';
import { clientNumber } from '../../../scenarios/run/narration/processes.ts';
import { establishedLeader } from '../../../scenarios/run/serverFacts.ts';
import { duration } from '../../../scenarios/text/format.ts';
import type { Action } from './texts.ts';
import { longestWait } from './findCause.ts';
import { runAt } from './measure.ts';
import { expiredIn } from './problems.ts';
import { type Change, changed, LOOP_EVENTS, type Tried, type Trials } from './trials.ts';
import { numberOf } from '../../../scenarios/story/resolve/servers.ts';
import { allInForce } from '../../../sim/faults/inForce.ts';

type ActionChange = Change & { readonly kind: 'action'; readonly action: Action };

export type ActionRemedy = Tried<ActionChange>;

const SECOND_US = 1_000_000;
/** The servers whose restart is tried. */
const RESTARTED_MAX = 5;

const doing = (action: Action, change: Change | null): ActionChange | null =>
  change && { ...change, kind: 'action', action };

export function actionRemedy(trials: Trials): ActionRemedy | null {
  switch (trials.problem) {
    case 'safety':
    case 'violation':
    case 'discarded':
      return trials.first([sameLists(trials.story), ...earlierStarts(trials)]);
    case 'sessions':
      return trials.first(longerTimeouts(trials));
    case 'outage':
    case 'late':
      return (
        trials.first([rightMyids(trials.story), sameLists(trials.story)]) ?? trials.first(restarts(trials))
      );
  }
}

/** Soon after the wait has begun, and after each repair during it. Only servers that run: a dead machine cannot be restarted. */
function* restarts({ story, before, problem }: Trials): Generator<ActionChange | null> {
  const wait = longestWait(before, problem);
  if (wait === null) return;
  const resolved = resolveScenario(story);
  const repairs = repairTimes(resolved.run).filter((us) => us > wait.fromUs);
  const times = [wait.fromUs + SECOND_US, ...repairs].map(
    (us) => (Math.ceil(us / SECOND_US) + 1) * SECOND_US,
  );
  for (const atUs of [...new Set(times)]
    .filter((us) => us < wait.untilUs)
    .sort((a, b) => a - b)
    .slice(0, 3)) {
    const { world } = runAt(resolved, before, atUs);
    // Behind a blocked port a restart helps only by luck.
    if (allInForce(world.states(), ['port']).length > 0) continue;
    const leader = establishedLeader(world.states());
    const ids = resolved.run.ensemble.servers.map(({ id }) => id);
    const suspects = wait.server === null ? ids : [wait.server, ...ids.filter((id) => id === leader)];
    // A server in a loop has already tried what its own restart would.
    if (before.events > LOOP_EVENTS) suspects.reverse();
    for (const server of suspects
      .filter((id) => world.isUp(id) && !world.isPaused(id))
      .slice(0, RESTARTED_MAX)) {
      const action = { do: 'restart', server, isLeader: server === leader, atUs } as const;
      yield doing(action, changed(story, ['--do', `${duration(atUs)} restart ${server}`]));
    }
  }
}

const repairTimes = ({ steps }: RunDescription): readonly number[] =>
  steps.flatMap(({ moment, action }) => {
    const isRepair = action.do === 'fault' && (action.fault.kind === 'heal' || action.fault.kind === 'name');
    return isRepair && moment.kind === 'at' ? [moment.us] : [];
  });

/** The server that has the most starts with the first. */
function earlierStarts({ story, before }: Trials): readonly (ActionChange | null)[] {
  const holders = before.discarded.at(-1)?.holders ?? [];
  return holders.map((server) =>
    doing({ do: 'startFirst', server }, changed(story, ['--set', `start.${server}=0s`])),
  );
}

const without = <Some extends object>(record: Some, key: string): Some =>
  // Only optional keys are removed.
  Object.fromEntries(Object.entries(record).filter(([name]) => name !== key)) as Some;

/** @returns The story without this option of its servers and starts; null if it has none. */
function withoutOption(story: Scenario, key: 'members' | 'myid'): Change | null {
  const { ensemble } = story;
  const servers =
    typeof ensemble.servers === 'object'
      ? ensemble.servers.map((one) => (typeof one === 'number' ? one : without(one, key)))
      : null;
  const steps = story.steps.map((step) => without(step, key));
  const corrected = {
    ...story,
    steps,
    ensemble: servers === null || ensemble.zooCfg !== undefined ? ensemble : { ...ensemble, servers },
  };
  return JSON.stringify(corrected) === JSON.stringify(story) ? null : { story: corrected, option: null };
}

function rightMyids(story: Scenario): ActionChange | null {
  const { ensemble } = story;
  const wrong = resolveScenario(story).run.ensemble.servers.filter(({ myid }) => myid !== undefined);
  if (ensemble.zooCfg === undefined || wrong.length === 0)
    return doing({ do: 'correctMyid' }, withoutOption(story, 'myid'));
  const warned = resolveScenario(story).warnings.flatMap(({ path, problem }) =>
    problem.id === 'error.wrongMyid' ? [[path.at(-1), String(problem.params.server)] as const] : [],
  );
  const myid = (ensemble.myid ?? []).map((text, index) => new Map(warned).get(index) ?? text);
  return doing({ do: 'correctMyid' }, { story: { ...story, ensemble: { ...ensemble, myid } }, option: null });
}

const SERVER_LINE = /^\s*server\.(\d+)\s*[=:].*$/gm;

/** Each server gets the lines of the servers that only others list. */
function sameLists(story: Scenario): ActionChange | null {
  const { ensemble } = story;
  if (typeof ensemble.zooCfg !== 'object') return doing({ do: 'sameLists' }, withoutOption(story, 'members'));
  const linesOf = (text: string) =>
    new Map([...text.matchAll(SERVER_LINE)].map(([line, id]) => [id, line.trim()]));
  const all = new Map(
    ensemble.zooCfg.flatMap((text) => [...linesOf(text)].filter(([, line]) => !line.includes('=0.0.0.0:'))),
  );
  const zooCfg = ensemble.zooCfg.map((text) =>
    [text, ...[...all].filter(([id]) => !linesOf(text).has(id)).map(([, line]) => line)].join('\n'),
  );
  if (zooCfg.join() === ensemble.zooCfg.join()) return null;
  return doing({ do: 'sameLists' }, { story: { ...story, ensemble: { ...ensemble, zooCfg } }, option: null });
}

/** Twice as long each time, as far as the servers grant it. */
function* longerTimeouts({ story, before }: Trials): Generator<ActionChange | null> {
  const resolved = resolveScenario(story);
  const { maxSessionTimeout, tickTime } = resolved.run.ensemble;
  const mostMs = maxSessionTimeout ?? 20 * tickTime;
  const expired = expiredIn(before);
  const cast = castOf(story);
  const clients = expired.map(({ client }) => clientNumber(resolved, client));
  const withTimeout = (step: AuthoredStep, timeout: string): AuthoredStep => {
    const named = isService(step) ? clientIn(step) : null;
    if (named === null || !clients.includes(numberOf(named, cast))) return step;
    const entries = Object.entries(step).map(([verb, value]): [string, unknown] => [
      verb,
      verb in serviceVerbs && !ENDING.includes(verb) ? { ...value, timeout } : value,
    ]);
    // Each of these verbs takes a timeout.
    return Object.fromEntries(entries) as AuthoredStep;
  };
  const timeoutMs = Math.max(...expired.map(({ grantedMs }) => grantedMs));
  for (let betterMs = timeoutMs; betterMs < mostMs;) {
    betterMs = Math.min(2 * betterMs, mostMs);
    const steps = story.steps.map((step) => withTimeout(step, duration(betterMs * 1_000)));
    yield doing({ do: 'longerTimeout', timeoutMs, betterMs }, { story: { ...story, steps }, option: null });
  }
}

/** The other verbs of clients open a session if their client has none. */
const ENDING: readonly string[] = ['closeSession', 'killClient', 'pauseClient'];
