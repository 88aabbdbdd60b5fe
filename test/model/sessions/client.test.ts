/** The session client under the policies of stories and of programs. */
import { describe, expect, it } from 'vitest';
import { connect } from '../../../model/client/failover.ts';
import { type ClientPolicy, programPolicy, znodeStepPolicy } from '../../../model/client/policy.ts';
import {
  newHandle,
  onLost,
  onMessage,
  onTimer,
  type SessionDriver,
  submit,
} from '../../../model/client/session.ts';
import type { ServiceRequest } from '../../../model/index.ts';
import { beginRun, readStory, resolveScenario } from '../../../api/index.ts';

const ignore = (): void => {};

function connected(policy: ClientPolicy) {
  const log: string[] = [];
  const handle = newHandle(1, 6_000, { expires: 'never', replyBytesMax: 1_048_575, acceptsReadOnly: false });
  const driver: SessionDriver = {
    transport: {
      policy,
      servers: [1, 2, 3],
      dial: (server) => log.push(`dial ${server}`),
      close: ignore,
      setTimer: (timer, us) => timer === 'retry' && log.push(`wait ${us / 1_000}`),
      cancelTimer: ignore,
      random: (bound) => bound / 4,
    },
    send: ignore,
    answered: ignore,
    lost: ({ request }) => log.push(`lost ${request.type}`),
    changed: ignore,
    watchFired: ignore,
  };
  const open = (): void =>
    onMessage(
      handle,
      { type: 'sessionOpened', session: { id: '0x1', password: '' }, timeoutMs: 6_000 },
      driver,
    );
  const fail = (): void => {
    onLost(handle, driver);
    if (handle.connection === null) onTimer(handle, 'retry', driver);
  };
  connect(handle, driver.transport);
  open();
  return { handle, driver, log, open, fail };
}

describe.each([
  [
    'stories',
    znodeStepPolicy,
    'wait 250, dial 2, lost sync, wait 250, dial 3, wait 1250, dial 1, wait 250, dial 2',
  ],
  ['programs', programPolicy, 'wait 500, dial 2, dial 3, dial 1, lost sync, wait 500, dial 2'],
])('the client of %s', (_name, policy, course) => {
  it('tries the servers in turn, and fails queued requests when it pauses', () => {
    const { handle, driver, log, fail } = connected(policy);
    fail();
    submit(handle, { type: 'sync', path: '/' }, driver);
    for (let tries = 0; tries < 3; tries++) fail();
    expect(log.slice(1).join(', ')).toBe(course);
  });

  it('sends its credentials and remaining watches again, but no lost request', () => {
    const { handle, driver, open, fail } = connected(policy);
    const ask = (request: ServiceRequest): void => {
      submit(handle, request, driver);
      const xid = handle.unanswered.first()?.xid ?? 0;
      onMessage(handle, { type: 'answer', xid, reply: { zxid: 7, error: 'OK', body: null } }, driver);
    };
    const auth = { type: 'auth', scheme: 'digest', auth: 'a:b' } as const;
    ask(auth);
    for (const path of ['/c', '/b', '/a']) ask({ type: 'getData', path, watch: true });
    ask({ type: 'addWatch', path: '/a', mode: 0 });
    ask({ type: 'removeWatches', path: '/a', kind: 4 });
    onMessage(handle, { type: 'watchEvent', event: { type: 'NodeDeleted', path: '/b', zxid: 8 } }, driver);
    submit(handle, { type: 'sync', path: '/' }, driver);
    fail();
    open();
    expect(handle.unanswered.toJSON().map(({ request }) => request)).toEqual([
      auth,
      { type: 'setWatches', relativeZxid: 7, data: ['/c', '/a'], exist: [], child: [] },
    ]);
  });
});

it('a znode step moves its session to server 0', () => {
  const { scenario } = readStory(`
zablab: 3
ensemble: { servers: [0, 1, 2] }
steps:
  - { at: 0s, start: all }
  - { at: 2s, create: { path: /a, by: 1, through: 1 } }
  - { at: 3s, get: { path: /a, by: 1, through: 0 } }
until: 4s`);
  const run = beginRun(resolveScenario(scenario));
  run.advance(4_000_000);
  expect(run.world.stateOf(3)).toMatchObject({ handle: { server: 0, isConnected: true } });
});
