/**
 * A learner that lags acknowledges proposals as usual, and applies each commit as late as it may: when one of its own clients waits for a write
 * or a sync, or when its lag is over. Its clients read old data and get events late, as on a real server under load, and no write takes longer.
 */
import type { LogRecord } from '../../server/database/record.ts';
import type { Server } from '../../server/server.ts';
import { LAG, setService } from '../../server/sessions/serviceState.ts';
import type { ZabOutbox } from '../../server/vocabulary.ts';
import { onCommitted } from './commitProcessor.ts';

/** A commit reaches the commit processor. */
export function onCommitArrived(self: Server, record: LogRecord, out: ZabOutbox): void {
  const { lagUs, role, service } = self;
  if (lagUs === 0) return onCommitted(self, record, out);
  if ((role.kind !== 'following' && role.kind !== 'observing') || self.pipeline.waiting.length > 0) {
    catchUp(self, out);
    return onCommitted(self, record, out);
  }
  if (service.lagging.length === 0) out.setTimer(LAG, lagUs);
  setService(self, { lagging: service.lagging.push({ record, dueUs: self.elapsedUs + lagUs }) });
}

/** Applies the commits that are due by then; all of them by default. */
export function catchUp(self: Server, out: ZabOutbox, untilUs = Number.POSITIVE_INFINITY): void {
  if (self.service.lagging.length === 0) return;
  out.cancelTimer(LAG);
  for (let next = self.service.lagging.first(); next !== undefined; next = self.service.lagging.first()) {
    if (next.dueUs > untilUs) return out.setTimer(LAG, Math.ceil(next.dueUs - untilUs));
    setService(self, { lagging: self.service.lagging.rest() });
    onCommitted(self, next.record, out);
  }
}
