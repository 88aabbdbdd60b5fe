/**
 * A server that has looked for a leader for two seconds serves clients that say at their connection that they are content with reads. Its own
 * tree may be old. With the election its connections end.
 *
 * Source: `QuorumPeer.run`, `ReadOnlyZooKeeperServer`.
 */
import { dropClient } from './connection.ts';
import type { Server } from '../server.ts';
import type { ZabOutbox } from '../vocabulary.ts';
import { endService, noService } from './serviceState.ts';

export const READ_ONLY = 'readOnly';

const WAIT_MS = 2_000;

export function awaitReadOnly({ config }: Server, out: ZabOutbox): void {
  if (config.process.readOnlyMode) out.setTimer(READ_ONLY, Math.max(WAIT_MS, config.tickTime) * 1_000);
}

export function startReadOnly(self: Server): void {
  self.service = { ...noService, isReadOnly: true };
}

export function endReadOnly(self: Server, out: ZabOutbox): void {
  if (!self.config.process.readOnlyMode) return;
  out.cancelTimer(READ_ONLY);
  if (!self.service.isReadOnly) return;
  for (const client of self.clients.slice()) dropClient(self, client, out);
  endService(self, out);
}
