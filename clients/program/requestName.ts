/** What a request of a program is called in its account. */
import { operationOf, pathsOf } from '../../model/client/faults/requestPattern.ts';
import type { ClientRequest } from '../../model/client/outcomes/replies.ts';

/** @returns `create /a`; null for one that is not work of the program, such as `close`. */
export function nameOf(request: ClientRequest): string | null {
  const operation = operationOf(request);
  return operation === null || operation === 'close'
    ? null
    : [operation, ...pathsOf(request).slice(0, 1)].join(' ');
}
