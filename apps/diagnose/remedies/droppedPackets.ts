/** Format 1 lets a healed link deliver at once, which is the more reassuring of the two true behaviours. Finds out whether that matters. */
import { type Fault, hindranceOf } from '../../../sim/faults/fault.ts';
import { asScenario, type PlainStory } from '../../../scenarios/story/authored/plainStory.ts';
import { stallsByFormat } from '../../../scenarios/story/migrate.ts';
import { resolveScenario } from '../../../scenarios/story/resolve/resolve.ts';
import type { RemedyMessage } from './texts.ts';
import { measure, timesOf, waitedUs } from './measure.ts';
import { lateIn } from './problems.ts';

/** Faults during which packets are lost. */
const isLosing = (fault: Fault): boolean => hindranceOf(fault) === 'links' || fault.kind === 'powerOff';

/** Elections differ by less. */
const DIFFERENCE_US = 1_000_000;

/**
 * @param eventsMax - Longer runs are not run again.
 * @returns Null if the story says which behaviour it means, or if its outages are the same with dropped packets.
 */
export function droppedPacketsNote(given: PlainStory, eventsMax: number): RemedyMessage | null {
  const story = asScenario(given);
  // The inputs of a recording answer the run as it was.
  if (!stallsByFormat(story) || story.recorded !== undefined) return null;
  const { steps } = resolveScenario(story).run;
  if (!steps.some(({ action }) => action.do === 'fault' && isLosing(action.fault))) return null;
  const stalled = measure(story, { events: eventsMax });
  const dropped =
    stalled &&
    measure({ ...story, network: { ...story.network, partitions: 'drop' } }, { events: eventsMax });
  if (stalled === null || dropped === null) return null;
  const id = 'remedy.droppedPackets';
  if (Math.abs(dropped.outageUs - stalled.outageUs) >= DIFFERENCE_US)
    return { id, params: timesOf(stalled, dropped, []) };
  if (Math.abs(waitedUs(dropped.lateServers) - waitedUs(stalled.lateServers)) < DIFFERENCE_US) return null;
  const late = lateIn({ lateServers: [...stalled.lateServers, ...dropped.lateServers] });
  return { id, params: timesOf(stalled, dropped, late) };
}
