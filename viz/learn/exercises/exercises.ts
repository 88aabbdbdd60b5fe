/** Tasks that the page marks itself. Each condition is judged by the run, not by the text of a command. */
import type { Language } from '../../../scenarios/text/language.ts';
import { translated } from '../../../scenarios/text/translated.ts';
import type { RunRequest, RunSummary } from '../../trace/protocol.ts';
import { sidesOf } from '../../trace/clusterState.ts';
import { lastEntries } from '../../trace/entries.ts';
import { backedLeaders } from '../../trace/leaders.ts';
import type { exercisesInEnglish } from '../../words/exercises.ts';
import { chinese } from './zh-CN/exercises.ts';

interface Condition {
  readonly text: string;
  readonly isMet: (summary: RunSummary) => boolean;
}

export interface Exercise {
  /** In the address, as `lesson=NAME`. */
  readonly name: string;
  /** The built-in story to change, and the screen on which to begin. */
  readonly story: string;
  readonly view: 'run' | 'election';
  readonly title: string;
  readonly task: string;
  /** How many changes are allowed: settings, the seed, and what was done to the run. */
  readonly changesMax: number;
  readonly conditions: readonly Condition[];
}

/** Who can commit writes when the run ends. */
const leadersAtEnd = ({ last, cast, outages }: RunSummary): readonly number[] =>
  outages.at(-1)?.untilUs === null ? [] : backedLeaders(last, cast.config);

const hasVoters = ({ cast }: RunSummary, count: number): boolean =>
  cast.servers.length === count && cast.quorum.voters.length === count;

const ENTRIES_MAX = 64;

function leaderHasX(summary: RunSummary): boolean {
  const { last: state, proposals } = summary;
  const leader = state.servers.find(({ id }) => leadersAtEnd(summary).includes(id));
  if (leader === undefined) return false;
  const entries = lastEntries(leader, { state, proposals, i: Number.POSITIVE_INFINITY }, ENTRIES_MAX);
  const newest = entries.findLast(
    ({ written, label, standing }) => standing === 'committed' && (written?.path === '/x' || label === '−x'),
  );
  return newest?.written?.value === '1';
}

/** The row of the reply to the story's write; Infinity if it gets none. */
const savedAt = ({ keys }: RunSummary): number =>
  keys.find(({ id }) => id === 'line.clientAnswered')?.row ?? Number.POSITIVE_INFINITY;

export const exercises = [
  {
    name: 'try-four',
    story: 'fresh-five',
    view: 'election',
    title: 'Make 4 lead',
    task: 'Five servers start one after another, and 3 leads. Make 4 lead, with one change.',
    changesMax: 1,
    conditions: [
      { text: '4 leads at the end', isMet: (run) => leadersAtEnd(run).join() === '4' },
      { text: 'There are five voters', isMet: (run) => hasVoters(run, 5) },
    ],
  },
  {
    name: 'try-stop',
    story: 'fresh-five',
    view: 'run',
    title: 'Stop all writes with a partition',
    task: 'Split the network into at most three parts, so that no write can succeed although all five servers run. Drag lines across the ring, or use "Cut the network".',
    changesMax: 2,
    conditions: [
      {
        text: 'All five servers run at the end, with working disks',
        isMet: (run) =>
          hasVoters(run, 5) &&
          run.last.servers.every(({ isUp, isPaused, facts }) => isUp && !isPaused && facts.disk.length === 0),
      },
      {
        text: 'The network has two or three parts',
        isMet: ({ last }) => [2, 3].includes(sidesOf(last).length),
      },
      {
        text: 'No part has a quorum, so no write can succeed',
        isMet: (run) =>
          leadersAtEnd(run).length === 0 &&
          sidesOf(run.last).every((side) => 2 * side.length <= run.cast.servers.length),
      },
    ],
  },
  {
    name: 'try-three',
    story: 'one-write',
    view: 'run',
    title: 'Survive three crashes without losing data',
    task: 'A client saves /x = 1 on three servers. After that, crash each of them at least once. At the end, a leader must still have /x.',
    changesMax: 6,
    conditions: [
      { text: 'The client gets its reply', isMet: (run) => Number.isFinite(savedAt(run)) },
      {
        text: 'Each of the three servers crashes after that',
        isMet: (run) =>
          hasVoters(run, 3) &&
          run.cast.servers.every(({ id }) =>
            run.overview.troubles.some(
              ({ kind, servers, from }) => kind === 'down' && servers.includes(id) && from > savedAt(run),
            ),
          ),
      },
      { text: 'At the end a leader has /x = 1', isMet: leaderHasX },
    ],
  },
  {
    name: 'try-recovery',
    story: 'recovery-by-zxid',
    view: 'election',
    title: 'Make 2 lead after a power cut',
    task: '1 has the newest data, and leads. Change what is on one disk so that 2 leads, although 1 still takes part.',
    changesMax: 1,
    conditions: [
      { text: '2 leads at the end', isMet: (run) => leadersAtEnd(run).join() === '2' },
      {
        text: '1, 2 and 3 start together',
        isMet: ({ members }) =>
          members.filter(({ id, start, isObserver }) => id <= 3 && start === 0 && !isObserver).length === 3,
      },
    ],
  },
] as const satisfies readonly Exercise[];

export const exercisesIn: Readonly<Record<Language, readonly Exercise[]>> = {
  en: exercises,
  'zh-CN': translated(exercises, chinese),
};

export const exerciseNamed = (name: string | null, language: Language): Exercise | null =>
  exercisesIn[language].find((exercise) => exercise.name === name) ?? null;

export interface Mark {
  readonly text: string;
  readonly isMet: boolean;
}

/** @param summary - Of the run that `request` makes. @returns One for each condition; the exercise is solved if all are met. */
export function marksOf(
  { story, changesMax, conditions }: Exercise,
  summary: RunSummary,
  request: RunRequest,
  words: typeof exercisesInEnglish,
): readonly Mark[] {
  const { source, seed, settings, interventions } = request;
  // A later end only shows more of the same run.
  const changes =
    (seed === null ? 0 : 1) +
    Object.keys(settings).filter((key) => key !== 'until').length +
    interventions.length;
  const isItsStory = source.kind === 'story' && source.name === story;
  return [
    ...conditions.map(({ text, isMet }) => ({ text, isMet: isMet(summary) })),
    {
      text: words.changes({ changes, changesMax }),
      isMet: isItsStory && changes <= changesMax,
    },
  ];
}
