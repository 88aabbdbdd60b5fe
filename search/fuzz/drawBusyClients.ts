/**
 * Clients that repeat one kind of request for several session timeouts. They are never idle for long enough to ping, so only their requests keep
 * their sessions alive. All other drawn clients make a few requests, and then ping.
 */
import { RandomChoices } from '../../scenarios/run/randomChoices.ts';
import type { AuthoredService } from '../../scenarios/story/authored/authoredService.ts';
import type { AuthoredStep } from '../../scenarios/story/authored/authoredStep.ts';
import { ms } from './disturbances/context.ts';
import type { Swarm } from './swarm.ts';

const habits = ['reads', 'writes', 'watches'] as const;

/** Of 100 runs. Each has about a quarter more events. */
const SHARE = 5;
/** A client pings after a third of its timeout without a request. */
const REQUESTS_PER_TIMEOUT = 4;
const TIMEOUTS = 4;
/** The first election has ended by then. */
const EARLIEST_MS = 400;
const PATH = '/busy';

/** The clients of a run that are not busy have lower numbers. */
const firstBusyClient = ({ clients, idleClients = 0 }: Swarm): number => clients + idleClients + 2;

interface BusyClients {
  readonly count: number;
  readonly steps: readonly AuthoredStep[];
}

/**
 * A stream of its own, so that the other runs stay as they are.
 *
 * @param faultsMs - The times of faults, as far as they are known. @param endMs - The first act ends then.
 */
export function drawBusyClients(
  swarm: Swarm,
  faultsMs: readonly number[],
  endMs: number,
  seed: string,
): BusyClients {
  const choices = new RandomChoices(seed, 'busy clients');
  const hasSessions = ['all', 'sessions'].includes(swarm.profile) && swarm.spare === undefined;
  if (!hasSessions || !choices.chance(SHARE)) return { count: 0, steps: [] };
  const timeoutMs = 2 * swarm.tickTime;
  const everyMs = Math.ceil(timeoutMs / REQUESTS_PER_TIMEOUT);
  const fromMs = longestCalm(faultsMs, endMs);
  const times = Math.min(TIMEOUTS * REQUESTS_PER_TIMEOUT, Math.floor((endMs - fromMs) / everyMs) - 1);
  if (times <= REQUESTS_PER_TIMEOUT) return { count: 0, steps: [] };
  const requests = requestsOf(choices.pick(habits), firstBusyClient(swarm), choices);
  const steps = requests.flatMap((request, index): readonly AuthoredStep[] => {
    const through = choices.between(1, swarm.servers + swarm.observers);
    const opening = { path: PATH, by: firstBusyClient(swarm) + index, through, timeout: ms(timeoutMs) };
    return [
      { at: ms(fromMs), create: opening },
      { every: ms(everyMs), from: ms(fromMs + everyMs), times, ...request },
    ];
  });
  return { count: requests.length, steps };
}

/** @returns What each client repeats. A watch needs a second client, whose writes make it fire. */
function requestsOf(
  habit: (typeof habits)[number],
  by: number,
  choices: RandomChoices,
): readonly AuthoredService[] {
  const set = (writer: number): AuthoredService => ({ set: { path: PATH, by: writer, data: '1' } });
  if (habit === 'writes') return [set(by)];
  const read = { path: PATH, by, ...(habit === 'watches' && { watch: true }) };
  const request = choices.pick<AuthoredService>([{ get: read }, { exists: read }, { children: read }]);
  return habit === 'reads' ? [request] : ['children' in request ? { get: read } : request, set(by + 1)];
}

/** A session may expire while a fault hinders its client, so the clients begin where the next fault is furthest away. */
function longestCalm(faultsMs: readonly number[], endMs: number): number {
  const moments = [EARLIEST_MS, ...faultsMs.filter((atMs) => atMs > EARLIEST_MS && atMs < endMs)].toSorted(
    (a, b) => a - b,
  );
  const lengths = moments.map((atMs, index) => (moments[index + 1] ?? endMs) - atMs);
  return moments[lengths.indexOf(Math.max(...lengths))] ?? EARLIEST_MS;
}
