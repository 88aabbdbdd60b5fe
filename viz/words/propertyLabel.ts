/** What a property is called on the page. */
import { propertyName } from '../../scenarios/text/property.ts';
import type { Speech } from './speech.ts';
import type { Replay } from '../trace/replay.ts';

/** @returns Its title; in Chinese followed by the English one, which stories accept. */
export function propertyLabel(name: string, { tell, englishTitle }: Speech): string {
  const own = tell(propertyName(name));
  const title = englishTitle(name);
  return title === null || own === title ? own : `${own}（${title}）`;
}

/** @returns What broke at that very row; null: nothing did. */
export function brokenAt(
  { replay, i }: { readonly replay: Replay; readonly i: number },
  speech: Speech,
): string | null {
  const { breach } = replay.summary;
  if (breach === null || breach.row !== i) return null;
  return speech.words.brokenHere({ property: propertyLabel(breach.property, speech) });
}
