/**
 * The command line that ends a refusal. Each mistake gives some other command lines, and the first one is taken that the parser and
 * the story accept. If none is, a command that lists what can be typed.
 */
import { ScenarioError } from '../../scenarios/text/mistakes/scenarioError.ts';
import { correctionsOf, verbMeant } from '../../scenarios/story/intervention/corrections.ts';
import { labelOf } from '../../scenarios/story/intervention/words.ts';
import { prepareOpenRun } from '../stories/prepareRun.ts';
import { findStory, isKnownInput, openInput, casesIn } from '../stories/storySource.ts';
import { InputError, inputErrorLine } from '../terminal/errors.ts';
import type { Io } from '../terminal/io.ts';
import { commands } from '../commands/commandTable.ts';
import { commandForBug, jiraNumberIn, onlyStoryAbout, search } from '../commands/list/search.ts';
import { bugMessage } from '../commands/list/texts.ts';
import { isOption, parse } from '../arguments/parse.ts';
import { PLAIN_STORY } from '../../scenarios/story/intervention/firstStarts.ts';
import { valuesOf } from '../arguments/values.ts';

/** The words after `zablab`. */
type Line = readonly string[];
type Place = Pick<Io, 'directory'>;

export interface Advice {
  /** The error to print. It may know more than the one that was thrown. */
  readonly error: unknown;
  readonly line: Line;
}

/** What errors of the command line have, as far as it matters here. */
interface Facts {
  readonly id: string;
  readonly word?: string;
  readonly found?: string;
  readonly option?: string;
  readonly argument?: string;
  readonly suggestion?: string | null;
  readonly server?: number;
  /** For an error about the value of an option: `--do "1s kil 3"`, `--set`. */
  readonly label?: string;
}

function factsOf(error: unknown): Facts | null {
  if (!(error instanceof InputError || error instanceof ScenarioError) || !('id' in error.problem))
    return null;
  const { id, params } = error.problem;
  const label = error instanceof ScenarioError ? String(error.path[0]) : undefined;
  return label?.startsWith('--') === false ? null : ({ ...params, id, label } as Facts);
}

/** @returns What the command would refuse before it begins; null if nothing. */
function refusalOf([name = '', ...rest]: Line, io: Place): unknown {
  const command = commands.find((one) => one.name === name);
  if (name === 'help' || [name, ...rest].some((word) => ['--help', '--version'].includes(word))) return null;
  try {
    if (command === undefined)
      throw new InputError({ id: 'wrong.command', params: { word: name, suggestion: null } });
    const { words, options } = parse(rest, command, commands);
    valuesOf(command.options, options);
    const takes = command.argument?.takes;
    const inputs =
      takes === undefined ? [] : words.map((word) => openInput(word.replace(/@[^/]*$/, ''), takes, io));
    const story = inputs.find(({ kind }) => kind === 'builtIn' || kind === 'story');
    if ('set' in command.options && (story !== undefined || name === 'run' || 'do' in options))
      prepareOpenRun(
        story === undefined ? findStory(PLAIN_STORY, io) : casesIn(story, {}, 'first')[0],
        options,
      );
    return null;
  } catch (error) {
    if (inputErrorLine(error, 'en') === null) throw error;
    return error;
  }
}

/** `--do=X` becomes two words. */
const unjoined = (line: Line): Line =>
  line.flatMap((word) => /^(--[a-z-]+)=(.*)$/s.exec(word)?.slice(1) ?? [word]);

/** @returns The words from this one up to the next option. */
function phraseAt(line: Line, at: number): Line {
  const end = line.findIndex((word, index) => index > at && isOption(word));
  return line.slice(at, end < 0 ? line.length : end);
}

const CORRECTIONS_MAX = 12;
/** Beyond this, a number is more likely a mistake than the size of an ensemble. */
const SERVERS_MAX = 9;

function* forIntervention(line: Line, { label, id, server = 0 }: Facts): Generator<Line> {
  const at = line.findIndex((word, index) => line[index - 1] === '--do' && labelOf(word) === label);
  const text = line[at];
  if (text === undefined) return;
  const several = text.split(/\s*(?:;|,? then |(?:,| and) (?=(?:at )?[\d.]+m?s ))\s*/).filter(Boolean);
  if (several.length > 1) yield line.toSpliced(at - 1, 2, ...several.flatMap((one) => ['--do', one]));
  if (id === 'error.noSuchServer' && server <= SERVERS_MAX && !line.includes('--servers'))
    yield [...line, '--servers', String(server | 1)];
  if (id === 'error.stepAfterEnd' && line.includes('--until'))
    yield line.toSpliced(line.indexOf('--until'), 2);
  let left = CORRECTIONS_MAX;
  for (const corrected of correctionsOf(text)) {
    if (corrected !== text) yield line.with(at, corrected);
    if (--left === 0) return;
  }
}

/** Words that are no command and no story: a JIRA id, a step, or a topic. */
function* forWords(line: Line, at: number, { suggestion }: Facts): Generator<Line> {
  const phrase = phraseAt(line, at);
  const text = phrase.join(' ');
  const running = (...words: Line): Line => [
    ...(at === 0 || line[0] === 'help' ? ['run'] : line.slice(0, at)),
    ...words,
    ...line.slice(at + phrase.length),
  ];
  const { stories, verbs, bugs } = search(text);
  if (jiraNumberIn(text) !== undefined) {
    yield* stories.map(({ name }) => running(name));
    yield* bugs.flatMap((name) => [commandForBug(name) ?? []].filter((command) => command.length > 0));
    return;
  }
  if (typeof suggestion === 'string') yield line.with(at, suggestion);
  if (at === 0 || line[0] === 'help')
    yield* phrase.length === 1 && stories.some(({ name }) => name === text) ? [running(text)] : [];
  const words = text.split(/\s+/);
  const isStep =
    words.length > 1 && (verbMeant(words.slice(0, 1)) !== undefined || /^[\d.]+m?s\b/.test(text));
  const story = verbs[0]?.verb === text ? undefined : onlyStoryAbout(text);
  if (story !== undefined) yield running(story.name);
  if (isStep) yield running('--do', text);
  if (stories.length + verbs.length + bugs.length > 0) yield ['list', ...phrase];
}

const asIntervention = (line: Line, at: number): Line =>
  line.toSpliced(at, phraseAt(line, at).length, '--do', phraseAt(line, at).join(' ').replace(/^--/, ''));

function* linesFor(line: Line, facts: Facts, io: Place): Generator<Line> {
  const { id, label = '', option, argument, suggestion, word = option } = facts;
  const unquoted = line.findIndex(
    (one, index) => line[index - 1] === '--do' && !/\s/.test(one) && phraseAt(line, index).length > 1,
  );
  if (unquoted >= 0) {
    const phrase = phraseAt(line, unquoted);
    yield line.toSpliced(unquoted, phrase.length, phrase.join(' '));
  }
  if (label.startsWith('--do')) yield* forIntervention(line, facts);
  else if (id === 'wrong.topic') yield* typeof suggestion === 'string' ? [['list', suggestion]] : [];
  else if (id === 'wrong.command' || id === 'wrong.story')
    yield* forWords(line, Math.max(0, line.indexOf(word ?? '')), facts);
  else if (id === 'wrong.tooManyArguments' && line[0] === 'run') {
    const at = line.indexOf(argument ?? '');
    if (isKnownInput(line[at - 1] ?? '', io)) yield asIntervention(line, at);
    else yield* forWords(line, at - 1, facts);
  } else if (isOption(line[0] ?? '') && typeof suggestion !== 'string') {
    const name = line.find((one) => commands.some((command) => command.name === one));
    yield [name ?? 'run', ...line.filter((one) => one !== name)];
  } else if (typeof suggestion === 'string' && word !== undefined)
    yield line.map((one) =>
      one
        .split(/([=,])/)
        .map((part) => (part === word ? suggestion : part))
        .join(''),
    );
  else if (id === 'wrong.option' && verbMeant([word?.slice(2) ?? '']) !== undefined)
    yield asIntervention(line, line.indexOf(word ?? ''));
}

/** Each one resolves a story. */
const TRIES_MAX = 80;

/** A line may have several mistakes. A correction is followed up only if it leads to another one. */
function accepted(line: Line, facts: Facts, io: Place, tried: Set<string>): Line | null {
  for (const other of linesFor(line, facts, io)) {
    const key = JSON.stringify(other);
    if (tried.has(key) || tried.size >= TRIES_MAX) continue;
    tried.add(key);
    const refusal = refusalOf(other, io);
    if (refusal === null) return other;
    const next = factsOf(refusal);
    const isOwn =
      facts.label?.startsWith('--do') === true &&
      other.length === line.length &&
      !line.some((word) => labelOf(word) === next?.label);
    const found = next === null || isOwn ? null : accepted(other, next, io, tried);
    if (found !== null) return found;
  }
  return null;
}

/** The wrong word may be the number of a bug. */
const NAMING = ['wrong.command', 'wrong.story', 'wrong.topic', 'wrong.bug'];
const ADVISED = [
  'wrong.command',
  'wrong.story',
  'wrong.topic',
  'wrong.option',
  'wrong.optionTooEarly',
  'wrong.tooManyArguments',
];

/** @returns Null for an error that is not about the words of the command line, such as one in a file. */
export function adviceFor(argv: Line, error: unknown, io: Place): Advice | null {
  const facts = factsOf(error);
  if (facts === null) return null;
  const { id, label = '', word = '', suggestion } = facts;
  const number = NAMING.includes(id) ? jiraNumberIn(word) : undefined;
  const known = number === undefined ? null : search(number);
  const isUntold = number !== undefined && known?.stories.length === 0;
  const isAdvised = isUntold || ADVISED.includes(id) || label.startsWith('--do');
  if (!isAdvised && typeof suggestion !== 'string') return null;
  // For a file in the place of a command, the error ends in a whole command line.
  if (suggestion?.startsWith('zablab ') === true) return null;
  const typed = unjoined(argv);
  const isLanguage = (one: string, at: number): boolean => one === '--lang' || typed[at - 1] === '--lang';
  const line = typed.filter((one, at) => !isLanguage(one, at));
  const found = accepted(line, facts, io, new Set([JSON.stringify(line)]));
  return {
    error: isUntold
      ? new InputError(bugMessage(`ZOOKEEPER-${number}`, known.bugs[0]))
      : withoutOtherGuess(error, facts, found ?? listing(line, facts)),
    line: [...(found ?? (isUntold ? ['list'] : listing(line, facts))), ...typed.filter(isLanguage)],
  };
}

/** The nearest word is not offered beside a line that has another one. */
function withoutOtherGuess(error: unknown, { suggestion }: Facts, found: Line): unknown {
  if (!(error instanceof ScenarioError) || error.problem.id !== 'intervention.unknownVerb') return error;
  const words = found.flatMap((word) => word.split(' '));
  const isKept = words.includes(suggestion ?? '') || words[0] === 'help';
  const meant = isKept ? suggestion : verbMeant([error.problem.params.word])?.verb;
  const params = { ...error.problem.params, suggestion: words.find((word) => word === meant) ?? null };
  return new ScenarioError(error.path, { ...error.problem, params }, { within: error.within });
}

function listing([name = '']: Line, { id, label = '' }: Facts): Line {
  if (id === 'wrong.story' || id === 'wrong.topic') return ['list'];
  if (!label.startsWith('--do'))
    return commands.some((one) => one.name === name) ? [name, '--help'] : ['--help'];
  const [, ...words] = label.split(/[\s"]+/);
  const [verb] = words.flatMap((word) => verbMeant([word]) ?? []);
  return verb === undefined ? ['run', '--help'] : ['help', verb.verb];
}
