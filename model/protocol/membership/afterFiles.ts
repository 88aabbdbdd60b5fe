/** The configuration files are written: the thread that waited for them continues. */
import { assertNever } from '../../../sim/index.ts';
import { onReceived } from '../election/workerReceiver.ts';
import { commitReconfig } from '../leading/commit.ts';
import { beginDelayedReads, establishWith } from '../leading/packetsFromLearner.ts';
import { readAgain } from '../learning/packetsFromLeader.ts';
import { proposeStored } from '../processors/propose.ts';
import type { Server } from '../../server/server.ts';
import type { ZabOutbox } from '../../server/vocabulary.ts';
import type { Waiter } from '../../server/roles/reconfigState.ts';

export function afterFiles(self: Server, waiter: Waiter, out: ZabOutbox): void {
  beginDelayedReads(self, waiter.delaysReads ?? []);
  switch (waiter.kind) {
    case 'propose':
      return proposeStored(self, waiter, out);
    case 'commit':
      out.resume('prep');
      return commitReconfig(self, waiter.designated, out);
    case 'establish':
      return establishWith(self, waiter.designated, out);
    case 'learner':
      return readAgain(self, out);
    case 'vote':
      return onReceived(self, waiter.envelope, out);
    default:
      return assertNever(waiter);
  }
}
