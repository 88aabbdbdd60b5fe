/** The result of a diagnosis as messages. */
import { type EnsembleConfig, zxidAsPair } from '../../../model/index.ts';
import { fileKeyOf, fileValueOf } from '../../../model/configuration/zooCfg/index.ts';
import { clientLabel } from '../../../scenarios/run/narration/processes.ts';
import type { ResolvedScenario } from '../../../scenarios/story/resolve/resolved.ts';
import type { Effect, RemedyMessage } from './texts.ts';
import { lengthOf } from '../disks/histories.ts';
import type { Diagnosis, Remedy } from './diagnose.ts';
import { differentLists } from './differentLists.ts';
import { windowOf } from './findCause.ts';
import { keyOfFate, type Measured, timesOf } from './measure.ts';
import { lateIn, losesData } from './problems.ts';
import { COUNTS_TICKS, type SettingValue } from './settingTrials.ts';

type Ticking = Pick<EnsembleConfig, 'tickTime'>;

export function remedyText(diagnosis: Diagnosis | null, ensemble: Ticking): RemedyMessage {
  if (diagnosis === null) return { id: 'remedy.tooLong', params: {} };
  const { remedy, before, problems, isComplete } = diagnosis;
  const [problem] = problems;
  if (remedy === null && before.cutShort !== undefined)
    return { id: 'remedy.cutShort', params: { untilUs: before.cutShort.untilUs } };
  if (problem === undefined) return { id: 'remedy.notNeeded', params: {} };
  if (remedy !== null) return changeText(before, remedy, ensemble);
  const isQuorumMissing = problem === 'outage' && 2 * before.withoutQuorumUs > before.outageUs;
  return { id: 'remedy.none', params: { isQuorumMissing, isComplete } };
}

export function changeText(before: Measured, remedy: Remedy, { tickTime }: Ticking): RemedyMessage {
  const effect = effectOf(before, remedy);
  switch (remedy.kind) {
    case 'setting': {
      const { key, value, better } = remedy;
      const written = (one: SettingValue): number | string =>
        typeof one === 'number' ? one : fileValueOf(key, one);
      if (key === 'forceSync' || key === 'dbAutocreate')
        return {
          id: 'remedy.safety',
          params: { key: fileKeyOf(key) ?? key, better: fileValueOf(key, better) },
        };
      const msOf = (ticks: SettingValue): number | null =>
        COUNTS_TICKS.includes(key) ? Number(ticks) * tickTime : null;
      const values = {
        value: written(value),
        better: written(better),
        valueMs: msOf(value),
        betterMs: msOf(better),
      };
      return { id: 'remedy.setting', params: { key: fileKeyOf(key) ?? key, ...values, ...effect } };
    }
    case 'restarts':
      return {
        id: 'remedy.restarts',
        params: { everyUs: remedy.everyUs, betterUs: remedy.betterUs, ...effect },
      };
    case 'release':
      return { id: 'remedy.release', params: { release: remedy.release, better: remedy.better, ...effect } };
    case 'server':
      if (remedy.wasAlone) return { id: 'remedy.threeServers', params: effect };
      return { id: 'remedy.server', params: { server: remedy.server, group: remedy.group, ...effect } };
    case 'action':
      return { id: 'remedy.action', params: { action: remedy.action, ...effect } };
  }
}

function effectOf(before: Measured, { after, problem }: Remedy): Effect {
  if (problem === 'late') return timesOf(before, after, lateIn(before));
  const times = timesOf(before, after, []);
  if (problem === 'outage') return times;
  if (problem === 'safety') return { ...times, keeps: losesData(before) ? 'data' : 'oneLeader' };
  return {
    ...times,
    keeps: ({ discarded: 'data', sessions: 'sessions', violation: 'properties' } as const)[problem],
  };
}

/** @returns A sentence for each session that has expired or got another timeout than it asked for. */
export const sessionTexts = (resolved: ResolvedScenario, { sessions }: Measured): readonly RemedyMessage[] =>
  sessions
    .filter(({ askedMs, grantedMs, expiredUs }) => expiredUs !== null || askedMs > grantedMs)
    .map(({ client, askedMs, grantedMs, expiredUs }) => ({
      id: 'found.session',
      params: { client: clientLabel(resolved, client), askedMs, grantedMs, expiredUs },
    }));

/** @returns The answered writes that are lost, and what the first leader lacked of the disks with which the story began. */
export function dataTexts({ before, problems }: Diagnosis): readonly RemedyMessage[] {
  const { discarded, elections, lost = [] } = before;
  const fates = new Map(problems.includes('safety') ? lost.map((one) => [keyOfFate(one), one]) : []);
  const paths = [...fates].map(([key, { path: _path, name: _name, ...fate }]): RemedyMessage => {
    const its = lost.filter((one) => keyOfFate(one) === key).map(({ name }) => name);
    return { id: 'found.lost', params: { paths: its, ...fate } };
  });
  const [first, last] = [discarded[0], discarded.at(-1)];
  if (first === undefined || last === undefined) return paths;
  const params = {
    count: lengthOf(discarded),
    from: zxidAsPair(first.from),
    to: zxidAsPair(last.to),
    holders: last.holders,
    leader: elections[0]?.leader ?? 0,
  };
  return [...paths, { id: 'found.discarded', params }];
}

/** A restart at some time is tried in the state of that time. All other changes are tried from the start. */
export const useOf = ({ option }: Remedy): 'prevention' | 'repair' =>
  option?.[0] === '--do' ? 'repair' : 'prevention';

/** @returns Mistakes of the story that no line of its narration shows. */
export function mistakeTexts(
  resolved: ResolvedScenario,
  { problems: [problem], before, remedy }: Diagnosis,
): readonly RemedyMessage[] {
  if (problem === undefined) return [];
  const { servers, variants } = resolved.run.ensemble;
  const { fromUs = 0, untilUs = before.endedAtUs } = windowOf(before, problem) ?? {};
  const isAtEnd = problem === 'safety' || problem === 'violation';
  const shownUs = isAtEnd ? untilUs : Math.floor((fromUs + untilUs) / 2);
  // Lists that are equal again by then are the cause only if the run goes well without the difference.
  const isOfLists = remedy?.kind === 'action' && remedy.action.do === 'sameLists';
  const stepsUs = resolved.run.steps.flatMap(({ moment }) => (moment.kind === 'at' ? moment.us + 1 : []));
  const lists =
    differentLists(resolved, before, [shownUs]) ?? differentLists(resolved, before, isOfLists ? stepsUs : []);
  const found: RemedyMessage[] = lists === null ? [] : [lists];
  const empty = servers.filter(({ disk }) => (disk?.zxid ?? 0) <= 0).map(({ id }) => id);
  const late = before.discarded.at(-1)?.holders;
  if (late !== undefined) found.push({ id: 'found.startOrder', params: { empty, late } });
  if (variants.length > 0 && before.violations.length > 0)
    found.push({ id: 'found.variants', params: { variants } });
  return found;
}
