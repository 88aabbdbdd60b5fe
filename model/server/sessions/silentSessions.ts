/**
 * What a leader does with sessions that are silent for too long.
 *
 * Source: `SessionTrackerImpl.run`, `ZooKeeperServer.expire`.
 */
import { isServing } from '../serving.ts';
import type { Server } from '../server.ts';
import { isOn } from '../../bugs/variants.ts';
import type { ZabOutbox } from '../vocabulary.ts';
import type { Touch } from './messages.ts';
import { armExpiry, elapsedMs, setService, trackerOf } from './serviceState.ts';
import { expireSessions, forget, touch } from './sessionTracker.ts';

/** A learner has heard of these sessions. */
export function touchAll(self: Server, touched: readonly Touch[], out: ZabOutbox): void {
  let tracker = trackerOf(self, out);
  for (const [session, timeoutMs] of isOn(self.config, 'first-touch-only') ? touched.slice(0, 1) : touched)
    tracker = touch(tracker, session, timeoutMs, elapsedMs(self)) ?? tracker;
  setService(self, { tracker });
}

/** A tick is full: for each session whose bucket ends, the leader proposes its end. */
export function onExpiryTick(self: Server, out: ZabOutbox): void {
  const before = self.service.tracker;
  if (before === null) return;
  const { tracker, expired } = expireSessions(before, elapsedMs(self));
  setService(self, {
    tracker: isOn(self.config, 'ZOOKEEPER-1496') ? expired.reduce(forget, tracker) : tracker,
  });
  for (const session of expired) {
    const known = before.sessions.get(session);
    if (known === undefined) continue;
    const [timeoutMs, silentMs] = [known.lastTimeoutMs ?? known.timeoutMs, elapsedMs(self) - known.heardMs];
    // A session whose end is proposed, but not yet applied, does not expire. The leader still proposes its end once more.
    if (!known.isClosing) out.observe({ kind: 'sessionExpired', session, timeoutMs, silentMs });
    if (isServing(self)) out.post('prep', { type: 'ownRequest', session, request: { type: 'closeSession' } });
  }
  armExpiry(self, tracker, out);
}
