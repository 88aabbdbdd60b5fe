/** The two faults that a process carries out itself: a server lags, and a client is isolated. */
import type { LastingCommands } from '../../sim/actor.ts';
import type { ZabVocabulary } from '../server/vocabulary.ts';

export const lastingCommands: LastingCommands<ZabVocabulary['command']> = {
  effectOf(command) {
    if (command.do === 'lag') return { part: 'lag', strength: command.us };
    if (command.do !== 'disturb') return null;
    const { client, fault } = command;
    if (fault.kind === 'isolate') return { part: String(client), strength: 1 };
    return fault.kind === 'rejoin' ? { part: client === 'all' ? null : String(client), strength: 0 } : null;
  },
  beside(command, lasting) {
    if (command.do !== 'disturb') return lasting.at(-1) ?? command;
    return { ...command, keeps: lasting.filter((one) => one.do === 'disturb') };
  },
  // Clients that share a trigger tell each other of each request that counts, before the next of them sends one.
  isUrgent: (command) => command.do === 'disturb' && command.fault.kind === 'counted',
};
