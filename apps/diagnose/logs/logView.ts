/** What the page shows of logs: their diagnosis, with the derived story if its run agrees with them, else with the roles that they show. */
import { storyToLink } from '../../../scenarios/story/link/storyLink.ts';
import { deriveStory } from './deriveStory.ts';
import { logTopics } from './conclusion.ts';
import { reportOf } from './report.ts';
import { CHART_ITEMS_MAX, chartToLink, type RoleBar, type RoleChart } from './roleChart.ts';
import type { Stint } from './roles.ts';
import type { Statement, Texts } from './statement.ts';
import type { Timeline } from './timeline.ts';
import { logText } from './texts.ts';

/** A parameter of the page's address. */
export type LogView = readonly [key: 'file' | 'logs', link: string];

/** Of each kind of statement the last ones. */
const SENTENCES_MAX = 5;

export function logViewOf(timeline: Timeline): readonly LogView[] {
  const { story, zeroAt } = deriveStory(timeline) ?? {};
  const chart = chartOf(timeline);
  if (story === undefined || zeroAt === undefined) return [['logs', chartToLink(chart)]];
  return [
    ['file', storyToLink(story)],
    ['logs', chartToLink({ ...chart, tracks: [], zeroAt })],
  ];
}

function chartOf(timeline: Timeline): RoleChart {
  const { servers, stints, endAt } = timeline;
  const own = servers.slice(0, CHART_ITEMS_MAX).map((server) => ({
    server,
    bars: stints.filter((stint) => stint.server === server).map(barOf),
  }));
  // Of logs with more changes, the chart has the end.
  const fromAt = Math.max(
    timeline.fromAt,
    ...own.map(({ bars }) => bars.at(-CHART_ITEMS_MAX - 1)?.to ?? timeline.fromAt),
  );
  const since = <Span extends Omit<RoleBar, 'role'>>(spans: readonly Span[]): readonly Span[] =>
    spans
      .filter(({ to }) => to >= fromAt)
      .slice(-CHART_ITEMS_MAX)
      .map((span) => ({ ...span, from: Math.max(0, span.from - fromAt), to: span.to - fromAt }));
  const { verdict, advice, ...report } = reportOf(timeline);
  return {
    fromAt,
    lastedMs: endAt - fromAt,
    verdict,
    tracks: own
      .toSorted((a, b) => (a.server.id ?? 0) - (b.server.id ?? 0))
      .map(({ server, bars }) => ({ name: String(server.id ?? server.name), bars: since(bars) })),
    outages: since(timeline.outages.map(({ from, to }) => ({ from, to: to ?? endAt }))),
    sentences: logTopics.flatMap((topic) => report[topic].slice(-SENTENCES_MAX).map(cited)),
    advice: advice.slice(0, SENTENCES_MAX),
  };
}

/** A process that was started again is known to have run until its last line. */
function barOf({ role, events, end, server }: Stint): RoleBar {
  const from = events[0]?.at ?? server.endAt;
  const to = end === null ? server.endAt : end.kind === 'start' ? end.lastAt : end.at;
  return { role, from, to: Math.max(from, to) };
}

function cited({ text: said, basis, sources }: Statement): Texts {
  const places = sources.map(({ file, line }) => `${file}:${line}`).join(', ');
  return logText('cited', { said, basis, places });
}
