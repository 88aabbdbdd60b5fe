/** Fifty clients of five servers: nine reads for each write. */
import { beginRun } from '../../scenarios/run/run.ts';
import { resolveScenario } from '../../api/runs.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import type { ServiceRequest } from '../../model/index.ts';
import type { ZabRun } from '../../scenarios/run/runWith.ts';

export const SERVERS = 5;
export const CLIENTS = 50;
const ZNODES = 10;

const story: Scenario = {
  zablab: 3,
  name: 'clients',
  ensemble: { servers: SERVERS, clients: CLIENTS, clientExpiry: false },
  network: { partitions: 'stall' },
  seed: 'bench',
  steps: [
    { at: '0s', start: 'all' },
    ...Array.from(
      { length: ZNODES },
      (_, znode) => ({ at: '2s', create: { path: `/${znode}`, data: '0', by: 1, through: 1 } }) as const,
    ),
    ...Array.from(
      { length: CLIENTS },
      (_, index) =>
        ({ at: '3s', exists: { path: '/0', by: index + 1, through: 1 + (index % SERVERS) } }) as const,
    ),
  ],
  until: '1000h',
};

export const scenario = resolveScenario(story);

/** @returns The run with all properties, at a time at which each client has its session. */
export function connectedClients(): ZabRun {
  const run = beginRun(scenario, { isIncomparable: true });
  run.advance(4_000_000);
  return run;
}

/** Each client asks for this many things, one after the other; the run continues until all are answered. */
export function askAll(run: ZabRun, each: number): void {
  for (let client = 1; client <= CLIENTS; client++) {
    const requests = Array.from({ length: each }, (_, index) => requestOf(client * each + index));
    const command = { do: 'ask', requests, timeoutMs: 4_000 } as const;
    run.inject({ kind: 'command', process: SERVERS + client, command });
  }
  const isBusy = (): boolean =>
    run.world.ids.some((id) => {
      const client = run.world.stateOf(id);
      return client?.kind === 'client' && (client.handle?.unanswered.length ?? 0) > 0;
    });
  do run.advance(run.world.nowUs + 5_000);
  while (isBusy());
}

const WRITE_EVERY = 10;
const PATHS = Array.from({ length: ZNODES }, (_, znode) => `/${znode}`);

function requestOf(number: number): ServiceRequest {
  const path = PATHS[(number * 7 + Math.floor(number / WRITE_EVERY)) % ZNODES] as string;
  return number % WRITE_EVERY === 0
    ? { type: 'setData', path, data: String(number), version: -1 }
    : { type: 'getData', path, watch: false };
}
