/** The outages of a run: when no write could succeed, and why; and when several servers called themselves leader. */
import { moment, type Outage, outageText, type RunResult, say } from '../../api/index.ts';
import { FIRST_ELECTION_US } from '../../apps/diagnose/remedies/measure.ts';
import type { Context } from '../terminal/context.ts';
import type { Block } from '../terminal/table.ts';
import { unbroken } from '../terminal/width.ts';
import { staleMessage } from './staleReadTexts.ts';

/** This many outages in a row with the same reason are printed as one line. */
const TOGETHER = 3;

/** @returns The outages in their order; together those that follow each other for the same reason. */
function groupsOf(outages: readonly Outage[]): readonly (readonly Outage[])[] {
  const groups: Outage[][] = [];
  for (const outage of outages) {
    const last = groups.at(-1);
    if (last?.[0] !== undefined && reasonOf(last[0]) === reasonOf(outage)) last.push(outage);
    else groups.push([outage]);
  }
  return groups.flatMap((group) => (group.length < TOGETHER ? group.map((outage) => [outage]) : [group]));
}

const reasonOf = ({ cause }: Outage): string => JSON.stringify(cause);

function spanText(
  { fromUs, untilUs }: Pick<Outage, 'fromUs' | 'untilUs'>,
  endedAtUs: number,
  reason: string,
  context: Context,
): string {
  const until = untilUs === null ? null : unbroken(moment(untilUs));
  const lasted = unbroken(moment((untilUs ?? endedAtUs) - fromUs));
  return context.text({
    id: 'run.outage',
    params: { from: unbroken(moment(fromUs)), until, lasted, reason },
  });
}

/** Writes succeed meanwhile, so these are not outages. */
export const rivalsBlock = (
  { rivalLeaders, endedAtUs }: Pick<RunResult, 'rivalLeaders' | 'endedAtUs'>,
  context: Context,
): Block => [
  context.text(staleMessage('stale.rivals')),
  rivalLeaders.map((one) =>
    spanText(
      one,
      endedAtUs,
      say({ id: 'outage.rivalLeaders', params: { leaders: one.leaders } }, context.language),
      context,
    ),
  ),
];

export function outageTexts(
  { outages, endedAtUs }: Pick<RunResult, 'outages' | 'endedAtUs'>,
  context: Context,
): readonly string[] {
  const [first] = outages;
  const isQuick =
    first?.cause.kind === 'firstElection' &&
    first.untilUs !== null &&
    first.untilUs - first.fromUs < FIRST_ELECTION_US;
  const lines = groupsOf(isQuick ? outages.slice(1) : outages).map((group) => {
    const [outage, last] = [group[0], group.at(-1)];
    if (outage === undefined || last === undefined) return '';
    if (group.length === 1)
      return spanText(outage, endedAtUs, say(outageText(outage), context.language), context);
    const sumOf = (us: (outage: Outage) => number): number => group.reduce((sum, each) => sum + us(each), 0);
    const withoutQuorumUs = sumOf((each) => each.withoutQuorumUs);
    const lastedUs = sumOf(({ fromUs, untilUs }) => (untilUs ?? endedAtUs) - fromUs);
    const params = {
      times: group.length,
      lasted: unbroken(moment(lastedUs)),
      from: unbroken(moment(outage.fromUs)),
      until: last.untilUs === null ? null : unbroken(moment(last.untilUs)),
      reason: say(outageText({ ...outage, withoutQuorumUs }), context.language),
    };
    return context.text({ id: 'run.outagesTogether', params });
  });
  if (lines.length > 0 || !isQuick) return lines;
  // A standalone server serves from its start on.
  if (first.untilUs === first.fromUs) return [context.text({ id: 'diagnose.none', params: {} })];
  return [context.text({ id: 'run.noOutage', params: { since: unbroken(moment(first.untilUs ?? 0)) } })];
}
