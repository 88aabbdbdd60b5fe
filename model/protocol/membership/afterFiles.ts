/** The configuration files are written: the thread that waited for them continues. */
import { assertNever } from '../../../sim/index.ts';
import { commitFollowing, commitReconfig } from '../leading/commit.ts';
import { establishWith } from '../leading/packetsFromLearner.ts';
import { readAgain } from '../learning/packetsFromLeader.ts';
import { propose } from '../processors/prepProcessor.ts';
import type { Server } from '../../server/server.ts';
import type { ZabOutbox } from '../../server/vocabulary.ts';
import type { Waiter } from '../../server/roles/reconfigState.ts';

export function afterFiles(self: Server, waiter: Waiter, out: ZabOutbox): void {
  switch (waiter.kind) {
    case 'propose':
      out.resume('prep');
      propose(self, waiter.record, out);
      return waiter.delaysCommit === true ? commitFollowing(self, out) : undefined;
    case 'commit':
      return commitReconfig(self, waiter.designated, out);
    case 'establish':
      return establishWith(self, waiter.designated, out);
    case 'learner':
      return readAgain(self, out);
    default:
      return assertNever(waiter);
  }
}
