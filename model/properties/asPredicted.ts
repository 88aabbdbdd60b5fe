/** Clients receive what one sequential server would send: see `reference/`. */
import { type Property, property } from '../../sim/index.ts';
import type { ZabProcess } from '../server/server.ts';
import { type Predictions, predictions } from './predictions.ts';

const comparing = (
  name: string,
  watches: readonly string[],
  result: keyof Predictions['latest'],
): Property<ZabProcess> =>
  property<null, ZabProcess, Predictions>({
    name,
    mood: 'always',
    watches,
    countsCases: true,
    init: () => null,
    copy: () => null,
    knows: predictions,
    observe: (_ghost, _seen, _states, { latest }) => latest[result],
  });

export const repliesAsPredicted = comparing(
  'replies match the reference',
  ['clientAnswered', 'requestAnswered', 'relayed'],
  'reply',
);

export const eventsAsPredicted = comparing(
  'events match the reference',
  ['watchFired', 'requestAnswered', 'relayed'],
  'event',
);

/** Source: `SessionTracker.checkSession`, which refuses what a server forwards after its client has moved. */
export const writesInClientOrder = comparing(
  'writes keep their client order',
  ['delivered', 'phaseChanged'],
  'order',
);
