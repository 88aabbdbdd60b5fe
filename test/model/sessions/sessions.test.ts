import { describe, expect, it } from 'vitest';
import {
  type ConnectRequest,
  decideConnect,
  negotiatedTimeout,
} from '../../../model/server/sessions/connecting.ts';
import { passwordOf } from '../../../model/server/sessions/sessionId.ts';
import {
  claim,
  expireSessions,
  forget,
  type SessionTracker,
  startTracking,
  touch,
  track,
  withOwner,
} from '../../../model/server/sessions/sessionTracker.ts';
import { SharedMap } from '../../../sim/index.ts';

const TICK_MS = 2000;
const tracking = (...sessions: readonly string[]): SessionTracker =>
  sessions.reduce(
    (tracker, session) => track(tracker, session, 4000, 500),
    startTracking(SharedMap.empty(), TICK_MS, 0),
  );

describe('a silent session', () => {
  it('expires at the first full tick after its timeout', () => {
    const tracker = tracking('a');
    expect(expireSessions(tracker, 5999).expired).toEqual([]);
    expect(expireSessions(tracker, 6000).expired).toEqual(['a']);
    expect(expireSessions(tracker, 60_000).expired).toEqual(['a']);
  });

  it('lives on when it is heard of', () => {
    const tracker = touch(tracking('a'), 'a', 4000, 2100) ?? tracking();
    expect(expireSessions(tracker, 7999).expired).toEqual([]);
    expect(expireSessions(tracker, 8000).expired).toEqual(['a']);
  });

  it('is closing once it has expired: it cannot be touched or claimed, until it is forgotten', () => {
    const { tracker } = expireSessions(tracking('a', 'b'), 6000);
    expect([touch(tracker, 'a', 4000, 6000), claim(tracker, 'a', 1)]).toEqual([null, 'SESSIONEXPIRED']);
    expect(expireSessions(tracker, 20_000).expired).toEqual([]);
    expect(forget(forget(tracker, 'a'), 'b').sessions.size).toBe(0);
  });

  it('has its whole timeout again under a new leader', () => {
    const known = SharedMap.empty<number>().set('a', 4000).set('b', 9000);
    const tracker = startTracking(known, TICK_MS, 101_000);
    expect(expireSessions(tracker, 105_999).expired).toEqual([]);
    expect(expireSessions(tracker, 106_000).expired).toEqual(['a']);
    expect(expireSessions(tracker, 112_000).expired).toEqual(['a', 'b']);
  });
});

describe('a session that moves', () => {
  it('belongs to the first server that forwards a request for it, then to the one that it connects to', () => {
    const first = claim(tracking('a'), 'a', 1);
    if (typeof first === 'string') throw new Error(first);
    expect([claim(first, 'a', 2), claim(first, 'a', 1)]).toEqual(['SESSIONMOVED', first]);
    const moved = withOwner(first, 'a', 2);
    expect([claim(moved, 'a', 1), claim(moved, 'a', 2)]).toEqual(['SESSIONMOVED', moved]);
    expect(claim(moved, 'none', 2)).toBe('SESSIONEXPIRED');
  });
});

describe('a client that connects', () => {
  const id = '0x100012345670000';
  const asks = (request: Partial<ConnectRequest>) =>
    decideConnect({ lastZxidSeen: 0, timeoutMs: 4000, session: null, ...request }, 7);

  it('gets a session, or its old one where id and password match', () => {
    expect(asks({})).toBe('createSession');
    expect(asks({ session: { id, password: passwordOf(id) } })).toBe('revalidate');
    expect(asks({ session: { id, password: '00' } })).toBe('expired');
  });

  it('is turned away by a server that lags behind what it has seen', () => {
    expect([asks({ lastZxidSeen: 7 }), asks({ lastZxidSeen: 8 })]).toEqual(['createSession', 'close']);
  });

  it('gets a timeout of 2 to 20 ticks, or what the server allows', () => {
    const limits = { tickMs: TICK_MS, minMs: null, maxMs: null };
    expect([1, 5000, 90_000].map((asked) => negotiatedTimeout(asked, limits))).toEqual([4000, 5000, 40_000]);
    expect(negotiatedTimeout(90_000, { ...limits, maxMs: 60_000 })).toBe(60_000);
  });
});

describe('the password of a session', () => {
  it('follows from its id, as in Java', () => {
    expect(passwordOf('0x100012345670000')).toBe('4be494d27cc739baa123244a251a7415');
  });
});
