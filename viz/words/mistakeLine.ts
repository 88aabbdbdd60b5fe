/** What is wrong with a link, a form or a file, in one line. Loaded with the first mistake. */
import { isAboutOption, placeIn } from '../../scenarios/text/mistakes/scenarioError.ts';
import type { Language } from '../../scenarios/text/language.ts';
import { loadMistakes } from '../../scenarios/text/load.ts';
import { tellErrorFrom } from '../../scenarios/text/mistakes/tellErrorFrom.ts';
import type { Mistake } from '../trace/protocol.ts';
import { withHiddenNamed } from '../../scenarios/text/hiddenCharacters.ts';
import { placesInEnglish } from './places.ts';
import { placesInChinese } from './zh-CN/places.ts';

export async function mistakeLine(mistake: Mistake, language: Language, file?: string): Promise<string> {
  const mistakes = await loadMistakes(language);
  if (!isAboutOption(mistake.path)) return tellErrorFrom(mistakes, mistake, file);
  // The simulator names the option of the command line; here the value was in a form or an address.
  const line =
    withHiddenNamed(placeOf(mistake, language)) +
    tellErrorFrom(mistakes, { ...mistake, path: [], within: null });
  // The list of all settings would fill a phone.
  return line.replace(/^(.{400}.*?[,、]).{20,}(.)$/su, '$1 …$2');
}

/** A value of a server has the name of its field in the form. */
function placeOf(mistake: Mistake, language: Language): string {
  const own = language === 'en' ? placesInEnglish : placesInChinese;
  const place = placeIn({ ...mistake, within: null });
  const [, key] = /^--set (\S+):$/.exec(place) ?? [];
  if (key === undefined) return `${place} `.replace(/^--\w+:? /, '');
  const [, name, server] = /^(\w+)\.(\d+)$/.exec(key) ?? [];
  const [, fact] = Object.entries(own.facts).find(([known]) => known === name) ?? [];
  return fact === undefined || server === undefined ? own.setting({ key }) : own.ofServer({ fact, server });
}
