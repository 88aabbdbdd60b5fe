/** The event of a watch comes before any answer that shows the change. */
import { type Finding, HELD, SharedMap } from '../../sim/index.ts';
import type { Answered, ClientRequest } from '../client/outcomes/replies.ts';
import { OF_SESSIONS, type RequestEvent, type Requests, requests } from '../client/outcomes/requests.ts';
import type { WatchEvent } from '../znodes/watches/watches.ts';
import type { Zxid } from '../zxid.ts';
import { type ByProcess, setFor } from './byProcess.ts';
import { listFor, permits, READ } from './reference/permissions.ts';
import { check, type PropertyRecord } from './record.ts';

/** What an answer says of the data or the children at a path. */
interface Found {
  readonly about: 'data' | 'children';
  readonly path: string;
  /** Another value after each change that a watch reports. */
  readonly state: string | number;
}

/** One-shot watches that have not fired, by `about` and path, with what the client saw when it set them. */
type Watched = SharedMap<{ readonly state: Found['state']; readonly row: number }>;

interface Watching {
  /** Its newest connection. */
  readonly caller: number;
  /** The last reply on that connection. */
  readonly last: { readonly zxid: Zxid; readonly row: number } | null;
  readonly watched: Watched;
  /** Of a client outside: the watches of its last connection. Not every library sets them again. */
  readonly former: Watched;
  /** Before 3.9.0 a persistent watch replaces a one-shot watch on its path. `events match the reference` judges such clients. */
  readonly hasPersistent: boolean;
}

interface Ghost {
  readonly clients: ByProcess<Watching>;
  /** A watch ends without an event while its client may not read the znode. */
  hidesZnodes: boolean;
}

const NONE: Watched = SharedMap.empty();
const ABSENT = 'absent';

function foundIn({ request, reply }: Answered): Found | null {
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
        ? { about: 'children', path, state: `/${body.children.toSorted().join('/')}` }
        : null;
    }
    default:
      return null;
  }
}

/** Only `exists` can watch what is not there. */
const setsWatch = ({ request }: Answered, { state }: Found): boolean =>
  'watch' in request && request.watch && (state !== ABSENT || request.type === 'exists');

const endedBy: Readonly<Record<WatchEvent['type'], readonly Found['about'][]>> = {
  NodeCreated: ['data'],
  NodeDataChanged: ['data'],
  NodeChildrenChanged: ['children'],
  NodeDeleted: ['data', 'children'],
};

const without = (watched: Watched, path: string, abouts = endedBy.NodeDeleted): Watched =>
  abouts.reduce((left, about) => left.delete(about + path), watched);

function watchedAfter({ watched, former }: Watching, request: ClientRequest): Watched {
  if (request.type === 'removeWatches') return without(watched, request.path);
  if (request.type !== 'setWatches' && request.type !== 'setWatches2') return watched;
  const { data, exist, child } = request;
  const keys = [
    ...[...data, ...exist].map((path) => `data${path}`),
    ...child.map((path) => `children${path}`),
  ];
  return keys.reduce((all, key) => {
    const watch = former.get(key);
    return watch === undefined ? all : all.replace(key, watch);
  }, watched);
}

function hidesZnode(request: ClientRequest): boolean {
  if (request.type === 'multi') return request.parts.some(hidesZnode);
  if (!('acl' in request)) return false;
  const list = listFor(request.acl, null);
  return list === null || list === 'invalid' || permits(list, READ, null) !== true;
}

function onAnswered(
  { clients, hidesZnodes }: Ghost,
  client: number,
  before: Watching,
  answered: Answered,
  row: number,
): Finding | null {
  const { zxid } = answered.reply;
  const { type } = answered.request;
  const hasPersistent = before.hasPersistent || type === 'addWatch' || type === 'setWatches2';
  const found = hidesZnodes || hasPersistent ? null : foundIn(answered);
  let watched = watchedAfter(before, answered.request);
  let isJudged = false;
  if (found !== null) {
    const { about, path, state } = found;
    const known = watched.size === 0 ? undefined : watched.get(about + path);
    if (known !== undefined && known.state !== state)
      return { rows: [known.row, row], values: { client, path } };
    isJudged = known !== undefined;
    if (known === undefined && setsWatch(answered, found))
      watched = watched.replace(about + path, { state, row });
  }
  const { caller, last, former } = before;
  setFor(clients, client, { caller, last: zxid > 0 ? { zxid, row } : last, watched, former, hasPersistent });
  return isJudged ? HELD : null;
}

function onNotified(
  { clients }: Ghost,
  client: number,
  before: Watching,
  { zxid, type, path }: WatchEvent,
  row: number,
): Finding | null {
  const { caller, last, hasPersistent } = before;
  const watched = without(before.watched, path, endedBy[type]);
  const former = without(before.former, path, endedBy[type]);
  setFor(clients, client, { caller, last, watched, former, hasPersistent });
  if (last === null || zxid <= 0) return null;
  if (zxid > last.zxid) return HELD;
  return { rows: [last.row, row], values: { client, answered: last.zxid, zxid } };
}

function onEvent(ghost: Ghost, event: RequestEvent, row: number): Finding | null {
  const { clients } = ghost;
  const { id: caller, client, claimedZxid } = event.caller;
  const before = clients[client];
  if (event.kind === 'session' && event.state === 'connected') {
    const kept = event.isKnown ? (before?.watched ?? NONE) : NONE;
    const [watched, former] = claimedZxid === null ? [kept, NONE] : [NONE, kept];
    const hasPersistent = event.isKnown && before?.hasPersistent === true;
    setFor(clients, client, { caller, last: null, watched, former, hasPersistent });
  } else if (event.kind === 'asked') ghost.hidesZnodes ||= hidesZnode(event.pending.request);
  if (before?.caller !== caller) return null;
  if (event.kind === 'answered') return onAnswered(ghost, client, before, event.answered, row);
  return event.kind === 'notified' ? onNotified(ghost, client, before, event.event, row) : null;
}

/**
 * A client sets its watches again when it connects again, and then gets the events that it missed, so they are remembered until the session ends.
 * Events of releases before 3.9.0, and those that were missed, name no transaction.
 */
export const eventFirst = {
  name: 'an event comes before the data',
  mood: 'always',
  sentence: 'A client gets the event of a watch before any answer that can show the change.',
  protects: 'clients',
  harm: 'clients',
  damage: (p) =>
    `Server {server} shows client {client} the change ${p.has('path') ? 'of {path}' : '{entry}'} before the event of its watch`,
  check: check<Ghost, Requests>({
    watches: [...OF_SESSIONS, 'command'],
    init: () => ({ clients: [], hidesZnodes: false }),
    copy: ({ clients, hidesZnodes }) => ({ clients: clients.slice(), hidesZnodes }),
    forget({ clients }, _before, gone = []) {
      for (const { id } of gone) setFor(clients, id, undefined);
    },
    knows: requests,
    observe(ghost, { row }, _states, { latest }) {
      let result: Finding | null = null;
      for (const event of latest) {
        const finding = onEvent(ghost, event, row);
        if (finding !== null && finding !== HELD) return finding;
        result ??= finding;
      }
      return result;
    },
  }),
} as const satisfies PropertyRecord;
