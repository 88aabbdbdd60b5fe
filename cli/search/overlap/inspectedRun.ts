/** `--only` in a search for split brain: the overlaps of that run, and what clients saw meanwhile, narrated. */
import { beginRun, resolveScenario } from '../../../api/runs.ts';
import { beginNarration, narrate } from '../../../scenarios/run/narration/narrate.ts';
import type { Scenario } from '../../../scenarios/story/authored/scenario.ts';
import { storyToLink } from '../../../scenarios/story/link/storyLink.ts';
import type { ResolvedScenario } from '../../../scenarios/story/resolve/resolved.ts';
import { writeStory } from '../../../scenarios/story/syntax/writeStory.ts';
import { ScenarioError } from '../../../scenarios/text/mistakes/scenarioError.ts';
import { seedOfCase } from '../../../search/fuzz/fuzzCase.ts';
import { clientLabel } from '../../../scenarios/run/narration/processes.ts';
import { type OverlapKind, overlapKinds } from '../../../search/overlap/facts.ts';
import { type Leaders, lengthOf, type Overlap } from '../../../search/overlap/leaders.ts';
import type { Sighting } from '../../../search/overlap/sightings.ts';
import { hasOverlaps, type PlayedVariation, type Watched } from '../../../search/overlap/withOverlaps.ts';
import type { Subject } from '../../../search/subject.ts';
import { Trace } from '../../../sim/index.ts';
import { pageLink } from '../../files/link.ts';
import { outputLines } from '../../output/outputLine.ts';
import type { Layout } from '../../output/report/text.ts';
import { staleReadText } from '../../output/staleReads.ts';
import type { Context } from '../../terminal/context.ts';
import { commandOnFile, oneLine } from '../../terminal/oneLine.ts';
import { type Block, table } from '../../terminal/table.ts';
import { wrap } from '../../terminal/width.ts';
import { fileWord } from '../failureFolder.ts';
import { type Origin, originOf } from '../failureReport.ts';
import type { FuzzSetting } from '../fuzzOptions.ts';
import { overlapMessage, type Party } from './texts.ts';
import { unlessThrown } from '../../../sim/data/thrown.ts';

export interface Chosen {
  readonly setting: FuzzSetting;
  readonly subject: Subject;
  readonly kept: Pick<Origin, 'folder' | 'page'>;
  /** The user has named a folder. */
  readonly isSaving: boolean;
}

/** The part of a story that is told. */
interface Excerpt {
  readonly story: Scenario;
  readonly fromUs: number;
  readonly untilUs: number;
  /** At which the page opens. */
  readonly row: number;
}

/** Plays the run again. @returns Nothing if it had one leader at a time. */
export async function inspectedLines(
  chosen: Chosen,
  layout: Layout,
  context: Context,
): Promise<readonly string[]> {
  const { setting, subject } = chosen;
  if (!hasOverlaps(subject)) return [];
  const { outcome, watched, variation } = await subject.inspect(
    subject.draw(seedOfCase(setting.seed, setting.first)),
  );
  // The branches of a guided run may have hundreds of overlaps. Each line of the summary is about the longest of its kind.
  const ofKinds = overlapKinds.flatMap((kind) => longestIn(watched, kind) ?? []);
  const [first] = ofKinds;
  if (first === undefined) return [];
  const { leaders, drawn, overlap: longest } = first;
  const { story } = drawn();
  const spans = watched.length === 1 ? spansOf(leaders) : ofKinds;
  const { columns, paint } = layout;
  const resolved = resolveScenario(variation?.story ?? story);
  const { tickTime, syncLimit } = resolved.run.ensemble;
  const excerpt: Excerpt =
    variation === null
      ? {
          story,
          fromUs: longest.fromUs - (syncLimit + 2) * tickTime * 1_000,
          untilUs: longest.fromUs + lengthOf(longest, leaders),
          row: longest.row,
        }
      : {
          ...variation,
          row: variation.sightings.seen[0]?.row ?? variation.leaders.overlaps.at(-1)?.row ?? 0,
        };
  const heading = overlapMessage(variation === null ? 'overlap.narrated' : 'overlap.narratedVariation');
  const blocks = variation && [
    overlapBlock(spansOf(variation.leaders), tickTime, context),
    clientsBlock(variation, resolved, context),
  ];
  const own = ['', ...table([overlapBlock(spans, tickTime, context)], columns, paint)];
  const seen = blocks === null ? [] : ['', ...table(blocks, columns, paint)];
  // The report of a failure has a narration and a link.
  if (outcome.failure !== null || (variation?.failure ?? null) !== null)
    return [...own, ...(blocks === null ? [] : ['', ...wrap(context.text(heading), columns), ...seen])];
  return [
    ...own,
    '',
    ...wrap(context.text(heading), columns),
    ...narrated(resolved, excerpt, layout, context),
    ...seen,
    '',
    ...waysToOpen(chosen, excerpt, layout, context),
  ];
}

interface Span {
  readonly overlap: Overlap;
  readonly lastedUs: number;
}

const spansOf = (leaders: Leaders): readonly Span[] =>
  leaders.overlaps.map((overlap) => ({ overlap, lastedUs: lengthOf(overlap, leaders) }));

const longestIn = (watched: readonly Watched[], kind: OverlapKind): (Span & Watched) | undefined =>
  watched
    .flatMap((run) => spansOf(run.leaders).map((span) => ({ ...run, ...span })))
    .filter(({ overlap }) => overlap.kind === kind)
    .toSorted((a, b) => b.lastedUs - a.lastedUs)[0];

const overlapBlock = (spans: readonly Span[], tickTime: number, context: Context): Block => [
  context.text(overlapMessage('overlap.ofRun')),
  [
    ...spans.map(
      ({ overlap, lastedUs }) =>
        `· ${context.text(overlapMessage('overlap.span', { ...overlap, lastedUs }))}`,
    ),
    context.text(overlapMessage('overlap.tickTime', { tickTime })),
  ],
];

function clientsBlock({ sightings }: PlayedVariation, scenario: ResolvedScenario, context: Context): Block {
  const { seen } = sightings;
  const tried = sightings.tried.filter((kind) => seen.every((one) => one.kind !== kind));
  const messages = [
    ...seen.map((one) =>
      overlapMessage('overlap.seen', { kind: one.kind, text: sightingText(one, scenario, context) }),
    ),
    ...(tried.length > 0 || seen.length === 0 ? [overlapMessage('overlap.nothingSeen', { tried })] : []),
  ];
  return [
    context.text(overlapMessage('overlap.clients')),
    messages.map((one) => `· ${oneLine(context.text(one))}`),
  ];
}

function sightingText(sighting: Sighting, scenario: ResolvedScenario, context: Context): string {
  if ('read' in sighting) return staleReadText(sighting.read, scenario, context);
  const named = (party: Party & { readonly client: number }): Party => ({
    ...party,
    client: clientLabel(scenario, party.client),
  });
  return context.text(
    sighting.kind === 'twoHolders'
      ? overlapMessage('overlap.twoHolders', {
          ...sighting,
          first: named(sighting.first),
          second: named(sighting.second),
        })
      : overlapMessage('overlap.unanswered', { ...sighting, asked: named(sighting.asked) }),
  );
}

/** Only the rows of this much virtual time are kept at once. */
const SLICE_US = 1_000_000;

function narrated(
  scenario: ResolvedScenario,
  { fromUs, untilUs }: Excerpt,
  { columns, paint }: Layout,
  context: Context,
): readonly string[] {
  const run = beginRun(scenario, { isUnchecked: true, skipsOutages: true });
  const narration = beginNarration(scenario);
  const endUs = Math.min(untilUs, scenario.run.untilUs);
  const lines: string[] = [];
  while (run.world.nowUs < endUs) {
    const trace = new Trace(run.world.rowCount);
    run.world.trace = trace;
    run.advance(Math.min(run.world.nowUs + SLICE_US, endUs));
    for (const row of trace.rows()) {
      const line = narrate(narration, row);
      if (line?.weight === 'key' && line.atUs >= fromUs)
        lines.push(...outputLines(line, columns, context, paint));
    }
  }
  return lines;
}

/** @param kind - Ends the name of the saved file. */
export function waysToOpen(
  { setting, kept, isSaving }: Chosen,
  { story, row, kind = 'overlap' }: Pick<Excerpt, 'story' | 'row'> & { readonly kind?: string },
  { paint }: Layout,
  context: Context,
): readonly string[] {
  const link = linkTo(story, row, kept.page);
  const viewing =
    link === null ? [] : [context.text(overlapMessage('overlap.view')), `  ${paint.cyan(link)}`];
  if (!isSaving) return [...viewing, context.text(overlapMessage('overlap.toSave'))];
  const name = [...originOf(setting, kept).words, String(setting.first), kind].map(fileWord).join('-');
  // A drawn step may find nothing to act on, which would leave `run` without a verdict.
  const text = writeStory({ ...story, steps: story.steps.map((step) => ({ ...step, optional: true })) });
  const command = commandOnFile('run', kept.folder.keep(name, text, '.yaml'));
  if (command === null) return viewing;
  return [...viewing, context.text(overlapMessage('overlap.saved')), `  ${paint.cyan(oneLine(command))}`];
}

/** @returns Null if the story is too large for one. */
function linkTo(story: Scenario, row: number, page: string): string | null {
  const file = unlessThrown(ScenarioError, () => storyToLink(story));
  if (file === null) return null;
  return pageLink(page, [
    ['file', file],
    ['at', String(row)],
  ]);
}
