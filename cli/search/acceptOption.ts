/** The bugs that `--accept`, or the option `accept`, names. */
import { originOf } from '../../model/bugs/affected.ts';
import { fixNames } from '../../model/bugs/fixes.ts';
import { suggest } from '../../scenarios/text/suggest.ts';
import { InputError } from '../terminal/errors.ts';

/** @returns Their names, as a story has them in `fixes`. @throws InputError about an unknown one. */
export function acceptedBugs(words: string | readonly string[] = [], option = '--accept'): readonly string[] {
  const bugs = (typeof words === 'string' ? words.split(',') : words).map((typed) => {
    const word = typed.trim().replace(/^\d+$/, 'ZOOKEEPER-$&');
    const { name = word, jiraIds = [] } = originOf(word) ?? {};
    const found = [word, name, ...jiraIds].find((one) => fixNames().includes(one));
    if (found !== undefined) return found;
    // A similar number is another bug.
    const suggestion = /\d$/.test(word) ? null : suggest(word, fixNames());
    throw new InputError({ id: 'wrong.accept', params: { option, word: typed, suggestion } });
  });
  return [...new Set(bugs)];
}

/** Whether the value of `--accept` begins with a bug, and so is not the name of a file. */
export const namesBugs = (words: string): boolean => fixNames().includes(words.split(',')[0] ?? '');
