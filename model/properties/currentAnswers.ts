import { Backlog, HELD, type ProcessStates, SharedMap } from '../../sim/index.ts';
import { CONFIG_PATH } from '../configuration/membership.ts';
import { type Requests, requests } from '../client/outcomes/requests.ts';
import { asServer, type ZabProcess } from '../server/server.ts';
import { epochOf, type Zxid } from '../zxid.ts';
import { check, type PropertyRecord, type Watched } from './record.ts';

interface Ghost {
  /** By caller, for each sync without an answer, oldest first: what was committed when it was asked for. */
  syncs: SharedMap<Backlog<Zxid>>;
}

function lastCommitted(states: ProcessStates<ZabProcess>): Zxid {
  let zxid = 0;
  for (const id of states.servers) {
    const role = asServer(states.stateOf(id))?.role;
    if (role?.kind === 'leading') zxid = Math.max(zxid, role.proposals.lastCommitted);
  }
  return zxid;
}

/** @param asked - Null: a sync is answered or lost. @returns What was committed at the oldest. */
function noteSync(ghost: Ghost, caller: string, asked: Zxid | null): Zxid | undefined {
  const before = ghost.syncs.get(caller) ?? Backlog.empty();
  const syncs = asked === null ? before.rest() : before.push(asked);
  ghost.syncs = syncs.length === 0 ? ghost.syncs.delete(caller) : ghost.syncs.replace(caller, syncs);
  return before.first();
}

/**
 * A client sends the zxid of its last answer to its next server, which refuses it or fires its watches by that zxid (ZOOKEEPER-1412). A sync is
 * compared within one epoch only: a leader that has been replaced still answers it.
 *
 * Source: `FinalRequestProcessor.processRequest`, `Leader.processSync`.
 */
export const currentAnswers = {
  name: 'answers are current',
  mood: 'always',
  sentence:
    'The zxid in a reply is at least as new as the znode that the reply shows. Within one epoch, the reply to a sync has at least the last zxid that was committed when the client asked.',
  protects: 'clients',
  harm: 'clients',
  damage:
    'Server {server} answers {request} of client {client} with the zxid {zxid}, which must be at least {expected:zxid}',
  check: check<Ghost, Requests>({
    watches: requests.watches as readonly Watched[],
    init: () => ({ syncs: SharedMap.empty() }),
    copy: ({ syncs }) => ({ syncs }),
    knows: requests,
    observe(ghost, { row }, states, { latest }) {
      let isJudged = false;
      for (const event of latest) {
        if (event.kind === 'session' || event.kind === 'notified') continue;
        const { id, client } = event.caller;
        const isSync = event.pending.request.type === 'sync';
        const sync = isSync
          ? noteSync(ghost, String(id), event.kind === 'asked' ? lastCommitted(states) : null)
          : undefined;
        if (event.kind !== 'answered' || event.answered.reply.error !== 'OK') continue;
        const { zxid, body } = event.answered.reply;
        const shown = body?.type === 'data' || body?.type === 'stat' ? body.stat.mzxid : zxid;
        const expected = sync !== undefined && epochOf(sync) === epochOf(zxid) ? sync : shown;
        // A server writes `/zookeeper/config` itself, before it has applied the transaction of that version.
        const { request } = event.pending;
        if (zxid < expected && !('path' in request && request.path === CONFIG_PATH && !isSync))
          return { rows: [row], values: { client, zxid, expected } };
        isJudged ||= sync !== undefined || body?.type === 'data' || body?.type === 'stat';
      }
      return isJudged ? HELD : null;
    },
  }),
} as const satisfies PropertyRecord;
