/** The reference server answers a read. */
import type { PartResult } from '../../znodes/requests/reply.ts';
import type { PartRead, Request } from '../../znodes/requests/request.ts';
import { isOrdinary, type State, statOf } from './state.ts';
import { type Expected, refusal, success } from './writes.ts';

/** @returns The reply; null where it is not predicted. ACLs are neither checked nor listed. */
export function read(state: State, request: Request, session: string): Expected | null {
  if ('path' in request && !isOrdinary(request.path)) return null;
  switch (request.type) {
    case 'exists':
    case 'getData':
    case 'getChildren':
    case 'getChildren2':
    case 'getACL':
    case 'getAllChildrenNumber':
      return readZnode(state, request.type, request.path);
    case 'multiRead':
      if (!request.parts.every(({ path }) => isOrdinary(path))) return null;
      return success({ type: 'results', results: request.parts.map((part) => readPart(state, part)) });
    case 'getEphemerals': {
      const prefix = request.prefix ?? '/';
      if (!isOrdinary(prefix) || prefix.includes(' ')) return null;
      const paths = state.sessions.get(session)?.ephemerals.keys() ?? [];
      return success({ type: 'ephemerals', paths: paths.filter((path) => path.startsWith(prefix)) });
    }
    case 'sync':
      return success({ type: 'path', path: request.path });
    default:
      return null;
  }
}

function readZnode(state: State, type: Request['type'], path: string): Expected {
  const node = state.nodes.get(path);
  if (node === undefined) return refusal('NONODE');
  const stat = statOf(node);
  switch (type) {
    case 'exists':
      return success({ type: 'stat', stat });
    case 'getData':
      return success({ type: 'data', data: node.data, stat });
    case 'getACL':
      return success({ type: 'acl', acl: [], stat });
    case 'getAllChildrenNumber':
      return success({ type: 'number', number: countBelow(state, path) });
    default: {
      const children = node.children.names.keys();
      return success({ type: 'children', children, stat: type === 'getChildren2' ? stat : null });
    }
  }
}

function readPart({ nodes }: State, { type, path }: PartRead): PartResult {
  const node = nodes.get(path);
  if (node === undefined) return { type: 'error', error: 'NONODE' };
  return type === 'getData'
    ? { type, data: node.data, stat: statOf(node) }
    : { type, children: node.children.names.keys() };
}

function countBelow(state: State, path: string): number {
  const names = state.nodes.get(path)?.children.names.keys() ?? [];
  return names.reduce((sum, name) => sum + 1 + countBelow(state, `${path === '/' ? '' : path}/${name}`), 0);
}
