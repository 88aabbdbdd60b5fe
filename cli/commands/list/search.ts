/** Finds the stories, verbs and bugs that some words are about, in the texts of both languages. */
import { bugStories, stories } from '../../../scenarios/story/builtIn/stories.ts';
import type { Story } from '../../../scenarios/story/builtIn/story.ts';
import { hasBug, originOf } from '../../../model/bugs/affected.ts';
import { bugsLeftOutOf } from '../../../model/bugs/differences.ts';
import { origins } from '../../../model/bugs/histories.ts';
import { bugNamed } from '../../../model/bugs/lookup.ts';
import { unmodelledBugs } from '../../../model/bugs/unmodelled.ts';
import { isRelease } from '../../../model/nearestRelease.ts';
import { mistakeSentences } from '../../../model/bugs/sentences.ts';
import { type InterventionVerb, interventionVerbs } from '../../../scenarios/story/intervention/verbs.ts';
import { verbIn } from '../../../scenarios/story/verbs/all.ts';
import { alikeWords, FILLERS, spaced, stemOf, synonymsOf } from '../../../scenarios/text/meanings.ts';
import { suggest, typingDistance } from '../../../scenarios/text/suggest.ts';
import { historyText, mistakeOf } from '../../../scenarios/text/bugs.ts';
import { fillersInChinese } from '../../../scenarios/text/zh-CN/synonyms.ts';
import { keywords } from './keywords.ts';

export interface Found {
  /** The best first. */
  readonly stories: readonly Story[];
  readonly verbs: readonly InterventionVerb[];
  /** Names of bugs that have no story. */
  readonly bugs: readonly string[];
  /** Whether even the best story or bug lacks the rare words, or does not stand out. */
  readonly isWeak: boolean;
}

const all = [...stories, ...bugStories];

/** @returns The number of a JIRA id in any spelling: `ZOOKEEPER-2164`, `zk 2164`, `#2164`, its address. */
export const jiraNumberIn = (text: string): string | undefined =>
  /^(?:.*\b(?:zookeeper|zk|jira|bug|issue)[-_ #:]*|#)?(\d{3,5})$/i.exec(text.trim())?.[1];

/** Its own story comes first, then that of a bug with several ids, then those that mention it. */
function ofJira(number: string): Found {
  const id = `ZOOKEEPER-${number}`;
  // A story may mention a bug that it does not show.
  if (unmodelledBugs.some(({ name }) => name === id))
    return { stories: [], verbs: [], bugs: [], isWeak: false };
  const names = [id, ...origins.flatMap(({ name, jiraIds }) => (jiraIds.includes(id) ? [name] : []))];
  const mention = new RegExp(`ZOOKEEPER-(?:\\d+(?:, | and |、)(?:ZOOKEEPER-)?)*${number}\\b`, 'i');
  const found = [
    ...names.flatMap((name) => all.filter((story) => story.name === name.toLowerCase())),
    ...all.filter(({ ensemble }) => ensemble.variants?.some((variant) => names.includes(variant))),
    ...all.filter(({ title, asks, answer, source }) =>
      mention.test([title.en, asks.en, answer?.en, source].join(' ')),
    ),
  ];
  const bugs = names.filter((name) => name in mistakeSentences && storyOfBug(name) === undefined);
  return { stories: [...new Set(found)], verbs: [], bugs: [...new Set(bugs)], isWeak: false };
}

/** @returns If the query is a release, the bugs of it that its simulation lacks. */
export const leftOutOf = (query: string): readonly string[] => (isRelease(query) ? bugsLeftOutOf(query) : []);

const storyOfBug = (name: string): Story | undefined =>
  all.find((story) => story.name === name.toLowerCase());

/** @returns The command that shows a bug without a story; null if only its record is known. */
export const commandForBug = (name: string): readonly string[] | null =>
  bugNamed(name) === null ? null : ['fuzz', '--bug', name];

/** Stems between blanks, so that a word or a phrase is found as a part of the text. Chinese has no blanks, and stays as it is. */
const plain = (text: string): string => ` ${wordsIn(text).map(stemOf).join(' ')} `;

const NUMBERS = 'zero one two three four five six seven'.split(' ');

/** Servers are in each question, but "2 nodes" is a subject. */
export const wordsIn = (text: string): readonly string[] =>
  spaced(text.replaceAll(/zookeeper|['’](?:s|t|ve|re|ll)\b/gi, ' '))
    .toLowerCase()
    .replaceAll(/\b([2-7]|two|four|five|six)[ -](?:server|node|pod)s?\b/g, (_, n) => `${NUMBERS[+n] ?? n}x`)
    .match(/\d+(?:\.\d+){2,}|\b3\.\d+|[a-z\d]+|\p{sc=Han}+/gu)
    ?.filter((word) => !FILLERS.has(word)) ?? [];

const isChinese = (text: string): boolean => /\p{sc=Han}/u.test(text);
const sought = (phrase: string): string => (isChinese(phrase) ? phrase : plain(phrase));

const alikeTerms = alikeWords.map((group) => group.map(sought));

/** Texts, each with the weight of a match in it. */
type Texts = readonly (readonly [text: string, weight: number])[];

const expectsNoLeader = ({ steps, expect = [] }: Story): boolean =>
  [...expect, ...steps.flatMap((step) => ('expect' in step ? [step.expect] : []))].some(
    (one) => 'leader' in one && one.leader === 'none',
  );

/** The mistakes of these bugs, and the releases that introduced and fixed them. */
const aboutBugs = (names: readonly string[]): string =>
  names
    .flatMap((name) => [mistakeOf(name, 'en'), mistakeOf(name, 'zh-CN'), historyText(name, 'en')])
    .join(' ');

/** Most stories shorten `tickTime`, and are not about it. */
const settingsOf = ({ ensemble }: Story): string =>
  [
    ...Object.keys(ensemble).filter((key) => !/^(?:tickTime|release|variants)$/.test(key)),
    ensemble.release,
  ].join(' ');

/** The bugs that a story shows, its own first. */
export const bugsOf = (story: Story): readonly string[] =>
  [...(bugStories.includes(story) ? [story.name] : []), ...(story.ensemble.variants ?? [])].flatMap(
    (name) => originOf(name)?.name ?? [],
  );

function textsOf(story: Story, asked = ''): Texts {
  const { name, title, asks, answer, source, steps } = story;
  const bugs = bugsOf(story);
  // One word of a log message, such as "Read timed out", says little.
  const isAsked = (phrase: string): boolean =>
    2 * wordsIn(phrase).filter((word) => asked.includes(` ${stemOf(word)} `)).length >=
    wordsIn(phrase).length;
  const verbs = steps.map((step) => verbIn(step)).filter((verb) => verb !== 'start' && verb !== undefined);
  return [
    [plain(`${name} . ${title.en} ${title['zh-CN']}`), 3],
    [plain(`${asks.en} ${asks['zh-CN']}`), 2],
    ...(keywords[name] ?? '').split(', ').map((one) => [plain(one), isAsked(one) ? 2 : 1] as const),
    [plain(expectsNoLeader(story) ? 'no leader' : ''), 2],
    [plain(`${answer?.en ?? ''} ${answer?.['zh-CN'] ?? ''} ${aboutBugs(bugs)}`), 1],
    [plain(bugs.flatMap((bug) => originOf(bug)?.introduced ?? []).join(' ')), 3],
    [plain(settingsOf(story)), 1],
    [plain(`${source} ${verbs.join(' ')}`), 0.7],
  ];
}

/** Each word, and each two that follow each other. In Chinese, each two characters, unless they straddle words of `texts`. */
function termsIn(query: string, texts = ''): readonly string[] {
  const words = wordsIn(query).filter((word) => !isChinese(word));
  const pairs = words.slice(1).map((word, index) => [words[index] ?? '', word]);
  const known = alikeWords.flat().filter((word) => isChinese(word) && query.includes(word));
  const rest = known
    .reduce((text, word) => text.replaceAll(word, ' '), query)
    .replaceAll(fillersInChinese, ' ');
  const han = (rest.match(/\p{sc=Han}+/gu) ?? []).flatMap((run) => {
    const twos = Array.from({ length: run.length - 1 }, (_, at) => run.slice(at, at + 2));
    const isKnown = twos.map((two) => texts.includes(two));
    return twos.length === 0 && known.length === 0
      ? run
      : twos.filter((_, at) => isKnown[at] || !(isKnown[at - 1] || isKnown[at + 1]));
  });
  const phrases = [...words.map((word) => [word]), ...pairs]
    .filter((phrase) => !/^(?:no|not|two|other|[a-z]|\d{1,3}|\d+,\d+)$/.test(phrase.join()))
    .map((phrase) => plain(phrase.join(' ')));
  return [...new Set([...phrases, ...han, ...known])];
}

const SYNONYM_WEIGHT = 0.7;
const BUG_WEIGHT = 0.55;
/** Of the best score. */
const SHARE_MIN = 0.3;
/** More words are a question, not a topic. */
const WORDS_ENOUGH = 4;
/** Of the words of a question, each weighted by its rarity. */
const GOOD_SHARE = 0.65;
/** A story with this share of the best score is a rival. */
const RIVAL_SHARE = 2 / 3;
const QUESTION = /[?？]$|^(?:how|why|what|when|does|is)\b/i;
const FULL = 2 * SYNONYM_WEIGHT;
const VERB_WORDS_MAX = 2;
const QUERY_LENGTH_MAX = 1000;

const isPair = (term: string): boolean => term.trim().includes(' ');

/** @returns For each term, its weight in each item. */
const weightsOf = (items: readonly Texts[], terms: readonly string[]): readonly (readonly number[])[] =>
  terms.map((term) => {
    const alike = alikeTerms.filter((group) => group.includes(term)).flat();
    const weightIn = (texts: Texts, word: string): number =>
      Math.max(0, ...texts.map(([text, weight]) => (text.includes(word) ? weight : 0)));
    return items.map((texts) =>
      Math.max(weightIn(texts, term), ...alike.map((word) => SYNONYM_WEIGHT * weightIn(texts, word))),
    );
  });

/**
 * A term counts for more the fewer items have it, and an item for more the more of the words it has.
 * @returns The score of each item, whether it has the rare words, and whether its title has one of them.
 */
function matchesOf(items: readonly Texts[], terms: readonly string[]) {
  const columns = weightsOf(items, terms).map((weights, at) => ({
    weights,
    isPair: isPair(terms[at] ?? ''),
    rarity: Math.log(1 + items.length / Math.max(1, weights.filter((weight) => weight >= 1).length)),
  }));
  const words = columns.filter((column) => !column.isPair);
  const whole = words.reduce((sum, { rarity }) => sum + rarity, 0);
  return items.map((_, index) => {
    const sum = (some: typeof columns, most: number): number =>
      some.reduce((total, { weights, rarity }) => total + Math.min(most, weights[index] ?? 0) * rarity, 0);
    // A word counts fully in the title, the question or the keywords. A pair may be a synonym whose words the item lacks.
    const share = (sum(words, FULL) + sum(columns, FULL)) / 2 / FULL / (whole || 1);
    const isTitled = columns.some(
      (one) => (one.weights[index] ?? 0) > 2 && one.rarity * words.length >= whole,
    );
    return { score: sum(columns, 3) * Math.sqrt(share), isGood: share > GOOD_SHARE, isTitled };
  });
}

function best<Item>(items: readonly Item[], scores: readonly number[], share = SHARE_MIN): readonly Item[] {
  const least = Math.max(...scores) * share;
  return items
    .map((item, index) => ({ item, score: scores[index] ?? 0 }))
    .filter(({ score }) => score > 0 && score >= least)
    .toSorted((a, b) => b.score - a.score)
    .map(({ item }) => item);
}

/** @param known - The stems of all texts. In a long question, an unknown word is seldom a misspelt one. */
function respelt(query: string, known: string): string {
  if (wordsIn(query).length > WORDS_ENOUGH) return query;
  const words = [...new Set(all.flatMap(({ title, asks }) => wordsIn(`${title.en} ${asks.en}`)))];
  return query.replaceAll(/\b[a-z]{5,}\b/g, (typed) => {
    if (known.includes(plain(typed)) || wordsIn(typed).length === 0) return typed;
    const near = words.filter((word) => word[0] === typed[0] && typingDistance(typed, word) <= 1);
    return suggest(typed, near) ?? typed;
  });
}

export function search(query: string): Found {
  const number = jiraNumberIn(query);
  if (number !== undefined) return ofJira(number);
  // The simulation of such a release has all its known bugs, so their stories are the answer.
  if (isRelease(query) && leftOutOf(query).length === 0) {
    const shown = bugStories.filter((story) => hasBug(bugsOf(story)[0] ?? '', query) === true);
    return { stories: shown, verbs: [], bugs: [], isWeak: false };
  }
  // The parts of a name such as `loseName` are common words.
  const verbs = interventionVerbs.filter(({ verb }) => verb === query && spaced(verb) !== verb);
  const using = all.filter(({ steps }) => steps.some((step) => verbIn(step) === query));
  if (verbs.length > 0) return { stories: using, verbs, bugs: [], isWeak: false };
  const bugs = Object.keys(mistakeSentences).filter(
    (name) => storyOfBug(name) === undefined && commandForBug(name) !== null,
  );
  const ofBugs = bugs.map((name): Texts => [[plain(`${name} ${aboutBugs([name])}`), FULL]]);
  const translated = alikeWords.filter((group) => group.some((one) => isChinese(one) && query.includes(one)));
  const asked = plain(`${query.slice(0, QUERY_LENGTH_MAX)} ${translated.join()}`);
  const texts = [...all.map((story) => textsOf(story, asked)), ...ofBugs];
  const words = [...texts.flat().map(([text]) => text), ...alikeWords.flat().map(plain)].join('');
  const terms = termsIn(respelt(query.slice(0, QUERY_LENGTH_MAX), words), words);
  const matches = matchesOf(texts, terms);
  const isLong = terms.filter((term) => !isPair(term)).length > WORDS_ENOUGH * (isChinese(query) ? 2 : 1);
  // A few words name a topic, and the stories that teach come first. Many describe an incident, which may be a real bug.
  const scores = matches.map(({ score }, index) =>
    index < stories.length ||
    /\b3\.\d+\.\d|\bbugs?\b/i.test(query) ||
    (isLong &&
      !/^(?:how|what|can|does|is)\b/i.test(query) &&
      all[index] !== undefined &&
      all[index].group !== 'inventedBugs')
      ? score
      : score * BUG_WEIGHT,
  );
  const found = best<Story | string>([...all, ...bugs], scores);
  // In a message such as "Read timed out", a verb is only one of the words.
  const asksForVerb = isChinese(query) ? !isLong : wordsIn(query).length <= VERB_WORDS_MAX;
  const verbScores = interventionVerbs.map(({ verb }) => {
    const ofPhrases = [spaced(verb), ...synonymsOf(verb)].map((phrase, index) => {
      const parts = phrase.split(' ').map(sought);
      return parts.every((part) => terms.includes(part)) ? parts.length + 1 / (index + 1) : 0;
    });
    const isPart = terms.length === 1 && terms.some((term) => plain(verb).includes(term));
    return Math.max(Number(verb === query || isPart), ...ofPhrases);
  });
  // Many stories have the words of a question by chance.
  const [first, rival] = best(matches, scores, RIVAL_SHARE);
  return {
    stories: found.filter((one) => typeof one !== 'string'),
    verbs: asksForVerb ? best(interventionVerbs, verbScores) : [],
    bugs: found.filter((one) => typeof one === 'string'),
    isWeak: first?.isGood !== true || (QUESTION.test(query) && rival !== undefined && !first.isTitled),
  };
}

/** @returns The story, if no other one has all of these words in its name or title. */
export function onlyStoryAbout(query: string): Story | undefined {
  const terms = termsIn(query);
  const titled = stories.filter((story) => terms.every((term) => textsOf(story)[0]?.[0].includes(term)));
  return terms.length > 0 && titled.length === 1 ? titled[0] : undefined;
}
