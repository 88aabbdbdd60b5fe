/** A story ends sessions before their timeout. Source: `ZooKeeperServer.expire`. */
import { clientsOf } from './clientList.ts';
import { dropClient } from './connection.ts';
import { isServing } from '../serving.ts';
import type { Server } from '../server.ts';
import type { ZabOutbox } from '../vocabulary.ts';
import { closeLocally } from './localSessions.ts';
import { elapsedMs, setService, trackerOf } from './serviceState.ts';
import { markClosing, type SessionTracker } from './sessionTracker.ts';

/** Each server gets it: the leader ends global sessions, and any server its local ones. @param wanted - An id, or `all`. */
export function onExpireCommand(self: Server, wanted: string, out: ZabOutbox): void {
  const expiries = (tracker: SessionTracker | null) =>
    [...(tracker?.sessions ?? [])]
      .filter(([session, { isClosing }]) => !isClosing && (wanted === 'all' || session === wanted))
      .map(([session, { timeoutMs, heardMs }]) => {
        const silentMs = elapsedMs(self) - heardMs;
        return { kind: 'sessionExpired', session, timeoutMs, silentMs, isForced: true } as const;
      });
  for (const expiry of expiries(self.service.local)) {
    out.observe({ ...expiry, isLocal: true });
    closeLocally(self, expiry.session);
    const [client] = clientsOf(self, expiry.session);
    if (client !== undefined) dropClient(self, client, out);
  }
  if (!isServing(self) || (self.role.kind !== 'leading' && self.role.kind !== 'standalone')) return;
  for (const expiry of expiries(self.service.tracker)) {
    const { session } = expiry;
    out.observe(expiry);
    setService(self, { tracker: markClosing(trackerOf(self, out), session) });
    out.post('prep', { type: 'ownRequest', session, request: { type: 'closeSession' } });
  }
}
