/** Reads results of campaigns from a text. */
import { ResultsMerger } from '../../cli/commands/report/mergedResults.ts';
import { readResults, type ResultLine } from '../../cli/search/resultLines.ts';

export const linesIn = (text: string): readonly ResultLine[] =>
  [...readResults([Buffer.from(text)], 'results')].flatMap(({ line }) => line ?? []);

export function mergedFrom(text: string): ReturnType<ResultsMerger['results']> {
  const merger = new ResultsMerger();
  for (const line of linesIn(text)) merger.add(line);
  const second = merger.secondPass();
  for (const line of linesIn(text)) second?.add(line);
  return (second ?? merger).results();
}
