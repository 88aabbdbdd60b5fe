/** The results of campaigns as one HTML file: what was found, how much is left to find, and how fast it went. */
import { argumentTexts } from '../../output/report/argument.ts';
import { say } from '../../../api/message.ts';
import { grouped, moment } from '../../../scenarios/text/format.ts';
import { bugText, EVIDENCE_CSS, evidenceView } from '../../../search/damage/damageView.ts';
import type { StoredDamage } from '../../search/resultLines.ts';
import type { Context } from '../../terminal/context.ts';
import { rate } from '../../terminal/language/fuzz.ts';
import { LOCAL_PAGE } from '../../files/link.ts';
import { element, escapeMarkup, page, label, ticks } from '../../output/svg.ts';
import { fruitlessItems } from '../../search/findOutput.ts';
import { probeNames } from '../../../search/tally.ts';
import { overlapItems, type Paragraph } from '../../search/overlap/overlapSummary.ts';
import { knownLines } from './knownFailures.ts';
import type { MergedResults } from './mergedResults.ts';
import { shellWords } from '../../terminal/oneLine.ts';
import { fullName } from '../../output/propertyText.ts';
import { placedText, placeOf, problemsOf } from '../../output/report/problems.ts';
import { markedText } from '../../output/report/causes.ts';
import { headlinesOf } from '../../output/report/inquiry.ts';
import { knownBugNotes, knownBugRows } from '../../output/report/knownBugs.ts';
import type { FailureRecord, Judged } from '../../output/report/record.ts';
import { factBlocks } from '../../output/report/text.ts';
import { heldSummary, resultText } from '../../output/verdicts.ts';
import { verdictsOf } from '../../search/summary.ts';
import { repeatOf, simulatedTexts, sizeOf } from './resultsRecord.ts';
import { tablePart } from './tablePart.ts';
import { reportMessage } from './texts.ts';

export function campaignReport(results: MergedResults, context: Context, checked: Judged): string {
  const { runs, campaigns, found, violated, saturation, seenOnce, speed } = results;
  const text = (id: TextId): string => context.text(reportMessage(id));
  const heading = (id: TextId): string => element('h2', {}, escapeMarkup(text(id)));
  const paragraph = (words: string): string => element('p', {}, escapeMarkup(words));
  const hasKnownBugs = sizeOf(results).knownBugs > 0;
  const missing = probeNames.filter((name) => results.reached[name] === undefined);
  const verdicts = verdictsOf({ ...results, groups: violated });
  // The failures of single runs have sections of their own.
  const doubts = problemsOf(checked, context).flatMap((problem) =>
    problem.failure?.run === undefined ? [placedText(checked, problem)] : [],
  );
  return page(text('report.title'), context.language, [
    element('style', {}, EVIDENCE_CSS),
    ...campaigns.map(({ options, zablab }) =>
      element(
        'p',
        {},
        `${element('code', {}, escapeMarkup(shellWords(['zablab', 'fuzz', ...options])))} · ${escapeMarkup(zablab)}`,
      ),
    ),
    paragraph(context.text(reportMessage('report.size', sizeOf(results)))),
    ...simulatedTexts(results, context).map(paragraph),
    ...results.tables.flatMap((table) => tablePart(table, context)),
    ...results.fruitless.map((one) => paragraphPart(fruitlessItems(one, context))),
    ...doubts.map((doubt) => element('p', {}, element('strong', {}, escapeMarkup(doubt)))),
    heading('report.found'),
    ...(violated.length === 0
      ? [
          paragraph(
            text(runs === 0 ? 'report.noRuns' : hasKnownBugs ? 'report.nothingNew' : 'report.nothing'),
          ),
        ]
      : found.map((one, at) => foundPart(one, checked.failures[at], context))),
    ...(found.some(({ failure }) => failure?.link?.startsWith(LOCAL_PAGE) === true)
      ? [paragraph(text('report.needsPage'))]
      : []),
    ...knownPart(results, context),
    ...(results.tables.length < campaigns.length ? knownBugsPart(checked, context) : []),
    ...results.overlaps.flatMap((one) =>
      overlapItems(one.tally, one, one.options, context).map(paragraphPart),
    ),
    ...(Object.keys(results.exercised).length === 0
      ? []
      : [
          heading('report.properties'),
          paragraph(heldSummary(verdicts, context)),
          element(
            'ul',
            {},
            verdicts.map((one) => element('li', {}, escapeMarkup(resultText(one, context)))).join(''),
          ),
        ]),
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
    outcomesTable(results, context),
  ]);
}

const outcomesTable = ({ recoverable, guided, unrecoverable }: MergedResults, context: Context): string =>
  element(
    'table',
    {},
    [
      [context.text(reportMessage('report.recovered')), recoverable] as const,
      ...(guided === undefined ? [] : [[context.text(reportMessage('report.guided')), guided.runs] as const]),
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
  );

type TextId =
  | 'report.title'
  | 'report.found'
  | 'report.properties'
  | 'report.nothing'
  | 'report.nothingNew'
  | 'report.needsPage'
  | 'report.noRuns'
  | 'report.saturation'
  | 'report.speed'
  | 'report.outcomes'
  | 'check.view';

function knownPart(results: MergedResults, context: Context): readonly string[] {
  const [heading, ...items] = knownLines(results, context).map(escapeMarkup);
  if (heading === undefined) return [];
  return [
    element('p', {}, heading),
    element('ul', {}, items.map((item) => element('li', {}, item)).join('')),
  ];
}

function knownBugsPart({ account }: Judged, context: Context): readonly string[] {
  const rows = knownBugRows(account, context).map((cells, at) =>
    element('tr', {}, cells.map((cell) => element(at === 0 ? 'th' : 'td', {}, escapeMarkup(cell))).join('')),
  );
  const notes = knownBugNotes(account, context).map((note) => element('p', {}, escapeMarkup(note)));
  return rows.length === 0 ? [] : [element('table', {}, rows.join('')), ...notes];
}

function paragraphPart({ heading, items }: Paragraph): string {
  const points = items.map(({ text, command }) =>
    element(
      'li',
      {},
      escapeMarkup(text) + (command === null ? '' : ` · ${element('code', {}, escapeMarkup(command))}`),
    ),
  );
  return element('p', {}, escapeMarkup(heading)) + element('ul', {}, points.join(''));
}

/** In the order of every report. */
function foundPart(
  { property, runs, first, options, failure }: MergedResults['found'][number],
  record: FailureRecord | undefined,
  context: Context,
): string {
  const { language } = context;
  const again = repeatOf({ first, options, failure });
  const link = failure?.link ?? null;
  const damage = failure?.damage;
  const place = placeOf({ shown: '' }, failure?.place ?? {});
  const name = fullName(property, context);
  const times = context.text(reportMessage('report.runs', { runs, first }));
  const address =
    link === null
      ? null
      : element('a', { href: link }, escapeMarkup(context.text({ id: 'check.view', params: {} })));
  const told = record?.inquiry === undefined ? null : record;
  const headlines = told && headlinesOf({ ...told, sentence: damage?.headline[language] ?? name }, context);
  const facts =
    told === null
      ? [damage?.bug ? bugText(damage.bug, language) : []].flat()
      : factBlocks(told, context).flatMap(([what, texts]) =>
          texts.map((text) => context.text(reportMessage('report.fact', { what, text }))),
        );
  const causes = (damage?.causes ?? []).map(({ atUs, text, role }) =>
    element(
      'li',
      {},
      escapeMarkup(role === 'note' ? text[language] : `${moment(atUs)}: ${markedText(text[language], role)}`),
    ),
  );
  return element(
    'section',
    {},
    [
      ...(headlines ?? [damage?.headline[language] ?? name]).map((text) =>
        element('h3', {}, escapeMarkup(text)),
      ),
      ...argumentTexts(told ?? {}, language).map((text) => element('p', {}, escapeMarkup(text))),
      element('p', {}, escapeMarkup(damage === undefined ? times : `${name}: ${times}`)),
      ...(place === null ? [] : [element('p', {}, element('code', {}, escapeMarkup(place)))]),
      ...(damage === undefined ? [] : [evidenceTable(damage, context)]),
      ...facts.map((text) => element('p', {}, escapeMarkup(text))),
      ...(failure === null
        ? []
        : [element('pre', {}, escapeMarkup((damage?.inquiry?.story ?? failure.steps).join('\n')))]),
      ...(damage === undefined ? [] : [element('ol', {}, causes.join(''))]),
      element(
        'p',
        {},
        [element('code', {}, escapeMarkup(again)), ...(address === null ? [] : [address])].join(' · '),
      ),
    ].join('\n'),
  );
}

/** As on the page: the logs or trees. */
const evidenceTable = ({ evidence }: StoredDamage, { language }: Context): string =>
  evidenceView<{ readonly html: string }>(evidence, language, (tag, attributes, ...inside) => ({
    html: element(
      tag,
      attributes,
      inside.map((one) => (typeof one === 'string' ? escapeMarkup(one) : one.html)).join(''),
    ),
  })).html;

interface LineChart {
  /** Sorted by x; at least one. */
  readonly points: readonly { readonly x: number; readonly y: number }[];
  readonly title: string;
  readonly xText: (x: number) => string;
  readonly yText: (y: number) => string;
}

const SIZE = { width: 900, height: 260 } as const;
const PLANE = { left: 70, right: 880, top: 15, bottom: 225 } as const;

function lineChart({ points, title, xText, yText }: LineChart): string {
  const xMax = Math.max(1, ...points.map(({ x }) => x));
  const yMax = Math.max(1, ...points.map(({ y }) => y));
  const xOf = (x: number): number => PLANE.left + (x * (PLANE.right - PLANE.left)) / xMax;
  const yOf = (y: number): number => PLANE.bottom - (y * (PLANE.bottom - PLANE.top)) / yMax;
  const line = points.map(
    ({ x, y }, index) => `${index === 0 ? 'M' : 'L'}${xOf(x).toFixed(1)} ${yOf(y).toFixed(1)}`,
  );
  const marks = [
    ...ticks(yMax, 4).map(
      (y) =>
        element('line', { class: 'grid', x1: PLANE.left, x2: PLANE.right, y1: yOf(y), y2: yOf(y) }) +
        label(yText(y), PLANE.left - 8, yOf(y) + 4, 'end'),
    ),
    ...ticks(xMax, 6).map((x) => label(xText(x), xOf(x), PLANE.bottom + 20, 'middle')),
  ];
  const inside = [...marks, element('path', { class: 'a', d: line.join('') })].join('');
  const viewBox = `0 0 ${SIZE.width} ${SIZE.height}`;
  return element(
    'svg',
    { xmlns: 'http://www.w3.org/2000/svg', viewBox, role: 'img', 'aria-label': title },
    inside,
  );
}
