/** What a property is called on the page. */
import { propertyName } from '../../scenarios/text/property.ts';
import type { Speech } from './speech.ts';

/** @returns Its title; in Chinese followed by the English one, which stories accept. */
export function propertyLabel(name: string, { tell, englishTitle }: Speech): string {
  const own = tell(propertyName(name));
  const title = englishTitle(name);
  return title === null || own === title ? own : `${own}（${title}）`;
}
