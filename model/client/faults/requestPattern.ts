/** Whether a request is one that a trigger counts. */
import { type ClientRequest, isHousekeeping, takesZxid } from '../outcomes/replies.ts';
import type { OperationName, RequestPattern } from './clientFault.ts';

const names: Partial<Record<ClientRequest['type'], OperationName>> = {
  create: 'create',
  create2: 'create',
  createContainer: 'create',
  createTTL: 'create',
  setData: 'set',
  set: 'set',
  delete: 'delete',
  multi: 'multi',
  setACL: 'setAcl',
  getData: 'get',
  get: 'get',
  getChildren: 'children',
  getChildren2: 'children',
  exists: 'exists',
  getACL: 'getAcl',
  addWatch: 'watch',
  sync: 'sync',
  closeSession: 'close',
};

/** @returns Null for what a client library sends by itself. */
export function operationOf(request: ClientRequest): OperationName | null {
  if (isHousekeeping(request) || request.type === 'auth' || request.type === 'sasl') return null;
  return names[request.type] ?? (takesZxid(request) ? 'write' : 'read');
}

export const pathsOf = (request: ClientRequest): readonly string[] =>
  'parts' in request ? request.parts.map(({ path }) => path) : 'path' in request ? [request.path] : [];

export const isUnder = (path: string, above: string): boolean =>
  above === '/' || path === above || path.startsWith(`${above}/`);

export const parentOf = (path: string): string => path.slice(0, Math.max(1, path.lastIndexOf('/')));

export function fitsPattern(
  request: ClientRequest,
  { operation, under }: Pick<RequestPattern, 'operation' | 'under'>,
): boolean {
  const own = operationOf(request);
  if (own === null) return false;
  const isOfClass = own !== 'close' && ['request', takesZxid(request) ? 'write' : 'read'].includes(operation);
  if (own !== operation && !isOfClass) return false;
  return under === null || pathsOf(request).some((path) => isUnder(path, under));
}
