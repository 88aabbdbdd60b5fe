/** The results of campaigns as one HTML file: what was found, how much is left to find, and how fast it went. */
import { grouped, moment, say } from '../../../scenarios/index.ts';
import type { Context } from '../../terminal/context.ts';
import { rate } from '../../terminal/language/fuzz.ts';
import { lineChart } from './lineChart.ts';
import { element, escapeMarkup, page } from '../../output/svg.ts';
import { probeNames } from '../../search/fuzzChunk.ts';
import type { MergedResults } from './mergedResults.ts';
import { shellWords } from '../../terminal/oneLine.ts';
import { fullName } from '../../output/propertyText.ts';
import { reportMessage } from './texts.ts';

export function campaignReport(results: MergedResults, context: Context): string {
  const { runs, events, campaigns, found, saturation, seenOnce, speed, recoverable, unrecoverable } = results;
  const text = (id: TextId): string => context.text(reportMessage(id));
  const heading = (id: TextId): string => element('h2', {}, escapeMarkup(text(id)));
  const paragraph = (words: string): string => element('p', {}, escapeMarkup(words));
  const missing = probeNames.filter((name) => results.reached[name] === undefined);
  return page(text('report.title'), context.language, [
    ...campaigns.map(({ options, zablab }) =>
      element(
        'p',
        {},
        `${element('code', {}, escapeMarkup(shellWords(['zablab', 'fuzz', ...options])))} · ${escapeMarkup(zablab)}`,
      ),
    ),
    paragraph(context.text(reportMessage('report.size', { runs, events, found: found.length }))),
    heading('report.found'),
    ...(found.length === 0
      ? [paragraph(text('report.nothing'))]
      : found.map((one) => foundPart(one, context))),
    heading('report.saturation'),
    lineChart({ points: saturation, title: text('report.saturation'), xText: grouped, yText: grouped }),
    paragraph(context.text(reportMessage('report.unseen', { seenOnce, runs }))),
    ...(missing.length === 0
      ? []
      : [
          paragraph(
            context.text(
              reportMessage('report.missing', { names: missing.map((name) => fullName(name, context)) }),
            ),
          ),
        ]),
    heading('report.speed'),
    lineChart({
      points: speed.length === 0 ? [{ x: 0, y: 0 }] : speed,
      title: text('report.speed'),
      xText: (seconds) => moment(seconds * 1_000_000, 0),
      yText: rate,
    }),
    heading('report.outcomes'),
    element(
      'table',
      {},
      [
        [text('report.recovered'), recoverable] as const,
        ...unrecoverable.map(({ because, runs: times }) => [say(because, context.language), times] as const),
      ]
        .map(([what, times]) =>
          element(
            'tr',
            {},
            element('td', { class: 'n' }, grouped(times)) + element('td', {}, escapeMarkup(what)),
          ),
        )
        .join(''),
    ),
  ]);
}

type TextId =
  | 'report.title'
  | 'report.found'
  | 'report.nothing'
  | 'report.saturation'
  | 'report.speed'
  | 'report.outcomes'
  | 'report.recovered'
  | 'check.view';

function foundPart(
  { property, runs, first, options, failure }: MergedResults['found'][number],
  context: Context,
): string {
  const again = shellWords(['zablab', 'fuzz', ...options, '--only', String(first)]);
  const link = failure?.link ?? null;
  const address =
    link === null
      ? null
      : element('a', { href: link }, escapeMarkup(context.text({ id: 'check.view', params: {} })));
  return element(
    'section',
    {},
    [
      element('h3', {}, escapeMarkup(fullName(property, context))),
      element('p', {}, escapeMarkup(context.text(reportMessage('report.runs', { runs, first })))),
      ...(failure === null ? [] : [element('pre', {}, escapeMarkup(failure.steps.join('\n')))]),
      element(
        'p',
        {},
        [element('code', {}, escapeMarkup(again)), ...(address === null ? [] : [address])].join(' · '),
      ),
    ].join('\n'),
  );
}
