/** What a story harms. */
import type { ResolvedScenario } from '../../story/resolve/resolved.ts';
import { conditionsOf } from '../account/conditions.ts';
import { LEADERLESS } from '../failure.ts';
import { type Outage, outagesOf } from '../outages/outages.ts';
import { type PlayOptions, playStory } from '../play.ts';
import { LONG_US } from '../waiting/attempts.ts';
import type { HarmSeen } from './harm.ts';
import { harmMonitors, harmsIn } from './monitors.ts';
import { splitBrainOfWrite } from './splitBrain.ts';

/** Plays the story to its end, past all violations. @returns The first harm of each kind, the gravest first. */
export function harmsOf(
  scenario: Pick<ResolvedScenario, 'run'>,
  { parts = {}, ...limits }: Pick<PlayOptions, 'parts' | 'eventsMax'> = {},
): readonly HarmSeen[] {
  const properties = [...(parts.properties ?? []), ...harmMonitors, splitBrainOfWrite];
  const { run, failure } = playStory(scenario, {
    ...limits,
    property: LEADERLESS,
    parts: { ...parts, properties, skipsOutages: true, isIncomparable: true },
  });
  const [ofWrite] = harmsIn(run, [splitBrainOfWrite]);
  const harms = harmsIn(run).map((harm) =>
    harm.name === 'split-brain' && harm.zxid !== null && ofWrite?.name === harm.name && ofWrite.zxid !== null
      ? ofWrite
      : harm,
  );
  if (failure?.property !== LEADERLESS || harms.some(({ name }) => name === 'outage')) return harms;
  const { atUs, event, reason } = failure;
  const servers = scenario.run.ensemble.servers.flatMap(({ id }) => (run.world.isUp(id) ? [id] : []));
  return [
    ...harms,
    {
      name: 'outage',
      servers,
      sinceUs: conditionsOf(run)?.changedUs ?? 0,
      rows: [],
      atUs,
      event,
      ...(reason && { reason }),
    },
  ];
}

/** @returns The longest outage of a story. It need not be a harm: a fault may explain it, or a leader may only seem able to commit. */
export function longestOutage(scenario: Pick<ResolvedScenario, 'run'>, eventsMax: number) {
  const { run, isCutShort } = playStory(scenario, { eventsMax, parts: { isUnchecked: true } });
  const endedAtUs = run.world.nowUs;
  const lastsUs = ({ fromUs, untilUs }: Outage): number => (untilUs ?? endedAtUs) - fromUs;
  const [outage] = outagesOf(run).outages.toSorted((a, b) => lastsUs(b) - lastsUs(a));
  return outage && !isCutShort && lastsUs(outage) >= LONG_US ? { outages: [outage], endedAtUs } : undefined;
}
