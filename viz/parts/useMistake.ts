/** What is wrong with typed input or an opened file, in the current language of the page. */
import { mistakeText } from '../words/speech.ts';
import type { Lab } from '../state/lab.ts';
import type { Mistake } from '../trace/protocol.ts';
import { useAwaited } from './useAwaited.ts';

/**
 * @param file - Its name, if it was a file.
 * @returns Null where nothing is wrong, or it is not known yet how to say it.
 */
export function useMistake(
  lab: Pick<Lab, 'language'>,
  mistake: Mistake | null,
  file?: string,
): string | null {
  const language = lab.language.value;
  const ask = () => (mistake === null ? null : mistakeText(mistake, language, file));
  return useAwaited(ask, [mistake, language, file]);
}
