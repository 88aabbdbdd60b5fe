/** The outages of a run: when no write could succeed, and why; when single servers did not serve; and when several called themselves leader. */
import { say } from '../../api/message.ts';
import type { LateServer } from '../../scenarios/run/outages/lateServers.ts';
import { outageText } from '../../scenarios/run/outages/outageText.ts';
import type { Outage } from '../../scenarios/run/outages/outages.ts';
import type { RunResult } from '../../scenarios/run/runResult.ts';
import { moment } from '../../scenarios/text/format.ts';
import { isQuickStart } from '../../scenarios/run/outages/firstElection.ts';
import type { Context } from '../terminal/context.ts';
import type { Block } from '../terminal/table.ts';
import { unbroken } from '../terminal/width.ts';
import { answerMessage } from './answerTexts.ts';
import { staleMessage } from './staleReadTexts.ts';

/** This many outages in a row with the same reason are printed as one line. */
const TOGETHER = 3;
/** Spans that begin and end this close together are printed as one. */
const SAME_US = 100_000;

/** @returns The outages in their order; together those that follow each other for the same reason. */
function groupsOf(outages: readonly Outage[]): readonly (readonly Outage[])[] {
  const groups: Outage[][] = [];
  for (const outage of outages) {
    const last = groups.at(-1);
    if (last?.[0] !== undefined && outage.untilUs !== null && reasonOf(last[0]) === reasonOf(outage))
      last.push(outage);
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

/** Three leaders that begin one after the other are two for an instant. */
function withoutBrief(spans: RunResult['rivalLeaders'], endedAtUs: number): RunResult['rivalLeaders'] {
  const long = spans.filter(({ fromUs, untilUs }) => (untilUs ?? endedAtUs) - fromUs >= SAME_US);
  return long.length === 0 ? spans : long;
}

/** Writes succeed meanwhile, so these are not outages. */
export const rivalsBlock = (
  { rivalLeaders, endedAtUs }: Pick<RunResult, 'rivalLeaders' | 'endedAtUs'>,
  context: Context,
): Block => [
  context.text(staleMessage('stale.rivals')),
  withoutBrief(rivalLeaders, endedAtUs).map((one) =>
    spanText(
      one,
      endedAtUs,
      say({ id: 'outage.rivalLeaders', params: { leaders: one.leaders } }, context.language),
      context,
    ),
  ),
];

/** @returns Nothing if the only outage is a quick first election. */
export const realOutageTexts = (
  { outages, endedAtUs }: Pick<RunResult, 'outages' | 'endedAtUs'>,
  context: Context,
): readonly string[] =>
  groupsOf(isQuickStart(outages[0]) ? outages.slice(1) : outages).map((group) => {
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
      until: unbroken(moment(last.untilUs ?? endedAtUs)),
      reason: say(outageText({ ...outage, withoutQuorumUs }), context.language),
    };
    return context.text({ id: 'run.outagesTogether', params });
  });

export function outageTexts(
  result: Pick<RunResult, 'outages' | 'endedAtUs'>,
  context: Context,
): readonly string[] {
  const [first] = result.outages;
  const lines = realOutageTexts(result, context);
  if (lines.length > 0 || !isQuickStart(first)) return lines;
  // A standalone server serves from its start on.
  if (first.untilUs === first.fromUs) return [context.text({ id: 'diagnose.none', params: {} })];
  return [context.text({ id: 'run.noOutage', params: { since: unbroken(moment(first.untilUs ?? 0)) } })];
}

const LATE_LINES_MAX = 3;

/**
 * An outage of all servers, or a restart, ends the record of a wait, but not the wait.
 *
 * @param minUs - A shorter wait is left out, unless it lasts to the end.
 */
export function wholeWaits(
  waits: readonly LateServer[],
  { outages, endedAtUs }: Pick<RunResult, 'endedAtUs' | 'outages'>,
  minUs = 0,
): readonly LateServer[] {
  const whole: LateServer[] = [];
  for (const wait of waits.toSorted((a, b) => a.sinceUs - b.sinceUs || a.fromUs - b.fromUs)) {
    const before = whole.findLast(({ server, untilUs }) => server === wait.server && untilUs >= wait.sinceUs);
    if (before === undefined || before.isForTick || wait.isForTick) whole.push(wait);
    else
      whole[whole.indexOf(before)] = {
        ...before,
        isStopped: wait.isStopped === true,
        untilUs: Math.max(before.untilUs, wait.untilUs),
      };
  }
  return whole
    .filter(({ fromUs, untilUs }) => untilUs === endedAtUs || untilUs - fromUs >= minUs)
    .map((wait) => {
      const next = outages.find(({ fromUs }) => fromUs === wait.untilUs && !wait.isForTick);
      return next === undefined ? wait : { ...wait, isStopped: false, untilUs: next.untilUs ?? endedAtUs };
    });
}

const kindOf = ({ isForTick, isStopped }: LateServer) =>
  isForTick ? 'tick' : isStopped ? 'stopped' : 'plain';

/** @param waits - Of `wholeWaits`. @returns When servers did not serve although others did. */
export function lateTexts(
  waits: readonly LateServer[],
  { endedAtUs }: Pick<RunResult, 'endedAtUs'>,
  context: Context,
  linesMax = LATE_LINES_MAX,
): readonly string[] {
  const groups: { readonly first: LateServer; readonly servers: number[] }[] = [];
  for (const wait of waits) {
    const same = groups.findLast(
      ({ first }) =>
        kindOf(wait) === kindOf(first) &&
        wait.sinceUs - first.sinceUs < SAME_US &&
        Math.abs(wait.untilUs - first.untilUs) < SAME_US &&
        (wait.untilUs === endedAtUs) === (first.untilUs === endedAtUs),
    );
    if (same === undefined) groups.push({ first: wait, servers: [wait.server] });
    else same.servers.push(wait.server);
  }
  const lengthOf = ({ first }: (typeof groups)[number]): number =>
    first.untilUs === endedAtUs ? Number.MAX_SAFE_INTEGER : first.untilUs - first.sinceUs;
  const longest = groups.toSorted((a, b) => lengthOf(b) - lengthOf(a)).slice(0, linesMax);
  const times = groups.length - longest.length;
  return [
    ...groups
      .filter((group) => longest.includes(group))
      .map(({ first, first: { sinceUs, untilUs }, servers }) =>
        answerMessage('late.servers', {
          servers,
          why: kindOf(first),
          from: unbroken(moment(sinceUs)),
          lasted: untilUs === endedAtUs ? null : unbroken(moment(untilUs - sinceUs)),
        }),
      ),
    ...(times === 0 ? [] : [answerMessage('late.more', { times })]),
  ].map((message) => context.text(message));
}
