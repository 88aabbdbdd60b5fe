/** A transaction is delivered before the server serves. Source: `Learner.syncWithLeader`, `ZooKeeperServer.processTxn`. */
import { refusesGap } from '../../server/database/committedLog.ts';
import { applied, appliedToTreeOnly } from '../../server/database/database.ts';
import type { LogRecord } from '../../server/database/record.ts';
import { withZnodes, znodesOf } from '../../server/database/tree.ts';
import { observeBad } from '../../server/roles/learnerState.ts';
import { loseLeader } from '../learning/loseLeader.ts';
import type { Server } from '../../server/server.ts';
import { draftOf, setSession } from '../../znodes/tree/dataTree.ts';
import { isOn } from '../../bugs/variants.ts';
import type { ZabOutbox } from '../../server/vocabulary.ts';

/** Applies a committed transaction before the server serves. */
export function deliverInSync(self: Server, record: LogRecord, out: ZabOutbox): boolean {
  const at = self.database.tree.history.length;
  if (refusesGap(self, record)) {
    observeBad(self, 'state', 'committedLogGap', record.zxid, null, out);
    loseLeader(self, 'badState', out);
    return false;
  }
  // This variant applies at NEWLEADER, as 3.9 does. That must not bring ZOOKEEPER-4925 into an older release.
  const isBorrowed =
    isOn(self.config, 'ZOOKEEPER-4643') && !self.release.newLeaderSteps.includes('logCommitted');
  self.database =
    self.release.committedLogFilledInSync || isBorrowed
      ? applied(self.database, record, self)
      : appliedToTreeOnly(self.database, record);
  if (isOn(self.config, 'ZOOKEEPER-1367')) missSession(self, record);
  out.observe({ kind: 'applied', zxid: record.zxid, record, at });
  return true;
}

function missSession(self: Server, { txn }: LogRecord): void {
  if (txn.type !== 'service' || txn.body.type !== 'createSession') return;
  const { tree } = self.database;
  const znodes = draftOf(znodesOf(tree));
  setSession(znodes, txn.session, null);
  self.database = { ...self.database, tree: withZnodes(tree, znodes) };
}
