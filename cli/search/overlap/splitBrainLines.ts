/** What `fuzz` prints about split brain, before its summary. */
import { type Gaps, rulesOutSplitBrain } from '../../../search/overlap/premises.ts';
import type { Layout } from '../../output/report/text.ts';
import type { Context } from '../../terminal/context.ts';
import type { Summary } from '../summary.ts';
import { type Chosen, inspectedLines } from './inspectedRun.ts';
import { overlapMessage } from './texts.ts';
import { overlapItems, type Paragraph, paragraphLines } from './overlapSummary.ts';

/** An old release has twenty bugs that lose data. `--json` lists all. */
const NAMED_MAX = 3;

const someOf = (bugs: readonly string[]) => ({
  names: bugs.slice(0, NAMED_MAX),
  more: Math.max(0, bugs.length - NAMED_MAX),
});

function gapsParagraph({ setup, epochBugs, lossBugs, uncheckedReleases }: Gaps, context: Context): Paragraph {
  const reasons = [
    ...setup.map((gap) => overlapMessage('overlap.setup', { gap })),
    ...(epochBugs.length > 0 ? [overlapMessage('overlap.epochBugs', someOf(epochBugs))] : []),
    ...(lossBugs.length > 0 ? [overlapMessage('overlap.lossBugs', someOf(lossBugs))] : []),
    ...(uncheckedReleases.length > 0
      ? [overlapMessage('overlap.unchecked', { releases: uncheckedReleases })]
      : []),
  ];
  return {
    heading: context.text(overlapMessage('overlap.noProof')),
    items: reasons.map((reason) => ({ text: context.text(reason), command: null })),
  };
}

/** @returns Nothing for any other search. */
export async function splitBrainLines(
  chosen: Chosen,
  { overlaps, runs }: Pick<Summary, 'overlaps' | 'runs'>,
  layout: Layout,
  context: Context,
): Promise<readonly string[]> {
  if (overlaps === undefined) return [];
  const { drawOptions, isChosen, gaps } = chosen.setting;
  const paragraphs = overlapItems(overlaps, { runs }, drawOptions, context);
  const [answer, ofOverlaps] = [paragraphs.slice(0, 1), paragraphs.slice(1)];
  const ofRun = isChosen === true ? await inspectedLines(chosen, layout, context) : [];
  // After a split brain, overlaps that do no harm are beside the point.
  if (ofRun.length > 0 || overlaps.splitBrain.runs > 0) return [...paragraphLines(answer, layout), ...ofRun];
  if (gaps === undefined || isChosen === true) return paragraphLines(paragraphs, layout);
  const proof = { heading: context.text(overlapMessage('overlap.quorumsMeet')), items: [] };
  return paragraphLines(
    rulesOutSplitBrain(gaps)
      ? [proof, ...paragraphs]
      : [...answer, gapsParagraph(gaps, context), ...ofOverlaps],
    layout,
  );
}
