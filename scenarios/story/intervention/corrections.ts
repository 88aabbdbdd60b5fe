/**
 * What a line that was refused may have meant. Its words get their usual spelling, and its time and verb move to the front. All other
 * words stay, in their order, so a correction is never another experiment. The parser decides which of the results are lines.
 */
import { alikeWords, FILLERS, spaced, stemOf, synonymsOf } from '../../text/meanings.ts';
import { ScenarioError } from '../../text/mistakes/scenarioError.ts';
import { suggest } from '../../text/suggest.ts';
import { unitsInChinese } from '../../text/zh-CN/synonyms.ts';
import { castOf } from '../resolve/resolve.ts';
import { resolveSteps } from '../resolve/resolveSteps.ts';
import { verbRecords } from '../verbs/all.ts';
import { namesOf, verbTable } from './frontEnds.ts';
import { readIntervention } from './readIntervention.ts';
import { readTarget } from './targets.ts';
import { type InterventionVerb, interventionVerbs } from './verbs.ts';
import { throws } from '../../../sim/data/thrown.ts';

/** The time of a line that has none. By then an ensemble has its leader. */
export const USUAL_TIME = '10s';
const CHARACTERS_MAX = 200;
const TIME = /^\d+(?:\.\d+)?(?:us|ms|s|m)(?:\/\d+)?$/;
/** Its number must not become that of a client. */
const SERVER = /\b(?:servers?|nodes?|zk|zoo)[ .-]?\d/i;
const ROLES = ['leader', 'follower', 'observer', 'all'];

const chinese = [...ROLES, ...interventionVerbs.map(({ verb }) => verb)]
  .flatMap(synonymsOf)
  .filter((word) => /\p{sc=Han}/u.test(word))
  .toSorted((a, b) => b.length - a.length);

const unit = (english: string, inChinese: string): RegExp =>
  new RegExp(`(?<=\\d) ?(?:(?:${english})\\b|${inChinese})`, 'gi');
const SECONDS = unit('seconds?|secs?|s', unitsInChinese.seconds);
const MINUTES = unit('minutes?|mins?|m', unitsInChinese.minutes);

/** Times, servers and roles get their usual spelling. A path or a quoted value, and all after it, stays as it is. */
function wordsIn(text: string): readonly string[] {
  const [head = '', tail = ''] = text.replace(/(?<=^[^"=]*) = /, '=').split(/((?:"|\s\/).*)/s);
  return `${respelt(head)}${tail}`.match(/(?:"[^"]*"|\S)+/g) ?? [];
}

const respelt = (text: string): string =>
  text
    .normalize('NFKC')
    .replaceAll(SECONDS, 's')
    .replaceAll(MINUTES, 'm')
    .replaceAll(/(?<=\d) ms\b/gi, 'ms')
    .replaceAll(new RegExp(chinese.join('|'), 'gu'), ' $& ')
    .replaceAll(/\b(?:servers?|nodes?|zk|zoo)[ .-]?(?=\d)|\b(?:(?:on|of) )?the |@|[.:;?](?= |$)/gi, '')
    .replaceAll(/ ?(?:<->|<>|\p{Pd}(?!>)) ?(?=\d)/gu, (sign) => (sign === ' -' ? sign : '-'))
    .replaceAll(/ ?-> ?/g, '>')
    .replaceAll(/ ?([,|]) ?/g, '$1')
    .replaceAll(/(?<=^|\s)([a-z]+)=/gi, '$1 ')
    .replaceAll(/\p{L}{3,}|\p{sc=Han}+/gu, roleOf);

/** A word with another beginning is another word: "fill" is not "kill", nor "reader" "leader". */
function misspelt(word: string, known: readonly string[]): string | null {
  const near = FILLERS.has(word) || alikeWords.flat().includes(word) ? null : suggest(word, known);
  return near !== null && word.slice(0, 2).toLowerCase().includes(near.charAt(0)) ? near : null;
}

function roleOf(word: string): string {
  const lower = word.toLowerCase();
  // "followers" is not a misspelling of one follower.
  const near = lower.endsWith('s') ? null : misspelt(lower, ROLES.slice(0, 3));
  return ROLES.find((role) => [role, ...synonymsOf(role)].includes(lower)) ?? near ?? word;
}

const verbNames = namesOf(verbTable);

/** @returns The verbs that some of the words name, with the other words: by their names first, then by synonyms, then misspelt. */
function namings(words: readonly string[]) {
  const stems = words.map(stemOf);
  const near = words.map((word) => (readTarget(word) === null ? misspelt(word, verbNames) : null));
  return interventionVerbs
    .flatMap((verb) => {
      const phrases = [verb.verb, spaced(verb.verb), ...synonymsOf(verb.verb)];
      return [
        ...phrases.map((phrase, rank) => ({
          verb,
          rank,
          used: phrase.split(' ').map((part) => stems.indexOf(stemOf(part))),
        })),
        { verb, rank: Number.MAX_SAFE_INTEGER, used: [near.indexOf(verb.verb)] },
      ];
    })
    .filter(({ used }) => !used.includes(-1))
    .toSorted((a, b) => b.used.length - a.used.length || a.rank - b.rank)
    .map(({ verb, used }) => ({ verb, left: words.filter((_, index) => !used.includes(index)) }));
}

/** @returns Whether it throws no error about the input. */
const passes = (check: () => unknown): boolean => !throws(ScenarioError, check);

/** @returns Lines of `--do` that the parser accepts, the nearest first. */
export function* correctionsOf(text: string): Generator<string> {
  const [, before = '', trigger = '', after = text] =
    /^(.*?)\b(on [^:]+:)(.*)$/.exec(text.slice(0, CHARACTERS_MAX)) ?? [];
  const words = text.length > CHARACTERS_MAX ? [] : wordsIn(`${before} ${after}`);
  const at = words.findIndex((word, index) => TIME.test(word) && (index === 0 || words[index - 1] === 'at'));
  // A number at the beginning may be a time or a server.
  if (at < 0 && /^\d/.test(words[0] ?? '')) return;
  for (const { verb, left } of namings(words.filter((_, index) => index !== at && index !== at - 1))) {
    if (SERVER.test(text) && !/SERVER|\bA\b|^reconfig/.test(verb.usage)) continue;
    const line = [words[at] ?? USUAL_TIME, trigger, verb.verb, ...left].filter(Boolean).join(' ');
    if (passes(() => readIntervention(line))) yield line;
  }
}

/** @returns The verb that these words are, or are other words for. */
export const verbMeant = (words: readonly string[]): InterventionVerb | undefined =>
  namings(words).find(({ left }) => left.length === 0)?.verb;

/** @returns For a prompt, where lines have no time: another line for these servers, or null. */
export function correctionAtPrompt(text: string, servers: readonly number[]): string | null {
  const [first = ''] = text.trim().split(/\s/);
  const isVerb = interventionVerbs.some(({ verb }) => verb === first);
  // `status` and `ls` are no steps, and neither is a misspelling of them.
  const command = isVerb || verbMeant([first]) !== undefined ? null : suggest(first, verbNames);
  if (command !== null) return null;
  const cast = castOf({ ensemble: { servers }, steps: [] });
  for (const timed of correctionsOf(`0s ${text}`)) {
    const step = readIntervention(timed);
    const line = timed.slice('0s '.length);
    if (line === text.trim() && passes(() => resolveSteps([step], cast))) return null;
    const isOfClient = verbRecords[line.split(' ')[0] as InterventionVerb['verb']]?.group === 'client';
    if (!isOfClient && passes(() => resolveSteps([step], cast))) return line;
  }
  return null;
}
