import type { Operation } from '../message.ts';
import { isWrite } from '../../znodes/requests/request.ts';

/** @returns Who answers: the server's own tree, its leader once all before is committed, or a transaction. */
export function operationClass(operation: Operation): 'read' | 'sync' | 'write' {
  switch (operation.type) {
    case 'get':
      return 'read';
    case 'sync':
      return 'sync';
    case 'service': {
      const { request, isLocal } = operation;
      if (isLocal === true) return 'read';
      if (request.type === 'sync') return 'sync';
      return isWrite(request) ? 'write' : 'read';
    }
    default:
      return 'write';
  }
}
