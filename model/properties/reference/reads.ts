/** The reference server answers a read. */
import type { PartResult } from '../../znodes/requests/reply.ts';
import type { PartRead, Request } from '../../znodes/requests/request.ts';
import { ADMIN, type Asker, listShown, permits, READ } from './permissions.ts';
import { isOrdinary, type Node, type State, statOf } from './state.ts';
import { type Expected, refusal, success } from './writes.ts';

/** @param asker - Null if it is not known who the client is. @returns The reply; null where it is not predicted. */
export function read(state: State, request: Request, session: string, asker: Asker | null): Expected | null {
  if ('path' in request && !isOrdinary(request.path)) return null;
  switch (request.type) {
    case 'exists':
    case 'getData':
    case 'getChildren':
    case 'getChildren2':
    case 'getACL':
    case 'getAllChildrenNumber':
      return readZnode(state, request.type, request.path, asker);
    case 'multiRead': {
      // Only some releases refuse so many parts.
      if (request.parts.length > 1_000) return null;
      const results = request.parts.flatMap((part) => readPart(state, part, asker) ?? []);
      return results.length < request.parts.length ? null : success({ type: 'results', results });
    }
    case 'getEphemerals': {
      const prefix = request.prefix ?? '/';
      if (!isOrdinary(prefix) || prefix.includes(' ')) return null;
      const paths = state.sessions.get(session)?.ephemerals.keys() ?? [];
      return success({ type: 'ephemerals', paths: paths.filter((path) => path.startsWith(prefix)) });
    }
    case 'sync':
      return success({ type: 'path', path: request.path });
    case 'addWatch':
      return request.mode === 0 || request.mode === 1 ? success({ type: 'watching' }) : null;
    case 'ping':
    case 'setWatches':
    case 'setWatches2':
      return { error: 'OK', body: null };
    case 'whoAmI':
      return asker === null ? null : whoIs(asker);
    default:
      return null;
  }
}

function whoIs({ rules, address, users }: Asker): Expected | null {
  if (address === null || users.some((user) => user === rules.superUser)) return null;
  const proved = users.map((user) => ({ scheme: 'digest', user: user.slice(0, user.indexOf(':')) }));
  return success({ type: 'who', users: [{ scheme: 'ip', user: address }, ...proved] });
}

function mayRead({ acl }: Node, type: Request['type'], asker: Asker | null): boolean | null {
  if (type === 'exists' && asker?.rules.existsNeedsRead === false) return true;
  if (type !== 'getACL') return permits(acl, READ, asker);
  return asker?.rules.listsAreProtected === false || permits(acl, READ | ADMIN, asker);
}

function readZnode(state: State, type: Request['type'], path: string, asker: Asker | null): Expected | null {
  const node = state.nodes.get(path);
  if (node === undefined) return refusal('NONODE');
  const may = mayRead(node, type, asker);
  if (may !== true) return may === null ? null : refusal('NOAUTH');
  const stat = statOf(node);
  switch (type) {
    case 'exists':
      return success({ type: 'stat', stat });
    case 'getData':
      return success({ type: 'data', data: node.data, stat });
    case 'getACL': {
      const acl = listShown(node.acl, asker);
      return acl === null ? null : success({ type: 'acl', acl, stat });
    }
    case 'getAllChildrenNumber':
      return success({ type: 'number', number: countBelow(state, path) });
    default: {
      const children = node.children.names.keys();
      return success({ type: 'children', children, stat: type === 'getChildren2' ? stat : null });
    }
  }
}

function readPart({ nodes }: State, { type, path }: PartRead, asker: Asker | null): PartResult | null {
  if (!isOrdinary(path)) return null;
  const node = nodes.get(path);
  if (node === undefined) return { type: 'error', error: 'NONODE' };
  const may = mayRead(node, type, asker);
  if (may !== true) return may === null ? null : { type: 'error', error: 'NOAUTH' };
  return type === 'getData'
    ? { type, data: node.data, stat: statOf(node) }
    : { type, children: node.children.names.keys() };
}

function countBelow(state: State, path: string): number {
  const names = state.nodes.get(path)?.children.names.keys() ?? [];
  return names.reduce((sum, name) => sum + 1 + countBelow(state, `${path === '/' ? '' : path}/${name}`), 0);
}
