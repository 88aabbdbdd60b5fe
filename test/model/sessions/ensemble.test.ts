/** Clients with sessions in a whole ensemble: the answers, what the leader does about them, and what every server is left with. */
import { describe, expect, it } from 'vitest';
import type { EnsembleConfig, ServiceRequest, SessionObservation } from '../../../model/index.ts';
import { counterOf } from '../../../model/index.ts';
import { emptyTree, znodesOf } from '../../../model/server/database/tree.ts';
import type { Fault } from '../../../sim/index.ts';
import { everyone } from '../service/server.ts';
import { ensemble } from '../ensemble.ts';
import { asks, at, type ObservedFault, startsClient, startsInTurn, Story } from '../worlds.ts';

const TICK_MS = 2_000;

/** A client asks this server for something. */
const wants = (
  atMs: number,
  client: number,
  server: number | string,
  request: ServiceRequest,
): ObservedFault => asks(atMs, client, server, { do: 'ask', requests: [request], timeoutMs: 2 * TICK_MS });

const create = (path: string, flags = 0, data = ''): ServiceRequest => ({
  type: 'create2',
  path,
  data,
  acl: everyone,
  flags,
});
const get = (path: string, watch = false): ServiceRequest => ({ type: 'getData', path, watch });
const clientFault = (kind: 'kill' | 'pause' | 'resume', client: number): Fault => ({
  kind,
  process: 100 + client,
});

const play = (untilMs: number, ...steps: readonly ObservedFault[]): Story => playWith({}, untilMs, ...steps);

const playWith = (
  changes: Partial<EnsembleConfig>,
  untilMs: number,
  ...steps: readonly ObservedFault[]
): Story =>
  new Story({ ...ensemble(3), clients: 2, ...changes }, [
    ...startsInTurn(3, 10),
    startsClient(1),
    startsClient(2),
    ...steps,
  ]).until(untilMs);

/** @returns Errors of a client's requests, in the order of the answers. */
const errorsOf = (story: Story, client: number): readonly string[] =>
  story.saidByClient(client, 'requestAnswered').map(({ reply }) => reply.error);

const statesOf = (
  story: Story,
  client: number,
): readonly Extract<SessionObservation, { kind: 'sessionChanged' }>['state'][] =>
  story.saidByClient(client, 'sessionChanged').map(({ state }) => state);

/** @returns Whether each server has a znode. */
const everywhere = (story: Story, path: string): readonly boolean[] =>
  [1, 2, 3].map((id) => {
    const server = story.server(id);
    return server !== null && znodesOf(server.database.tree).nodes.get(path) !== undefined;
  });

describe('a session', () => {
  it('writes and reads znodes through any server, and every server ends with the same tree', () => {
    const story = play(
      4_000,
      wants(1_500, 1, 1, create('/a', 0, 'x')),
      wants(1_501, 1, 1, create('/a/b')),
      wants(1_502, 1, 1, get('/a')),
      wants(1_503, 1, 1, create('/a')),
    );
    expect(errorsOf(story, 1)).toEqual(['OK', 'OK', 'OK', 'NODEEXISTS']);
    expect(everywhere(story, '/a/b')).toEqual([true, true, true]);
    const hashes = [1, 2, 3].map((id) => story.server(id)?.database.tree.hash.join());
    expect(new Set(hashes).size).toBe(1);
    expect(story.broken).toEqual([]);
  });

  it('expires once the leader has not heard of it for its timeout, and its ephemerals go everywhere', () => {
    const story = play(12_000, wants(1_500, 1, 1, create('/lock', 1)), at(2_000, clientFault('kill', 1)));
    const [expired] = story.said(3, 'sessionExpired');
    expect(expired?.timeoutMs).toBe(2 * TICK_MS);
    expect(expired?.silentMs).toBeGreaterThan(2 * TICK_MS);
    expect(expired?.silentMs).toBeLessThanOrEqual(3 * TICK_MS);
    expect([1, 2].flatMap((id) => story.said(id, 'sessionExpired'))).toEqual([]);
    expect(everywhere(story, '/lock')).toEqual([false, false, false]);
  });

  it('lives on while its client pings, through a leader change too', () => {
    const story = play(
      30_000,
      wants(1_500, 1, 1, create('/lock', 1)),
      at(5_000, { kind: 'kill', process: 3 }),
    );
    expect(everywhere(story, '/lock')).toEqual([true, true, false]);
    expect(statesOf(story, 1)).toEqual(['connected', 'disconnected', 'connected']);
  });

  it('moves to another server when its client does', () => {
    const story = play(
      6_000,
      wants(1_500, 1, 1, create('/a', 1)),
      wants(2_500, 1, 2, get('/a')),
      wants(3_000, 1, 3, get('/a')),
    );
    expect(errorsOf(story, 1)).toEqual(['OK', 'OK', 'OK']);
    expect(new Set(story.saidByClient(1, 'sessionChanged').map(({ session }) => session)).size).toBe(1);
  });

  it('is over when its client closes it', () => {
    const story = play(
      4_000,
      wants(1_500, 1, 1, create('/a', 1)),
      wants(2_000, 1, 1, { type: 'closeSession' }),
    );
    expect(statesOf(story, 1)).toEqual(['connected', 'closed']);
    expect(everywhere(story, '/a')).toEqual([false, false, false]);
  });

  it('has expired for a client that wakes up too late', () => {
    const story = play(
      20_000,
      wants(1_500, 1, 1, create('/a', 1)),
      at(2_000, clientFault('pause', 1)),
      at(12_000, clientFault('resume', 1)),
    );
    expect(statesOf(story, 1)).toEqual(['connected', 'disconnected', 'expired']);
  });
});

describe('a watch', () => {
  it('fires at its client before the client can read what has changed', () => {
    const story = play(
      4_000,
      wants(1_500, 1, 1, create('/a')),
      wants(2_000, 2, 2, get('/a', true)),
      wants(2_500, 1, 1, { type: 'setData', path: '/a', data: 'new', version: -1 }),
      wants(3_000, 2, 2, get('/a')),
    );
    const [fired] = story.saidByClient(2, 'watchFired');
    expect(fired?.event).toMatchObject({ type: 'NodeDataChanged', path: '/a' });
    expect(fired?.atMs).toBeLessThan(story.saidByClient(2, 'requestAnswered')[1]?.atMs ?? 0);
  });

  it('is set again on the next connection, and missed events arrive at once', () => {
    const story = play(
      16_000,
      wants(1_500, 1, 1, create('/a')),
      wants(2_000, 2, 2, get('/a', true)),
      at(3_000, { kind: 'kill', process: 2 }),
      wants(3_100, 1, 1, { type: 'setData', path: '/a', data: 'new', version: -1 }),
    );
    expect(story.saidByClient(2, 'watchFired').map(({ event }) => event.type)).toEqual(['NodeDataChanged']);
  });
});

describe('a local session', () => {
  const local = { localSessionsEnabled: true };
  const sessionsOf = (story: Story, id: number): number =>
    znodesOf(story.server(id)?.database.tree ?? emptyTree()).sessions.size;

  it('takes no zxid, and its client can write all the same', () => {
    const story = playWith(local, 3_000, wants(1_500, 1, 1, create('/a')), wants(1_600, 2, 3, create('/b')));
    expect([...errorsOf(story, 1), ...errorsOf(story, 2)]).toEqual(['OK', 'OK']);
    expect(counterOf(story.server(1)?.database.lastProcessedZxid ?? 0)).toBe(2);
    expect([1, 2, 3].map((id) => sessionsOf(story, id))).toEqual([0, 0, 0]);
  });

  it.each([
    ['a follower', 1],
    ['the leader', 3],
  ])('gets no ephemeral znode through %s, unless it may become a global one', (_through, server) => {
    const steps = [wants(1_500, 1, server, create('/a', 1)), wants(1_600, 1, server, create('/b'))];
    const refused = playWith(local, 3_000, ...steps);
    expect(errorsOf(refused, 1)).toEqual(['EPHEMERALONLOCALSESSION', 'OK']);
    const upgraded = playWith({ ...local, localSessionsUpgradingEnabled: true }, 3_000, ...steps);
    expect(errorsOf(upgraded, 1)).toEqual(['OK', 'OK']);
    expect([1, 2, 3].map((id) => sessionsOf(upgraded, id))).toEqual([1, 1, 1]);
    expect(everywhere(upgraded, '/a')).toEqual([true, true, true]);
  });

  it('cannot move: on another server it has expired', () => {
    const story = playWith(local, 6_000, wants(1_500, 1, 1, create('/a')), wants(2_500, 1, 2, get('/a')));
    expect(statesOf(story, 1)).toEqual(['connected', 'disconnected', 'expired']);
  });

  it('ends on its own server when it is silent or closed, without a transaction', () => {
    const story = playWith(
      local,
      12_000,
      wants(1_500, 1, 1, create('/a')),
      wants(1_500, 2, 2, get('/a')),
      at(2_000, clientFault('kill', 1)),
      wants(2_500, 2, 2, { type: 'closeSession' }),
    );
    expect(story.said(1, 'sessionExpired')).toMatchObject([{ isLocal: true, timeoutMs: 2 * TICK_MS }]);
    expect([2, 3].flatMap((id) => story.said(id, 'sessionExpired'))).toEqual([]);
    expect(statesOf(story, 2)).toEqual(['connected', 'closed']);
    expect(counterOf(story.server(1)?.database.lastProcessedZxid ?? 0)).toBe(1);
    expect(story.broken).toEqual([]);
  });

  it('is unknown to 3.4', () => {
    const story = playWith({ ...local, release: '3.4.14' }, 3_000, wants(1_500, 1, 1, get('/a')));
    expect(sessionsOf(story, 3)).toBe(1);
  });
});
