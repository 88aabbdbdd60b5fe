/** What transactions on znodes and sessions do: English. */
import type { ServiceChange } from '../../../model/index.ts';
import { effectiveParts } from './words.ts';

/** What a transaction on znodes and sessions does. */
export function changeText(body: ServiceChange): string {
  switch (body.type) {
    case 'create':
    case 'create2':
    case 'createContainer':
    case 'createTTL':
      return `${body.path} is created`;
    case 'delete':
      return `${body.path} is deleted`;
    case 'deleteContainer':
      return `${body.path} is deleted: a container or TTL znode without children`;
    case 'setData':
    case 'reconfig':
      return `${body.path} gets new data`;
    case 'setACL':
      return `${body.path} gets a new access list`;
    case 'createSession':
      return 'a client opens its session';
    case 'closeSession':
      return body.paths.length === 0
        ? 'a session ends'
        : `a session ends, and with it ${body.paths.join(', ')}`;
    case 'error':
      return `${body.error}: nothing changes`;
    case 'multi':
      return effectiveParts(body.bodies).map(changeText).join('; ');
    case 'check':
      return `${body.path} is checked`;
  }
}
