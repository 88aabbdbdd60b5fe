/** What is wrong with a link, a form or a file, in one line. Loaded with the first mistake. */
import { isAboutOption, placeIn } from '../../scenarios/text/mistakes/scenarioError.ts';
import type { Language } from '../../scenarios/text/language.ts';
import { loadMistakes } from '../../scenarios/text/load.ts';
import { tellErrorFrom } from '../../scenarios/text/mistakes/tellErrorFrom.ts';
import type { Mistake } from '../trace/protocol.ts';
import { withHiddenNamed } from '../../scenarios/text/hiddenCharacters.ts';

export async function mistakeLine(mistake: Mistake, language: Language, file?: string): Promise<string> {
  const mistakes = await loadMistakes(language);
  if (!isAboutOption(mistake.path)) return tellErrorFrom(mistakes, mistake, file);
  // The simulator names the option of the command line; here the value was in a form or an address.
  const place = withHiddenNamed(`${placeIn({ ...mistake, within: null })} `.replace(/^--\w+:? /, ''));
  const line = place + tellErrorFrom(mistakes, { ...mistake, path: [], within: null });
  // The list of all settings would fill a phone.
  return line.replace(/^(.{400}.*?[,、]).{20,}(.)$/su, '$1 …$2');
}
