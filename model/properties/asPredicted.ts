/** Clients receive what one sequential server would send: see `reference/`. */
import { type Predictions, predictions } from './predictions.ts';
import { type Check, type PropertyRecord, statelessCheck } from './record.ts';
import { refusalGuards } from './guards/refusals.ts';

const comparing = (watches: Check['watches'], result: keyof Predictions['latest']): Check =>
  statelessCheck<Predictions>({
    watches,
    knows: predictions,
    observe: (_ghost, _seen, _states, { latest }) => latest[result],
  });

export const repliesAsPredicted = {
  name: 'replies match the reference',
  mood: 'always',
  sentence:
    'Each reply equals the reply of a single reference server that has executed the committed requests in order, up to the zxid of the reply.',
  protects: 'clients',
  harm: 'clients',
  damage: (p) =>
    ({
      otherZxid:
        'Server {server} answers {request} with the zxid {zxid}, which is not the zxid of that write',
      unknownZxid: 'Server {server} answers {request} with the zxid {zxid}, which no transaction has',
    })[p.why] ??
    `${p.has('request') ? 'The reply of server {server} to {request}' : 'The proposal {entry} of server {server}'} differs from that of a single server: expected {expected}, got {got}`,
  guards: refusalGuards,
  check: comparing(['clientAnswered', 'requestAnswered', 'relayed', 'proposed'], 'reply'),
} as const satisfies PropertyRecord;

export const eventsAsPredicted = {
  name: 'events match the reference',
  mood: 'always',
  sentence:
    'A client gets exactly the events that its watches and the committed requests call for, in order, and before any reply from a later state.',
  protects: 'clients',
  harm: 'clients',
  damage:
    'The events from server {server} do not match the watches of client {client}: expected {expected}, got {got}',
  check: comparing(['watchFired', 'requestAnswered', 'relayed'], 'event'),
} as const satisfies PropertyRecord;

/** Source: `SessionTracker.checkSession`, which refuses what a server forwards after its client has moved. */
export const writesInClientOrder = {
  name: 'writes keep their client order',
  mood: 'always',
  sentence:
    'The writes of a session take effect in the order in which its client sent them, even across connections.',
  protects: 'clients',
  harm: 'clients',
  damage: 'Server {server} applies {entry} after a write that the same client has sent later',
  check: comparing(['applied', 'phaseChanged'], 'order'),
} as const satisfies PropertyRecord;
