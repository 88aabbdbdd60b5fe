/** Servers that hold many znodes, and clients that ask for them. */
import {
  type EnsembleConfig,
  properties,
  type ServiceRequest,
  zab,
  type ZabProcess,
  type ZabVocabulary,
} from '../../model/index.ts';
import { type Fault, type PlanStep, type ProcessId, Run, World } from '../../sim/index.ts';
import type { EnsembleRun } from './ensemble.ts';

const acl = [{ perms: 31, scheme: 'world', id: 'anyone' }];

type CreateRequest = Extract<ServiceRequest, { readonly flags: number }>;

/** Znodes of one request. */
const BATCH = 1_000;

export const creation = (path: string): CreateRequest => ({
  type: 'create2',
  path,
  data: 'value',
  acl,
  flags: 0,
});

/** Below a few parents, none of which has more than a thousand children. */
export const pathOf = (znode: number): string => `/${Math.floor(znode / BATCH)}/${znode % BATCH}`;

/** @returns Requests that create this many znodes, and their parents. */
export const creations = (znodes: number): readonly ServiceRequest[] =>
  Array.from({ length: Math.ceil(znodes / BATCH) }, (_, batch): ServiceRequest => {
    const first = batch * BATCH;
    const inBatch = Array.from({ length: Math.min(BATCH, znodes - first) }, (_entry, index) =>
      creation(pathOf(first + index)),
    );
    return { type: 'multi', parts: [creation(`/${batch}`), ...inBatch] };
  });

const at = (ms: number, fault: Fault): PlanStep<never> => ({
  moment: { kind: 'at', us: ms * 1_000 },
  action: { do: 'fault', fault },
});

interface Serving {
  readonly servers: number;
  /** Servers that start later, one by one and by hand. */
  readonly late?: readonly ProcessId[];
}

/** @returns A run whose client has a session with server 1. */
export function servingRun({ servers, late = [] }: Serving): EnsembleRun {
  const sids = Array.from({ length: servers }, (_, index) => index + 1);
  const config: EnsembleConfig = {
    servers: sids.map((id) => ({ id, role: 'participant' })),
    standalone: servers === 1,
    tickTime: 2_000,
    initLimit: 10,
    syncLimit: 5,
    cnxTimeout: 5_000,
    release: '3.9.5',
    clients: 1,
    snapCount: 1_000_000_000,
    variants: [],
  };
  const world = World.create<ZabProcess, ZabVocabulary>(zab(config), {
    seed: 'bench',
    processes: [...sids, servers + 1],
    network: { latency: { kind: 'constant', us: 100 } },
    disk: { sync: { kind: 'constant', us: 500 } },
  });
  const early = [...sids.filter((id) => !late.includes(id)), servers + 1];
  const run = Run.begin<ZabProcess, ZabVocabulary, never>(world, {
    plan: early.map((process) => at(0, { kind: 'start', process })),
    properties,
    judge: () => true,
  });
  run.advance(2_000_000);
  return run;
}

/** Requests under way at once. */
const WINDOW = 20;

/** The client asks for all of it, and the run continues until it has the last answer. */
export function ask(run: EnsembleRun, requests: readonly ServiceRequest[]): void {
  for (let first = 0; first < requests.length; first += WINDOW)
    askAtOnce(run, requests.slice(first, first + WINDOW));
}

function askAtOnce(run: EnsembleRun, requests: readonly ServiceRequest[]): void {
  const { ids } = run.world;
  const process = ids[ids.length - 1] ?? 0;
  const command = { do: 'ask', requests, timeoutMs: 40_000 } as const;
  run.inject({ kind: 'command', process, about: 1, command });
  const isBusy = (): boolean => {
    const client = run.world.stateOf(process);
    if (client?.kind !== 'client' || client.handle === null) return true;
    return !client.handle.isConnected || client.handle.unanswered.length > 0;
  };
  do if (!run.step()) return;
  while (isBusy());
}
