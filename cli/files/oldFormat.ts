/** Warns where one fault of a story in format 1 or 2 ends another early. */
import { type Scenario, tellWarning } from '../../api/index.ts';
import { formatWarnings } from '../../scenarios/run/upgraded.ts';
import type { Context } from '../terminal/context.ts';
import { oneLine } from '../terminal/oneLine.ts';

/** @param word - Names the story, as typed. */
export function warnOfFormat(story: Scenario, word: string | undefined, { io, language }: Context): void {
  for (const one of formatWarnings(story)) io.stderr.write(`${oneLine(tellWarning(one, language, word))}\n`);
}
