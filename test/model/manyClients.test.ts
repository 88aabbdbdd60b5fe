/** The indexes that keep thousands of clients cheap give what a search of the whole list would. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { beginRun, resolveScenario, type Scenario } from '../../api/index.ts';
import { configurationOf } from '../../model/configuration/configuration.ts';
import { longestWait, noteWait, type Wait } from '../../model/properties/waitingSince.ts';
import { restored } from '../../model/server/database/database.ts';
import { readSnapshots } from '../../model/server/database/snapshots.ts';
import { asServer, copyServer, newServer, type Server } from '../../model/server/server.ts';
import {
  clientsOf,
  connectionsFrom,
  findClient,
  replaceClient,
} from '../../model/server/sessions/clientList.ts';
import { faultsInForce } from '../../sim/faults/lastingFaults.ts';
import type { Network } from '../../sim/network/network.ts';
import { isFull, oneIn, slowCase } from '../support/amount.ts';

const storyOf = (steps: readonly object[], until: string) =>
  resolveScenario({
    zablab: 3,
    ensemble: { servers: 3 },
    steps: [{ at: '0s', start: 'all' }, ...steps],
    until,
  } as Scenario);

it('the longest wait is the earliest of those that last', async () => {
  const change = fc.tuple(fc.nat(5), fc.option(fc.nat(9), { nil: Number.POSITIVE_INFINITY }));
  await fc.assert(
    fc.property(fc.array(change, { maxLength: 60, size: 'max' }), (changes) => {
      const since = Array.from({ length: 6 }, () => Number.POSITIVE_INFINITY);
      const waits: Wait<number>[] = [];
      for (const [who, us] of changes) {
        since[who] = us;
        noteWait(waits, who, us);
        const sinceUs = Math.min(...since);
        expect(longestWait(waits, (one) => since[one] ?? 0)).toEqual(
          Number.isFinite(sinceUs) ? { who: since.indexOf(sinceUs), sinceUs } : undefined,
        );
      }
    }),
  );
});

it('a server finds its clients in a long list, also after a fork has changed it', async () => {
  const change = fc.tuple(fc.nat(), fc.nat(), fc.constantFrom('add', 'change', 'drop', 'fork'), fc.nat(20));
  const config = configurationOf(storyOf([], '1s').run.ensemble);
  await fc.assert(
    fc.property(fc.array(change, { maxLength: 80, size: 'max' }), (changes) => {
      const first = newServer(1, config);
      let connection = 65_536;
      const add = (server: Server, client: number): void =>
        replaceClient(server, undefined, { connection: connection++, client, session: null, holder: null });
      for (let client = 1; client <= 34; client++) add(first, client);
      const servers = [first];
      for (const [which, place, kind, name] of changes) {
        const server = servers[which % servers.length] ?? first;
        const before = server.clients[place % server.clients.length];
        const session = `0x${name % 4}`;
        if (kind === 'fork') servers.push(copyServer(server));
        else if (kind === 'add' || before === undefined) add(server, name + 1);
        else replaceClient(server, before, kind === 'drop' ? undefined : { ...before, session });
        for (const one of servers) {
          const { clients } = one;
          const id = before?.connection ?? 0;
          expect(findClient(one, id)).toBe(clients.find((other) => other.connection === id));
          expect(clientsOf(one, session)).toEqual(clients.filter((other) => other.session === session));
          expect(new Set(connectionsFrom(one, name + 1))).toEqual(
            new Set(clients.filter(({ client }) => client === name + 1)),
          );
        }
      }
    }),
    { numRuns: isFull ? 30 : 6 },
  );
});

it('the network finds the connections of a process among many, and faults of clients end with them', () => {
  const clients = Array.from({ length: 140 }, (_, n) => [
    { at: '1s', create: { path: `/a${n}`, by: `c${n}` } },
    n % 2 === 0
      ? { at: '2s', pauseClient: { by: `c${n}` }, for: '1s' }
      : { at: '2s', killClient: { by: `c${n}` } },
  ]);
  const run = beginRun(storyOf([...clients.flat(), { at: '1.5s', restart: 'leader' }], '4s'));
  const inForce = [1_200, 1_600, 1_900, 2_500, 3_500].map((ms) => {
    run.advance(ms * 1_000);
    for (const { network } of [run.world, run.world.fork()] as unknown as { network: Network }[])
      for (const id of [1, 3, 4, 77]) {
        const at = network.openConnections().filter((one) => one.initiator === id || one.acceptor === id);
        expect(network.openAt(id)).toEqual(at);
        expect(network.openBetween(2, id)).toEqual(
          at.filter((one) => one.initiator === 2 || one.acceptor === 2),
        );
      }
    return faultsInForce(run.world).filter(({ fault }) => fault.kind !== 'restart').length;
  });
  expect(inForce).toEqual([0, 0, 0, 140, 70]);
  expect(run.breachCount).toBe(0);
});

it.each(
  oneIn(3, [
    ['a follower', { restart: 1 }],
    ['a follower that loses power', { powerOff: 1, for: '100ms' }],
    ['the leader', { restart: 'leader' }],
  ]),
)('each start of %s loads what a replay from its snapshot gives', (_who, fault) => {
  const times = 'restart' in fault && fault.restart === 'leader' ? 150 : 12;
  const write = { path: '/x', value: 'v', count: times > 100 ? 1 : 30 };
  const run = beginRun(
    storyOf(
      [
        { every: '1s', from: '1s', times, ...fault },
        { every: '1s', from: '990ms', times, write },
      ],
      '200s',
    ),
  );
  let starts = 0;
  while (run.step((times + 1) * 1_000_000)) {
    const id = run.world.seen.find(({ kind }) => kind === 'diskLoaded')?.process;
    const server = id === undefined ? null : asServer(run.world.stateOf(id));
    if (server === null || server.log.length === 0) continue;
    starts++;
    const { contents } = run.world.diskOf(server.id);
    const zxids = Object.values(contents.files).flatMap((one) =>
      typeof one === 'object' && one.type === 'snapshot' ? one.zxid : [],
    );
    expect(readSnapshots(contents).map(({ zxid }) => zxid)).toEqual(zxids.sort((a, b) => a - b));
    const { tree, ...rest } = restored(server.snapshots, server.log, server);
    const { tree: loaded, ...own } = server.database;
    expect(JSON.stringify([own, loaded.historyHash, loaded.hash])).toBe(
      JSON.stringify([rest, tree.historyHash, tree.hash]),
    );
  }
  expect(starts).toBeGreaterThan(times / 2);
});

slowCase('an event is no false alarm while more proposals are under way than the reference keeps', () => {
  const steps = [
    { at: '1s', watch: { path: '/', below: true, by: 'a' } },
    { at: '2s', slowDisk: 'all', latency: '500ms', operations: ['sync'] },
    { at: '2s', write: { path: '/n', value: 'v', count: 2_100, window: 2_100 } },
  ];
  const run = beginRun(storyOf(steps, '8s'));
  run.advance(8_000_000);
  expect(run.verdicts().filter(({ mood, held }) => mood !== 'sometimes' && !held)).toEqual([]);
});
