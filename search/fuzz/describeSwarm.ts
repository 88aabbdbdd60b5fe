/** Describes a configuration, one line for each part. */
import { latencyText } from '../../scenarios/text/format.ts';
import type { FuzzMessage } from '../text/fuzz.ts';
import { toLatency } from '../../scenarios/story/syntax/latencyText.ts';
import type { AuthoredLatency } from '../../scenarios/story/authored/scenario.ts';
import type { Swarm } from './swarm.ts';

export function describeSwarm(swarm: Swarm): readonly FuzzMessage[] {
  const { servers, observers, groups, tickTime, initLimit, syncLimit, snapCount, counterMax } = swarm;
  const { clients, bursts, steadyMs, disturbances, kinds, aimedPercent, busyMs, core } = swarm;
  const latencies = {
    network: latencyOf(swarm.latency),
    sync: latencyOf(swarm.disk.sync ?? '0s'),
    handOver: latencyOf(swarm.handOver),
  };
  return [
    { id: 'swarm.ensemble', params: { servers, observers, isWeighted: groups !== null } },
    { id: 'swarm.times', params: { tickTime, initLimit, syncLimit } },
    { id: 'swarm.limits', params: { snapCount, counterMax } },
    { id: 'swarm.latencies', params: latencies },
    { id: 'swarm.writes', params: { clients, bursts, steadyMs } },
    { id: 'swarm.faults', params: { disturbances, kinds: kinds.toSorted(byName), aimedPercent } },
    { id: 'swarm.acts', params: { busyMs, core } },
  ];
}

/**
 * `500us..2ms`; of two ranges the usual one, then how often the other applies: `200us..1ms (5 %:
 * 20ms..90ms)`.
 */
function latencyOf(authored: AuthoredLatency): string {
  const latency = toLatency(authored);
  if (latency.kind !== 'bimodal') return latencyText(latency);
  const [fast, slow] = [latency.fast, latency.slow].map(([minUs, maxUs]) =>
    latencyText({ kind: 'uniform', minUs, maxUs }),
  );
  return `${fast} (${latency.slowPpm / 10_000} %: ${slow})`;
}

const byName = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0);
