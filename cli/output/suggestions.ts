/** Suggests three commands that each change one thing. */
import { bugStories, stories } from '../../scenarios/story/builtIn/stories.ts';
import type { Expectation, ResolvedScenario } from '../../scenarios/story/resolve/resolved.ts';
import type { Setting } from '../../scenarios/story/settings.ts';
import { duration } from '../../scenarios/text/format.ts';
import { bugsLeftOutOf } from '../../model/bugs/differences.ts';
import { DEFAULT_RELEASE } from '../../model/release.ts';
import { allReleasesOf } from '../../scenarios/story/resolve/fixes.ts';
import type { Action } from '../../sim/index.ts';
import type { CliMessage } from '../terminal/language/message.ts';
import { shellWords } from '../terminal/oneLine.ts';
import { runMessage } from './runTexts.ts';

/** A run as it was typed. */
export interface TypedRun {
  readonly scenario: ResolvedScenario;
  /** The story's name or file. */
  readonly word: string;
  /** The options that change the story, except the seed. */
  readonly settings: readonly string[];
  /** `--seed` and its value, or nothing. */
  readonly seed: readonly string[];
  /** Whether the story, as it was written, takes a change. */
  readonly accepts: (change: Setting) => boolean;
}

export interface Suggestion {
  readonly typed: string;
  readonly meaning: CliMessage;
}

const EARLIER_US = 500_000;

export function suggestions(run: TypedRun): readonly Suggestion[] {
  const { scenario, word, settings } = run;
  const thisRun = shellWords(['zablab', 'run', word, ...settings]);
  const seed = scenario.run.seed === '2' ? '3' : '2';
  const otherSeed: Suggestion = {
    typed: `${thisRun} --seed ${seed}`,
    meaning: runMessage('next.seed'),
  };
  const detail: Suggestion = {
    typed: `${thisRun}${run.seed.length === 0 ? '' : ` ${shellWords(run.seed)}`} --detail`,
    meaning: runMessage('next.detail'),
  };
  // What clients sent in a recording fits no other ensemble or seed.
  if (scenario.run.inputs !== undefined) return [detail];
  const [first = otherSeed, second = otherSeed, third = detail] = [
    ...bugsLeftOut(run),
    ...earlierStart(run, thisRun),
    ...killedLeader(run, thisRun),
    ...largerEnsemble(run, thisRun),
    ...(settings.length === 0 ? otherStory(word) : []),
  ];
  const chosen = [first, second === first ? detail : second, third];
  return chosen.filter(({ typed }, index) => chosen.findIndex((other) => other.typed === typed) === index);
}

/** For a release that the user has chosen, and that has more of such bugs than the default one. */
function bugsLeftOut({ scenario, word, settings }: TypedRun): readonly Suggestion[] {
  const isBuiltIn = settings.length === 0 && [...stories, ...bugStories].some(({ name }) => name === word);
  const release = allReleasesOf(scenario.run)[0] ?? DEFAULT_RELEASE;
  const bugs = bugsLeftOutOf(release).length;
  if (isBuiltIn || bugs <= bugsLeftOutOf(DEFAULT_RELEASE).length) return [];
  return [{ typed: `zablab list ${release}`, meaning: runMessage('next.leftOut', { release, bugs }) }];
}

/**
 * "What if 4 had started earlier?", for the first server that started after the first quorum. Only for
 * stories that consist of starts.
 */
function earlierStart({ scenario, settings, accepts }: TypedRun, command: string): readonly Suggestion[] {
  const { steps, ensemble } = scenario.run;
  const starts = steps.flatMap(({ moment, action }) =>
    moment.kind === 'at' && action.do === 'fault' && action.fault.kind === 'start'
      ? [{ server: action.fault.process, us: moment.us }]
      : [],
  );
  if (!steps.every(({ action }) => toleratesChange(action))) return [];
  const late = starts.toSorted((a, b) => a.us - b.us)[Math.floor(ensemble.servers.length / 2) + 1];
  if (late === undefined || typeof late.server !== 'number' || late.us <= EARLIER_US) return [];
  if (settings.some((setting) => setting === '--do' || setting.startsWith('start.'))) return [];
  const { server } = late;
  if (!accepts(`start.${server}=0.5s`)) return [];
  return [
    { typed: `${command} --set start.${server}=0.5s`, meaning: runMessage('next.earlier', { server }) },
  ];
}

/** For a story that is only an election. */
function killedLeader({ scenario, settings }: TypedRun, thisRun: string): readonly Suggestion[] {
  const { steps, ensemble, untilUs } = scenario.run;
  const isElection = steps.every(({ action }) => toleratesChange(action)) && ensemble.servers.length > 2;
  if (!isElection || scenario.isOpenEnded !== true || settings.includes('--set')) return [];
  return [{ typed: `${thisRun} --do "${duration(untilUs)} kill leader"`, meaning: runMessage('next.kill') }];
}

/**
 * Only for stories that consist of starts and do not name a leader: with more servers another one would lead.
 */
function largerEnsemble({ scenario, settings, accepts }: TypedRun, command: string): readonly Suggestion[] {
  const { ensemble, steps } = scenario.run;
  const { servers } = ensemble;
  const isPlain = servers.every(({ role, group }) => role === 'participant' && group === undefined);
  if (!isPlain || settings.length > 0 || servers.length > 7) return [];
  if (!steps.every(({ action }) => toleratesChange(action))) return [];
  const count = servers.length + 2;
  if (!accepts({ option: '--servers', key: 'servers', value: String(count) })) return [];
  return [
    { typed: `${command} --servers ${count}`, meaning: runMessage('next.servers', { servers: count }) },
  ];
}

/** Whether a step still makes sense with other start times or more servers. */
function toleratesChange(action: Action<Expectation>): boolean {
  if (action.do === 'fault') return action.fault.kind === 'start';
  const { expectation } = action;
  if (expectation.kind === 'leader') return typeof expectation.leader !== 'number';
  return expectation.kind === 'state' || expectation.kind === 'followers';
}

function otherStory(name: string): readonly Suggestion[] {
  const alike = bugStories.some((story) => story.name === name) ? bugStories : stories;
  const position = alike.findIndex((story) => story.name === name);
  const other = position < 0 ? undefined : alike[(position + 1) % alike.length];
  if (other === undefined || other.name === name) return [];
  return [{ typed: `zablab run ${other.name}`, meaning: runMessage('next.story') }];
}
