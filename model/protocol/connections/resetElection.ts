/**
 * The members have changed: the election and its connection manager are replaced by new ones, which know no connection, vote or round.
 *
 * Source: `QuorumPeer.restartLeaderElection`, `QuorumCnxManager.halt`.
 */
import type { Server } from '../../server/server.ts';
import type { ZabOutbox } from '../../server/vocabulary.ts';
import { finishWorkers } from './workers.ts';

export function resetElection(self: Server, out: ZabOutbox): void {
  for (const { sid, dialing } of self.links) {
    finishWorkers(self, sid, 'reconfigured', out);
    if (dialing !== null) out.close(dialing);
    out.clear('sendWorker', sid);
  }
  for (const { connection } of self.accepted) out.close(connection);
  out.cancelTimer('handshake');
  for (const channel of ['receiver', 'sender', 'listener', 'main']) out.clear(channel);
  out.resume('receiver');
  out.resume('sender');
  self.links = [];
  self.accepted = [];
  self.turnsToDial = [];
  self.recvQueueLength = 0;
  self.recvQueueOverwritten = 0;
  self.logicalClock = 0;
}
