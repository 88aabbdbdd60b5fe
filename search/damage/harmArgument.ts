/** Records as much of a run as the argument about its harms needs. */
import type { HarmSeen } from '../../scenarios/run/harm/harm.ts';
import { narrateAll } from '../../scenarios/run/narration/narrate.ts';
import { UNWATCHED } from '../../scenarios/run/checkingOnly.ts';
import { gapsBefore, hasRoutines, isTraceable, traceAcross } from '../../scenarios/run/routines.ts';
import { beginRun } from '../../scenarios/run/run.ts';
import type { ResolvedScenario, RunDescription } from '../../scenarios/story/resolve/resolved.ts';
import { argumentOf, joined } from '../argument/argument.ts';
import { argumentOfOutage } from '../argument/outage.ts';
import { type Past, recordPast } from '../argument/past.ts';
import { inTree } from '../argument/places.ts';
import type { Argument } from '../argument/step.ts';

/** The whole past of more events takes hundreds of megabytes. */
const EVENTS_MAX = 300_000;

/** @param story - It does these harms. */
export const argumentIn = (story: RunDescription, harms: readonly HarmSeen[]): Argument =>
  argumentOf((harm) => pastWithoutRoutines(story, harm) ?? wholePast(story, harm), harms);

/** @param ofData - The argument about the other harms. @returns It, and that of the outage, in the order of the harms. */
export function withOutage(
  scenario: ResolvedScenario,
  harms: readonly HarmSeen[],
  ofData: Argument,
): Argument {
  const outage = harms.find((harm) => harm.name === 'outage');
  if (outage === undefined || outage.event > EVENTS_MAX) return ofData;
  const past = recordPast(beginRun(scenario, UNWATCHED), outage.atUs);
  const own = argumentOfOutage(past, narrateAll(scenario, past.rows), outage);
  return joined(outage === harms[0] ? [own, ofData] : [ofData, own]);
}

const wholePast = (story: RunDescription, { event, atUs, rows }: HarmSeen): Past | null =>
  event > EVENTS_MAX ? null : recordPast(beginRun({ run: story }, UNWATCHED), atUs, Math.max(...rows));

/** @returns Null unless the argument is about one write, whose rows it has. Any other may be about a transaction of a routine. */
function pastWithoutRoutines(story: RunDescription, harm: HarmSeen): Past | null {
  if (harm.name !== 'lost-write' || !hasRoutines(story) || !isTraceable(story, harm.event)) return null;
  const tracing = { parts: UNWATCHED, gaps: gapsBefore(story, harm.event), wanted: harm.rows };
  const lastRow = Math.max(...harm.rows);
  const past = recordPast((onRows) => traceAcross(story, { ...tracing, onRows }), harm.atUs, lastRow);
  const [proposed, committed] = (['proposed', 'committed'] as const).map(
    (kind) => past.all(kind).find(({ data }) => data.record.zxid === harm.write.zxid)?.data.record,
  );
  return proposed && committed && !inTree(past.after(harm.leader.server, lastRow), committed) ? past : null;
}
