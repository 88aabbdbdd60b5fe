/** What is wrong with typed input or an opened file, in the current language of the page. */
import { useEffect, useState } from 'preact/hooks';
import { mistakeText } from '../words/speech.ts';
import type { Lab } from '../state/lab.ts';
import type { Mistake } from '../trace/protocol.ts';

/**
 * @param file - Its name, if it was a file.
 * @returns Null where nothing is wrong, or it is not known yet how to say it.
 */
export function useMistake(
  lab: Pick<Lab, 'language'>,
  mistake: Mistake | null,
  file?: string,
): string | null {
  const [text, setTold] = useState<string | null>(null);
  const language = lab.language.value;
  useEffect(() => {
    let isCurrent = true;
    setTold(null);
    if (mistake !== null)
      void mistakeText(mistake, language, file).then((text) => {
        if (isCurrent) setTold(text);
      });
    return () => {
      isCurrent = false;
    };
  }, [mistake, language, file]);
  return text;
}
