/** Tasks that the page and `zablab check` mark. Each condition is judged by the run, not by the text of a command. */
import type { Language } from '../text/language.ts';
import { translated } from '../text/translated.ts';
import { chinese } from './zh-CN/exercises.ts';

type Servers = readonly number[];

export interface ExerciseFacts {
  readonly servers: Servers;
  readonly voters: Servers;
  /** They start at time 0. */
  readonly first: Servers;
  /** Whether a write was answered, and who has crashed after that. */
  readonly isAnswered: boolean;
  readonly crashed: Servers;
  /** At the end: who runs and can log, the parts of the network, who can commit writes, and its value of /x. */
  readonly working: Servers;
  readonly sides: readonly Servers[];
  readonly leader: number | null;
  readonly x: string | null;
}

interface Condition {
  readonly text: string;
  readonly isMet: (run: ExerciseFacts) => boolean;
}

export interface Exercise {
  /** In the address, as `lesson=NAME`. */
  readonly name: string;
  /** The built-in story to change, and the screen on which to begin. */
  readonly story: string;
  readonly view: 'run' | 'election';
  readonly title: string;
  readonly task: string;
  /** How many differences from the story are allowed: settings, the seed, and what was done to the run. */
  readonly changesMax: number;
  readonly conditions: readonly Condition[];
}

const hasVoters = ({ servers, voters }: ExerciseFacts, count: number): boolean =>
  servers.length === count && voters.length === count;

export const exercises = [
  {
    name: 'try-four',
    story: 'fresh-five',
    view: 'election',
    title: 'Make 4 lead',
    task: 'Five servers start one after another, and 3 leads. Make 4 lead, with one change.',
    changesMax: 1,
    conditions: [
      { text: '4 leads at the end', isMet: (run) => run.leader === 4 },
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
        isMet: (run) => hasVoters(run, 5) && run.working.length === 5,
      },
      {
        text: 'The network has two or three parts',
        isMet: ({ sides }) => [2, 3].includes(sides.length),
      },
      {
        text: 'No part has a quorum, so no write can succeed',
        isMet: (run) =>
          run.leader === null && run.sides.every((side) => 2 * side.length <= run.servers.length),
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
      { text: 'The client gets its reply', isMet: (run) => run.isAnswered },
      {
        text: 'Each of the three servers crashes after that',
        isMet: (run) => hasVoters(run, 3) && run.servers.every((id) => run.crashed.includes(id)),
      },
      { text: 'At the end a leader has /x = 1', isMet: (run) => run.x === '1' },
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
      { text: '2 leads at the end', isMet: (run) => run.leader === 2 },
      {
        text: '1, 2 and 3 start together',
        isMet: ({ first, voters }) => [1, 2, 3].every((id) => first.includes(id) && voters.includes(id)),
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
