/** A claim about a misspelt path, such as `read('/confg') !== 'off'`, holds in each run. So one of the paths that it reads must be real. */
import type { Scenario } from '../../story/authored/scenario.ts';
import { type Entry, warning } from '../account/account.ts';
import type { Question } from '../looks.ts';
import { ServerView } from '../serverView.ts';
import { pathsWrittenBy } from '../transactions.ts';
import type { State } from './view.ts';

/** In one run: whether each path that a claim has read was real. It is replaced, not changed. */
export type PathsRead = ReadonlyMap<string, boolean>;

/** A claim may compute its paths. */
const PATHS_MAX = 100;

export interface PathsOfSteps {
  /** That such a znode never exists is worth a claim, as after a `multi` that fails. */
  readonly written: ReadonlySet<string>;
  /** Also those of reads and watches, which events can have without such a znode. */
  readonly named: ReadonlySet<string>;
}

export function pathsMeantBy({ steps }: Scenario): PathsOfSteps {
  const pathsIn = (value: unknown): readonly string[] =>
    Object.entries<unknown>(typeof value === 'object' && value !== null ? { ...value } : {}).flatMap(
      ([verb, asked]) => {
        const { path = asked, sequential = false } = (asked ?? {}) as {
          path?: unknown;
          sequential?: boolean;
        };
        if (verb === 'multi' || verb === 'parts' || /^\d+$/.test(verb)) return pathsIn(asked);
        // A sequential znode has a number after that path.
        return /^(?:write|create|set)$/.test(verb) && typeof path === 'string' && !sequential ? [path] : [];
      },
    );
  return { written: new Set(pathsIn(steps)), named: new Set(textsIn(steps)) };
}

const textsIn = (value: unknown): readonly string[] =>
  typeof value === 'string'
    ? [value]
    : Object.values<unknown>(Object(value) as Record<string, unknown>).flatMap(textsIn);

export function withQuestions(
  before: PathsRead,
  questions: readonly Question[],
  { servers }: State,
  meant: ReadonlySet<string>,
): PathsRead {
  let read = before;
  for (const question of questions) {
    if (!('path' in question) || read.get(question.path) === true) continue;
    const { path } = question;
    const isFull = read.size >= PATHS_MAX;
    if (isFull && read.values().some(Boolean)) break;
    const isReal = meant.has(path) || servers.some((server) => ServerView.hasZnode(server, path));
    if (isReal || !(isFull || read.has(path))) read = new Map(read).set(path, isReal);
  }
  return read;
}

/**
 * A run in which the claim has read no path gets no entry, so that it cannot make up for the other runs of its search.
 *
 * @param state - The last one. A znode may have come and gone while the claim did not ask for it.
 */
export function pathEntries(name: string, read: PathsRead, { servers, committed }: State): readonly Entry[] {
  if (read.size === 0) return [];
  const absent = new Set(
    read
      .keys()
      .filter(
        (path) => read.get(path) !== true && !servers.some((server) => ServerView.hasZnode(server, path)),
      ),
  );
  if (absent.size > 0)
    for (const { record } of committed.toArray(0))
      for (const path of pathsWrittenBy(record)) absent.delete(path);
  const about = { kind: 'run', name: `paths of ${name}`, topic: 'paths' } as const;
  const [first] = absent;
  if (first !== undefined && absent.size === read.size)
    return [{ ...about, outcome: 'missed', text: { id: 'account.absent', params: { name, path: first } } }];
  // A claim may rightly say that one of its znodes never exists.
  const ofEachPath = read.keys().map(
    (path): Entry => ({
      ...warning(path, absent.has(path) && { id: 'account.absent', params: { path } }),
      topic: 'paths',
    }),
  );
  return [{ ...about, outcome: 'seen' }, ...ofEachPath];
}
