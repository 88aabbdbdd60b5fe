/** What the model does after the end of a story, without more faults. Real servers are asked for their harm in that time. */
import type { HarmName, HarmSeen } from '../../../scenarios/run/harm/harm.ts';
import { harmsOf } from '../../../scenarios/run/harm/harmsOf.ts';
import type { ZabRun } from '../../../scenarios/run/runWith.ts';
import type { ResolvedScenario } from '../../../scenarios/story/resolve/resolved.ts';
import { recorderView } from './recorderView.ts';
import { lastOf } from './durable.ts';
import { continued } from '../../../scenarios/run/continuation.ts';

export interface Aftermath {
  /** These servers serve at the end of the story, and continue to. */
  readonly serving: readonly number[];
  /** Whether a server serves for good, well within `WAIT_US`. */
  readonly recovers: boolean;
  /** Whether a property is violated, so that real data may be harmed, too. */
  readonly isViolated: boolean;
  /** Those of the story that last, so that real servers can show them. */
  readonly harms: readonly HarmName[];
  /** When each harm to data shows before the end of the story. Later steps may hide it again. */
  readonly earlier: readonly Pick<HarmSeen, 'name' | 'atUs'>[];
}

/** Servers without a leader get this long to elect one. */
export const WAIT_US = 30_000_000;
const LOOK_US = 100_000;

/** @param ended - At the end of the story. @param eventsMax - Servers may answer each other's votes without end. */
export function aftermathOf({ run: story }: ResolvedScenario, ended: ZabRun, eventsMax: number): Aftermath {
  const [run, { untilUs, ensemble }] = [
    continued(ended, eventsMax - ended.world.eventCount, 'lasting'),
    story,
  ];
  const ids = ensemble.servers.map(({ id }) => id);
  const viewOf = (id: number) => recorderView(run.world, id, false);
  // A server that is cut off serves until its reads time out.
  const endUs = untilUs + WAIT_US + (ensemble.syncLimit + 1) * ensemble.tickTime * 1_000;
  const [idleUntilUs, epochs] = [new Map<number, number>(), new Map<number, number | null>()];
  for (let us = untilUs; us <= endUs; us += LOOK_US) {
    run.advance(us);
    for (const id of ids) {
      // A server can find a new leader between two looks.
      const { state, currentEpoch } = viewOf(id);
      const isNew = currentEpoch !== (epochs.get(id) ?? currentEpoch);
      if ((state ?? 'looking') === 'looking' || isNew) idleUntilUs.set(id, us);
      epochs.set(id, currentEpoch);
    }
  }
  // A server may serve, and commit nothing.
  const isDone = (id: number) => lastOf(run.world.diskOf(id).contents) <= (viewOf(id).zxid ?? Infinity);
  const isLive = ids.every(isDone) && run.verdicts().every((one) => one.held || one.mood !== 'eventually');
  const recovers = isLive && ids.some((id) => (idleUntilUs.get(id) ?? 0) < untilUs + WAIT_US / 2);
  const seen = harmsOf({ run: { ...story, untilUs: endUs } }, { eventsMax });
  const harms = seen.map(({ name }) => name).filter((name) => name !== 'outage' || !recovers);
  const earlier = seen.flatMap(({ name, atUs }) =>
    name !== 'outage' && atUs < untilUs ? { name, atUs } : [],
  );
  const serving = ids.filter((id) => isLive && !idleUntilUs.has(id));
  return { serving, recovers, isViolated: run.breachCount > 0 || harms.length > 0, harms, earlier };
}
