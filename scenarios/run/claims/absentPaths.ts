/** A claim about a misspelt path, such as `read('/confg') !== 'off'`, holds in each run. So one of the paths that it reads must be real. */
import type { Scenario } from '../../story/authored/scenario.ts';
import type { Entry } from '../account/account.ts';
import type { Question } from '../looks.ts';
import { ServerView } from '../serverView.ts';
import { pathsWrittenBy } from '../transactions.ts';
import type { State } from './view.ts';

/** In one run: the paths that a claim has read and not found; or that it has read a real one. */
export type PathsRead = readonly string[] | 'real';

/** A claim may compute its paths. */
const ABSENT_MAX = 100;

/** @returns The paths that the steps try to write. That such a znode never exists is worth a claim, as after a `multi` that fails. */
export function pathsMeantBy({ steps }: Scenario): ReadonlySet<string> {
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
  return new Set(pathsIn(steps));
}

export function withQuestions(
  before: PathsRead,
  questions: readonly Question[],
  { servers }: State,
  meant: ReadonlySet<string>,
): PathsRead {
  if (before === 'real') return before;
  let absent = before;
  for (const question of questions) {
    if (!('path' in question)) continue;
    const { path } = question;
    if (meant.has(path) || servers.some((server) => ServerView.hasZnode(server, path))) return 'real';
    if (absent.length < ABSENT_MAX && !absent.includes(path)) absent = [...absent, path];
  }
  return absent;
}

/**
 * A run in which the claim has read no path gets no entry, so that it cannot make up for the other runs of its search.
 *
 * @param state - The last one. A znode may have come and gone while the claim did not ask for it.
 */
export function pathEntries(name: string, read: PathsRead, { servers, committed }: State): readonly Entry[] {
  const about = { kind: 'run', name: `paths of ${name}`, topic: 'paths' } as const;
  if (read === 'real') return [{ ...about, outcome: 'seen' }];
  const [path] = read;
  if (path === undefined) return [];
  const hasExisted =
    servers.some((server) => read.some((absent) => ServerView.hasZnode(server, absent))) ||
    committed
      .toArray(0)
      .some(({ record }) => pathsWrittenBy(record).some((written) => read.includes(written)));
  const text = { id: 'account.absent', params: { name, path } } as const;
  return [hasExisted ? { ...about, outcome: 'seen' } : { ...about, outcome: 'missed', text }];
}
