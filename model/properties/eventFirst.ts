/** The event of a watch comes before any answer that shows the change. */
import { type ProcessId, property, type SeenObservation } from '../../sim/index.ts';
import type { ZabProcess } from '../server.ts';
import type { SessionObservation } from '../sessions/observation.ts';
import type { WatchEvent } from '../watches/watches.ts';
import { setFor } from './byProcess.ts';
import type { LastAnswers } from './clientOrder.ts';

type Of<Kind extends SessionObservation['kind']> = Extract<SessionObservation, { readonly kind: Kind }>;

/** What an answer says of the data or the children at a path. */
interface Found {
  readonly about: 'data' | 'children';
  readonly path: string;
  /** Another value after each change that a watch reports. */
  readonly state: string | number;
}

/** A one-shot watch that has not fired, and what its client saw when it set the watch. */
interface Watched extends Found {
  readonly client: ProcessId;
  readonly row: number;
}

interface Ghost {
  readonly answers: LastAnswers;
  watched: readonly Watched[];
}

const ABSENT = 'absent';

function foundIn({ request, reply }: Of<'requestAnswered'>): Found | null {
  const { body, error } = reply;
  switch (request.type) {
    case 'getData':
    case 'exists': {
      const { path } = request;
      if (error === 'NONODE') return { about: 'data', path, state: ABSENT };
      return body?.type === 'data' || body?.type === 'stat'
        ? { about: 'data', path, state: body.stat.mzxid }
        : null;
    }
    case 'getChildren':
    case 'getChildren2': {
      const { path } = request;
      if (error === 'NONODE') return { about: 'children', path, state: ABSENT };
      return body?.type === 'children'
        ? { about: 'children', path, state: `/${body.children.join('/')}` }
        : null;
    }
    default:
      return null;
  }
}

/** Only `exists` can watch what is not there. */
const setsWatch = ({ request }: Of<'requestAnswered'>, { state }: Found): boolean =>
  'watch' in request && request.watch && (state !== ABSENT || request.type === 'exists');

const endedBy: Readonly<Record<WatchEvent['type'], readonly Found['about'][]>> = {
  NodeCreated: ['data'],
  NodeDataChanged: ['data'],
  NodeChildrenChanged: ['children'],
  NodeDeleted: ['data', 'children'],
};

/** Notes an answer, and returns the watch that should have fired before it. */
function onAnswered(ghost: Ghost, { process: client, data, row }: SeenObservation): Watched | undefined {
  const answered = data as Of<'requestAnswered'>;
  const { zxid } = answered.reply;
  if (zxid > 0) setFor(ghost.answers, client, { zxid, row });
  const found = foundIn(answered);
  if (found === null) return undefined;
  const { about, path, state } = found;
  const known = ghost.watched.find(
    (watch) => watch.client === client && watch.about === about && watch.path === path,
  );
  if (known === undefined && setsWatch(answered, found))
    ghost.watched = [...ghost.watched, { client, row, ...found }];
  return known?.state === state ? undefined : known;
}

/**
 * A client sets its watches again when it connects again, and then gets the events that it missed, so they are remembered until the session ends.
 * Events of releases before 3.9.0, and those that were missed, name no transaction.
 */
export const eventFirst = property<Ghost, ZabProcess>({
  name: 'an event comes before the data',
  mood: 'always',
  watches: ['requestAnswered', 'watchFired', 'sessionChanged'],
  init: () => ({ answers: [], watched: [] }),
  copy: ({ answers, watched }) => ({ answers: answers.slice(), watched }),
  observe(ghost, seen) {
    const { kind, process: client, data, row } = seen;
    if (kind === 'sessionChanged') {
      const { state } = data as Of<'sessionChanged'>;
      setFor(ghost.answers, client, undefined);
      if (state === 'expired' || state === 'closed')
        ghost.watched = ghost.watched.filter((watch) => watch.client !== client);
      return null;
    }
    if (kind === 'requestAnswered') {
      const missed = onAnswered(ghost, seen);
      return missed === undefined ? null : { rows: [missed.row, row], values: { client, path: missed.path } };
    }
    const { zxid, type, path } = (data as Of<'watchFired'>).event;
    ghost.watched = ghost.watched.filter(
      (watch) => watch.client !== client || watch.path !== path || !endedBy[type].includes(watch.about),
    );
    const last = ghost.answers[client];
    if (last === undefined || zxid <= 0 || zxid > last.zxid) return null;
    return { rows: [last.row, row], values: { client, answered: last.zxid, zxid } };
  },
});
