/** Read-only mode, with the session rules of each release. */
import { describe, expect, it } from 'vitest';
import type { ZabProcess } from '../../../model/index.ts';
import { fuzzCase } from '../../../search/fuzz/fuzzCase.ts';
import { played } from './stories.ts';
import { drawSwarm } from '../../../search/fuzz/swarm.ts';

const local = { readOnlyMode: true, localSessionsEnabled: true, localSessionsUpgradingEnabled: true };
const alone = [
  { at: '1s', create: { path: '/a', data: 'x', ephemeral: true, through: 1, timeout: '40s' } },
  { at: '2s', kill: [2, 3] },
];
const reader = [
  { at: '5s', get: { path: '/a', by: 2, through: 1 } },
  { at: '5s', get: { path: '/a', by: 2, sync: true } },
  { at: '5s', delete: { path: '/a', by: 2 } },
];
const reasonsOf = ({ of }: ReturnType<typeof played>) =>
  new Set(of('readOnlyRefused').map(({ reason }) => reason));

describe('a server without a leader', () => {
  it('serves no client by default, and none that wants to write', () => {
    const writer = [{ at: '5s', get: { path: '/a', by: 2, through: 1, readOnly: false } }];
    expect(played({}, [...alone, ...reader]).states).toEqual(['connected', 'disconnected']);
    expect(played(local, [...alone, ...writer]).states).toEqual(['connected', 'disconnected']);
  });

  it('from 3.7 on gives local sessions, answers only reads, and resumes no global session', () => {
    const run = played(local, [...alone, ...reader]);
    expect(run.replies).toEqual(['/a', 'x', 'NOTREADONLY', 'x', 'NOTREADONLY']);
    expect(run.states).toEqual(['connected', 'disconnected', 'read-only']);
    expect(reasonsOf(run)).toEqual(new Set(['globalSession']));
  });

  it('from 3.7 on gives no session without local sessions', () => {
    const run = played({ readOnlyMode: true, release: '3.7.2' }, [...alone, ...reader]);
    expect(run.states).not.toContain('read-only');
    expect(reasonsOf(run)).toEqual(new Set(['globalSession', 'noLocalSessions']));
  });

  it.each(['3.4.14', '3.6.4'])('in %s gives new sessions and resumes global ones', (release) => {
    const { states } = played({ readOnlyMode: true, release }, [...alone, ...reader], { until: '12s' });
    expect(states).toEqual(['connected', 'disconnected', 'read-only', 'read-only']);
  });

  it('expires its own sessions, and keeps the ephemerals of global ones', () => {
    const later = [
      { at: '6s', killClient: { by: 2 } },
      { at: '60s', get: { path: '/a', by: 3, through: 1 } },
    ];
    const { of, replies } = played(local, [...alone, ...reader, ...later]);
    expect(of('sessionExpired')).toMatchObject([{ node: 1, isLocal: true, timeoutMs: 4_000 }]);
    expect(replies.at(-1)).toBe('x');
  });

  it('shows a write that was never committed and later vanishes', () => {
    const { replies, of } = played(local, [
      { at: '1s', create: { path: '/a', data: 'old', through: 3 } },
      { at: '2s', partition: [[1, 2], [3]] },
      { at: '2100ms', set: { path: '/a', data: 'lost' } },
      { at: '20s', get: { path: '/a', by: 2, through: 3 } },
      { at: '21s', heal: 'all' },
      { at: '90s', get: { path: '/a', by: 2, through: 2 } },
    ]);
    expect(replies).toEqual(['/a', 'lost', 'old']);
    // The client gives up the session of the read-only server without asking for it.
    expect(of('sessionChanged').filter(({ node, state }) => node === 5 && state === 'expired')).toEqual([]);
  });
});

it('the search has clients at read-only servers once the setting is on', () => {
  const readsOnly = (server: ZabProcess | null | undefined): boolean =>
    server?.kind === 'server' &&
    server.service.isReadOnly &&
    server.clients.some(({ holder }) => holder?.isOpen);
  const hasReader = (seed: number, settings: readonly string[]): boolean => {
    let isSeen = false;
    const { played: run } = fuzzCase({ profile: 'sessions', settings }, `1/${seed}`, {
      onLook: ({ world }) => {
        isSeen ||= [1, 2, 3].some((id) => readsOnly(world.stateOf(id)));
      },
    });
    expect(run.failure).toBeNull();
    return isSeen;
  };
  const settings = Object.keys(local).map((key) => `${key}=true`);
  // Few runs have one, and some draw the setting themselves.
  const seed = Array.from({ length: 600 }, (_, index) => index)
    .filter((index) => drawSwarm({ profile: 'sessions' }, `1/${index}`).ensemble?.readOnlyMode !== true)
    .find((index) => hasReader(index, settings));
  expect(seed).toBeDefined();
  expect(hasReader(seed ?? 0, [])).toBe(false);
});
