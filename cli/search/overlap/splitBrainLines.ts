/** What `fuzz` prints about split brain, before its summary. */
import type { Layout } from '../../output/report/text.ts';
import type { Context } from '../../terminal/context.ts';
import type { Summary } from '../summary.ts';
import { type Chosen, inspectedLines } from './inspectedRun.ts';
import { overlapItems, paragraphLines } from './overlapSummary.ts';

/** @returns Nothing for any other search. */
export async function splitBrainLines(
  chosen: Chosen,
  { overlaps, runs }: Pick<Summary, 'overlaps' | 'runs'>,
  layout: Layout,
  context: Context,
): Promise<readonly string[]> {
  if (overlaps === undefined) return [];
  const { drawOptions, isChosen } = chosen.setting;
  const paragraphs = overlapItems(overlaps, runs, drawOptions, context);
  const ofRun = isChosen === true ? await inspectedLines(chosen, layout, context) : [];
  // After a split brain, overlaps that do no harm are beside the point.
  const isBrief = ofRun.length > 0 || overlaps.splitBrain.runs > 0;
  return [...paragraphLines(isBrief ? paragraphs.slice(0, 1) : paragraphs, layout), ...ofRun];
}
