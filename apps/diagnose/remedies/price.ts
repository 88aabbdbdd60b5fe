/** What a remedy costs: by the nature of the change, in the story itself, and in the common faults. */
import type { EnsembleConfig } from '../../../model/index.ts';
import { resolveScenario } from '../../../scenarios/story/resolve/resolve.ts';
import type { RemedyMessage } from './texts.ts';
import type { ActionRemedy } from './actionRemedy.ts';
import type { FaultOutcome } from './commonFaults.ts';
import { shownOutageUs } from './measure.ts';
import type { ReleaseRemedy } from './releaseRemedy.ts';
import type { RestartRemedy } from './restartRemedy.ts';
import type { ServerRemedy } from './serverRemedy.ts';
import type { SettingRemedy } from './settingRemedy.ts';
import type { Trials } from './trials.ts';

export type FoundRemedy = SettingRemedy | RestartRemedy | ServerRemedy | ReleaseRemedy | ActionRemedy;

/** Less is chance. */
const LONGER_US = 1_000_000;
/** About one election. */
const SHORT_US = 150_000;

/** @returns At least one sentence. */
export function priceOf(trials: Trials, remedy: FoundRemedy): readonly RemedyMessage[] {
  const outcomes = trials.outcomesOf(trials.story);
  const worse = trials.outcomesOf(remedy.story).flatMap((after) => {
    const before = outcomes.find(({ fault }) => fault === after.fault);
    // A single server has no elections to compare with.
    return before === undefined
      ? []
      : worseIn(remedy.kind === 'server' ? { ...before, elects: true } : before, after);
  });
  const moreUs = shownOutageUs(remedy.after) - shownOutageUs(trials.before);
  const isOpen = remedy.after.outages.at(-1)?.untilUs === null;
  const isChanged = remedy.story.ensemble !== trials.story.ensemble && outcomes.length > 0;
  return [
    byNature(remedy, resolveScenario(trials.story).run.ensemble),
    ...(moreUs < SHORT_US ? [] : [{ id: 'price.outage', params: { moreUs, isOpen } } as const]),
    ...worse,
    ...(isChanged && worse.length === 0
      ? [{ id: 'price.noneWorse', params: { faults: outcomes.length } } as const]
      : []),
  ];
}

function worseIn(before: FaultOutcome, after: FaultOutcome): readonly RemedyMessage[] {
  const { fault, expiredMs, outageUs } = after;
  if (expiredMs > before.expiredMs) return [{ id: 'price.sessions', params: { fault, expiredMs } }];
  if (outageUs > before.outageUs + LONGER_US)
    return [{ id: 'price.longer', params: { fault, beforeUs: before.outageUs, afterUs: outageUs } }];
  return after.elects && !before.elects ? [{ id: 'price.election', params: { fault } }] : [];
}

function byNature(
  remedy: FoundRemedy,
  { tickTime, syncLimit, maxSessionTimeout }: EnsembleConfig,
): RemedyMessage {
  if (remedy.kind === 'action') return { id: 'price.fixed', params: { of: remedy.action.do } };
  if (remedy.kind !== 'setting') return { id: 'price.fixed', params: { of: remedy.kind } };
  const { key } = remedy;
  const [value, better] = [Number(remedy.value), Number(remedy.better)];
  switch (key) {
    case 'syncLimit':
    case 'tickTime': {
      const factor = key === 'tickTime' ? syncLimit : tickTime;
      const longestSessionMs = key === 'tickTime' && maxSessionTimeout === undefined ? 20 * better : null;
      const params = { beforeMs: value * factor, afterMs: better * factor, longestSessionMs };
      return { id: 'price.syncLimit', params };
    }
    case 'initLimit':
    case 'connectToLearnerMasterLimit':
      return { id: 'price.initLimit', params: { beforeMs: value * tickTime, afterMs: better * tickTime } };
    default:
      return { id: 'price.fixed', params: { of: key } };
  }
}
