/** Tasks that the page marks itself. Each condition is judged by the run, not by the text of a command. */
import type { RunRequest, RunSummary } from '../../app/protocol.ts';
import { sidesOf } from '../../picture/sideMarks.ts';
import { lastEntries } from '../../trace/entries.ts';
import { committingLeaders } from '../../trace/leaders.ts';
import { type Both, both } from '../lesson.ts';

interface Condition {
  readonly text: Both;
  readonly isMet: (summary: RunSummary) => boolean;
}

export interface Exercise {
  /** In the address, as `lesson=NAME`. */
  readonly name: string;
  /** The built-in story to change, and the screen on which to begin. */
  readonly story: string;
  readonly view: 'run' | 'election';
  readonly title: Both;
  readonly task: Both;
  /** How many changes are allowed: settings, the seed, and what was done to the run. */
  readonly changesMax: number;
  readonly conditions: readonly Condition[];
}

/** Who can commit writes when the run ends. */
const leadersAtEnd = ({ last, cast, outages }: RunSummary): readonly number[] =>
  outages.at(-1)?.untilUs === null ? [] : committingLeaders(last, cast.config);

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

export const exercises: readonly Exercise[] = [
  {
    name: 'try-four',
    story: 'fresh-five',
    view: 'election',
    title: both('Make 4 lead', '让 4 成为 Leader'),
    task: both(
      'Five servers start one after another, and 3 leads. Make 4 lead, with one change.',
      '五台服务器依次启动，3 成为 Leader。只做一处改动，让 4 成为 Leader。',
    ),
    changesMax: 1,
    conditions: [
      {
        text: both('4 leads at the end', '结束时 4 是 Leader'),
        isMet: (run) => leadersAtEnd(run).join() === '4',
      },
      { text: both('There are five voters', '仍有五个投票者'), isMet: (run) => hasVoters(run, 5) },
    ],
  },
  {
    name: 'try-stop',
    story: 'fresh-five',
    view: 'run',
    title: both('Stop all writes with a partition', '把网络分成三份，使写入停止'),
    task: both(
      'Split the network into at most three parts, so that no write can succeed although all five servers run. Use "Inject a fault", then "Partition".',
      '把网络最多分成三份，使得五台服务器都在运行，却没有写入能成功。请用“注入故障”里的“分区”。',
    ),
    changesMax: 2,
    conditions: [
      {
        text: both('All five servers run at the end, with sound disks', '结束时五台服务器都在运行，磁盘正常'),
        isMet: (run) =>
          hasVoters(run, 5) &&
          run.last.servers.every(({ isUp, isPaused, facts }) => isUp && !isPaused && facts.disk.length === 0),
      },
      {
        text: both('The network has two or three parts', '网络被分成两份或三份'),
        isMet: ({ last }) => [2, 3].includes(sidesOf(last).length),
      },
      {
        text: both(
          'No part has a quorum, so no write can succeed',
          '没有一份达到法定人数，所以没有写入能成功',
        ),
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
    title: both('Survive three crashes without losing data', '三台崩溃，什么也不丢'),
    task: both(
      'A client saves /x = 1 on three servers. After that, crash each of them at least once. At the end, a leader must still have /x.',
      '一个客户端在三台服务器上保存 /x = 1。此后让每台至少崩溃一次。最后必须有一个 Leader 仍保存着 /x。',
    ),
    changesMax: 6,
    conditions: [
      {
        text: both('The client gets its reply', '客户端得到了应答'),
        isMet: (run) => Number.isFinite(savedAt(run)),
      },
      {
        text: both('Each of the three servers crashes after that', '此后三台服务器都崩溃过'),
        isMet: (run) =>
          hasVoters(run, 3) &&
          run.cast.servers.every(({ id }) =>
            run.overview.troubles.some(
              ({ kind, servers, from }) => kind === 'down' && servers.includes(id) && from > savedAt(run),
            ),
          ),
      },
      {
        text: both('At the end a leader has /x = 1', '结束时有一个 Leader 仍保存着 /x = 1'),
        isMet: leaderHasX,
      },
    ],
  },
];

export const exerciseNamed = (name: string | null): Exercise | null =>
  exercises.find((exercise) => exercise.name === name) ?? null;

export interface Mark {
  readonly text: Both;
  readonly isMet: boolean;
}

/** @param summary - Of the run that `request` makes. @returns One for each condition; the exercise is solved if all are met. */
export function marksOf(
  { story, changesMax, conditions }: Exercise,
  summary: RunSummary,
  request: RunRequest,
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
      text: both(
        `The story of the exercise, with at most ${changesMax} ${changesMax === 1 ? 'change' : 'changes'}: ${changes} so far`,
        `使用本练习的故事，最多 ${changesMax} 处改动：现有 ${changes} 处`,
      ),
      isMet: isItsStory && changes <= changesMax,
    },
  ];
}
