import { type Fault, type ProcessStates, property } from '../../sim/index.ts';
import type { AskCommand } from '../client/command.ts';
import { asServer, type ZabProcess } from '../server.ts';
import type { SessionObservation } from '../sessions/observation.ts';
import { counterOf, epochOf, type Zxid } from '../zxid.ts';

interface Ghost {
  /** Syncs without an answer, oldest first, with what was committed when each was asked for. */
  syncs: readonly { readonly client: unknown; readonly zxid: Zxid }[];
}

type Ended = Extract<SessionObservation, { readonly kind: 'requestAnswered' | 'requestLost' }>;

function noteSyncs(ghost: Ghost, fault: Fault, states: ProcessStates<ZabProcess>): void {
  if (fault.kind !== 'command') return;
  for (const { type } of (fault.command as Partial<AskCommand>).requests ?? []) {
    if (type !== 'sync') continue;
    let zxid = 0;
    for (const id of states.ids) {
      const role = asServer(states.stateOf(id))?.role;
      if (role?.kind === 'leading') zxid = Math.max(zxid, role.proposals.lastCommitted);
    }
    ghost.syncs = [...ghost.syncs, { client: fault.process, zxid }];
  }
}

/**
 * A client sends the zxid of its last answer to its next server, which refuses it or fires its watches by that zxid (ZOOKEEPER-1412). A sync is
 * compared within one epoch only: a leader that has been replaced still answers it.
 *
 * Source: `FinalRequestProcessor.processRequest`, `Leader.processSync`.
 */
export const currentAnswers = property<Ghost, ZabProcess>({
  name: 'answers are current',
  mood: 'always',
  watches: ['fault', 'requestAnswered', 'requestLost'],
  init: () => ({ syncs: [] }),
  copy: ({ syncs }) => ({ syncs }),
  observe(ghost, { kind, process: client, data, row }, states) {
    if (kind === 'fault') {
      noteSyncs(ghost, data as Fault, states);
      return null;
    }
    const ended = data as Ended;
    const sync = ended.request.type === 'sync' ? ghost.syncs.find((one) => one.client === client) : undefined;
    if (sync !== undefined) ghost.syncs = ghost.syncs.filter((one) => one !== sync);
    if (ended.kind === 'requestLost' || ended.reply.error !== 'OK') return null;
    const { zxid, body } = ended.reply;
    const shown = body?.type === 'data' || body?.type === 'stat' ? body.stat.mzxid : zxid;
    const expected = sync !== undefined && epochOf(sync.zxid) === epochOf(zxid) ? sync.zxid : shown;
    // `/zookeeper/config` has the mzxid 1.0, also on a follower that is still at 0.
    return zxid < expected && counterOf(expected) > 0
      ? { rows: [row], values: { client, zxid, expected } }
      : null;
  },
});
