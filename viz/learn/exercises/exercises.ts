/** Tasks that the page marks itself: the learner changes a run, and its link is what to hand in. */
import type { LocalText } from '../../../scenarios/text/language.ts';
import type { RunRequest, RunSummary } from '../../app/protocol.ts';

type Both = Required<LocalText>;

export interface Exercise {
  /** In the address, as `lesson=NAME`. */
  readonly name: string;
  /** The built-in story to change. */
  readonly story: string;
  readonly title: Both;
  readonly task: Both;
  /** How many changes are allowed: settings, the seed, and what was done to the run. */
  readonly changesMax: number;
  readonly isSolved: (summary: RunSummary, request: RunRequest) => boolean;
}

/** Who leads when the run ends, with a quorum. */
const leaderAtEnd = ({ overview }: RunSummary): number | null =>
  overview.leading.find(({ established, to }) => established !== null && to === null)?.server ?? null;

/** The servers that were killed or lost their power. */
function crashedIn({ interventions }: RunRequest): ReadonlySet<string> {
  const targets = interventions.flatMap((text) => {
    const [, servers = ''] = /^\S+ (?:kill|powerOff) (.*)$/i.exec(text) ?? [];
    return servers.match(/\d+/g) ?? [];
  });
  return new Set(targets);
}

/** Into three parts at most. */
const isPartition = (text: string): boolean =>
  / partition /.test(text) && text.split('|').length <= PARTS_MAX;
const PARTS_MAX = 3;

export const exercises: readonly Exercise[] = [
  {
    name: 'try-four',
    story: 'fresh-five',
    title: { en: 'Make 4 lead', 'zh-CN': '让 4 领导' },
    task: {
      en: 'Five servers start one after another, and 3 leads. Make 4 lead at the end, with one change.',
      'zh-CN': '五台服务器依次启动，3 成为领导者。只做一处改动，让 4 最后领导。',
    },
    changesMax: 1,
    isSolved: (summary) => leaderAtEnd(summary) === 4,
  },
  {
    name: 'try-stop',
    story: 'fresh-five',
    title: { en: 'Stop all writes with two cuts', 'zh-CN': '用两刀停止一切写入' },
    task: {
      en: 'Two cuts through a network make three parts. Use "Partition": at the end, no server may be able to save a write, though all five run.',
      'zh-CN':
        '在网络上切两刀，就分成三部分。请用“分区”：最后，尽管五台服务器都在运行，却没有一台能保存写入。',
    },
    changesMax: 2,
    isSolved: ({ outages }, request) =>
      outages.at(-1)?.untilUs === null && request.interventions.every(isPartition),
  },
  {
    name: 'try-three',
    story: 'one-write',
    title: { en: 'Survive three crashes without losing data', 'zh-CN': '三台崩溃，什么也不丢' },
    task: {
      en: 'A client has saved /x = 1 on three servers. Crash each of them at least once. At the end, a leader must still have /x.',
      'zh-CN': '一个客户端在三台服务器上保存了 /x = 1。让每台至少崩溃一次。最后必须有一个领导者，能交还 /x。',
    },
    changesMax: 6,
    isSolved: (summary, request) =>
      crashedIn(request).size >= 3 && leaderAtEnd(summary) !== null && summary.breach === null,
  },
];

export const exerciseNamed = (name: string | null): Exercise | null =>
  exercises.find((exercise) => exercise.name === name) ?? null;

export const changesIn = ({ seed, settings, interventions }: RunRequest): number =>
  (seed === null ? 0 : 1) + Object.keys(settings).length + interventions.length;

export type Mark = 'unchanged' | 'tooMany' | 'notYet' | 'solved';

/** @param summary - Of the run that `request` makes. */
export function markOf(
  { story, changesMax, isSolved }: Exercise,
  summary: RunSummary,
  request: RunRequest,
): Mark {
  const changes = changesIn(request);
  if (changes === 0 || summary.name !== story) return 'unchanged';
  if (changes > changesMax) return 'tooMany';
  return isSolved(summary, request) ? 'solved' : 'notYet';
}
