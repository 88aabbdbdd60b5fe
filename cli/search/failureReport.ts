/** Saves a failure that a search has found, and completes its record with the files, the commands and the link. */
import { basename, extname } from 'node:path';
import { bugNamed } from '../../model/bugs/lookup.ts';
import { say } from '../../api/message.ts';
import { resolveScenario } from '../../api/runs.ts';
import { writeStory } from '../../scenarios/story/syntax/writeStory.ts';
import { list } from '../../scenarios/text/format.ts';
import type { Language } from '../../scenarios/text/language.ts';
import { capsuleToLink } from '../../search/capsule/link.ts';
import { writeCapsule } from '../../search/capsule/write.ts';
import { fixOf } from '../../search/damage/fix.ts';
import { isBuiltIn } from '../../search/damage/inquiry.ts';
import { answerFor } from '../../search/added/answer.ts';
import { type Capsule, capsuleOf, capsuleOfOwn } from '../../search/capsule/capsule.ts';
import type { Exhibit } from '../../search/subject.ts';
import { wordsOf } from '../files/changes.ts';
import { pageLink } from '../files/link.ts';
import { savedStory } from '../live/programs/programStory.ts';
import { causesOf } from '../output/report/causes.ts';
import { onlyWord } from '../output/report/knownBugs.ts';
import type { FailureRecord } from '../output/report/record.ts';
import { type Context, contextOf } from '../terminal/context.ts';
import { Interruption } from '../terminal/errors.ts';
import { caught } from '../../sim/data/thrown.ts';
import { withReleaseAndBugs } from '../../scenarios/story/resolve/releaseAndBugs.ts';
import { commandOnFile, shellWords } from '../terminal/oneLine.ts';
import { type FailureFolder, fileWord } from './failureFolder.ts';
import { programPart } from './failureRecord.ts';
import type { FuzzSetting } from './fuzzOptions.ts';
import { guidedMessage } from './guidedTexts.ts';
import type { StoredDamage } from './resultLines.ts';
import type { Examined, Found } from '../../search/driver.ts';
import type { Case } from '../../search/subjects/cases.ts';
import type { FoundFailure } from '../../search/tally.ts';

export interface FailureReport extends Found {
  readonly record: FailureRecord;
}

/** The search that has found a failure. */
export interface Origin {
  /** The words with which the names of its files begin. */
  readonly words: readonly string[];
  /** As typed; null: the model is searched. */
  readonly file: string | null;
  /** The cases of the user's story, to which faults were added. */
  readonly cases?: readonly Case[] | undefined;
  /** The bug that `--bug` has named. */
  readonly bug?: string | undefined;
  /** Of a program: the options with which `run` takes its saved story. Without them, no story is saved. */
  readonly rerun?: readonly string[];
  /** @returns The words after `zablab` that repeat a run, and show this known bug in it. */
  readonly again: (run: number, seed: string, bug?: string) => readonly string[];
  readonly folder: FailureFolder;
  /** Address of the page for links. */
  readonly page: string;
}

export const stemOf = (file: string): string => basename(file, extname(file));

export function originOf(setting: FuzzSetting, kept: Pick<Origin, 'folder' | 'page'>): Origin {
  const { options, profile, file, story, bug, seed, drawOptions } = setting;
  const asked = [bug?.name, 'release' in options ? options.release : undefined];
  return {
    ...kept,
    words: [profile ?? stemOf(file ?? ''), ...asked.filter((word) => word !== undefined), seed],
    file,
    cases: 'cases' in options ? options.cases : story === null ? [] : [{ story }],
    bug: bug?.name,
    rerun: 'changes' in options ? wordsOf({ until: options.changes.until }) : [],
    again: (run, _seed, shown) => [
      'fuzz',
      ...drawOptions,
      '--only',
      onlyWord(run, shown ?? options.chosenBug),
    ],
  };
}

/** File systems allow 255 bytes. */
const NAME_MAX = 200;

/** @param told - Its record so far. */
export function withFiles(
  found: Found,
  told: FailureRecord,
  origin: Origin,
  context: Context,
): FailureRecord {
  const { group, drawn, shrunk, story, examined } = found;
  const { property, first } = group;
  const { folder, page, rerun } = origin;
  // A run of a table plays many stories, and another known bug may come first in it.
  const shown = first.broken && told.inquiry?.mistake?.known?.names[0];
  const again = origin.again(first.index, drawn.story.seed ?? '1', shown);
  const repeat = shellWords(['zablab', ...again]);
  const limits = again.flatMap((word, at) =>
    /^--(?:max-)?faults$/.test(word) ? again.slice(at, at + 2) : [],
  );
  const name = [...origin.words, String(first.index), property].map(fileWord).join('-').slice(0, NAME_MAX);
  if (examined === null) {
    const kept = found.stopped === 'interrupted' ? keptInHaste(found, name, folder) : {};
    return { ...told, ...kept, commands: { repeat, ...kept.commands } };
  }
  const { exhibit } = examined;
  const capsule = capsuleOfExhibit(exhibit, drawn.kept);
  const saved = folder.keep(name, writeCapsule(capsule));
  const program = exhibit.story.recorded === undefined ? null : origin.file;
  const faults = program && rerun && folder.keep(name, writeStory(savedStory(story)), '.yaml');
  const isOpen = shrunk === null || (shrunk.continuations === undefined && examined.harms?.length === 0);
  const mayGoOn = isOpen && exhibit.story.recorded === undefined && isBuiltIn(exhibit.failure);
  const commands = {
    repeat,
    shortest: faults ? shellWords(['zablab', 'run', program, '--story', faults, ...rerun]) : null,
    replay: commandOnFile('replay', saved),
    shrink: mayGoOn && saved ? `${commandOnFile('shrink', saved)} ${shellWords(limits)}`.trim() : null,
    explain: commandOnFile('explain', saved),
    view: commandOnFile('view', saved),
  };
  const own = origin.cases?.[drawn.case?.index ?? 0];
  const answer = own && shrunk ? answerFor(own, story, property) : null;
  const condition = answer && say(answer, context.language);
  return {
    ...told,
    // JSON has one condition. The report also keeps the one that the faults replace.
    blameNotes: [
      ...otherBugTexts(origin, examined, first, context),
      ...(told.blameNotes ?? []),
      ...(told.condition?.split(' · ') ?? []),
    ],
    condition: condition ?? told.condition ?? null,
    ...(condition !== null && { faults: [condition] }),
    ...(program === null ? {} : programPart(program, found, context)),
    saved,
    commands,
    link: pageLink(page, [['run', capsuleToLink(capsule)]]),
  };
}

/** A capsule takes one more run, without the code of the user. If that is too slow or does not fail, the story is saved. */
function keptInHaste(
  { group, drawn, story }: Found,
  name: string,
  folder: FailureFolder,
): Pick<FailureRecord, 'saved' | 'commands'> {
  const { failure } = group.first;
  const capsule = isBuiltIn(failure) ? caught(Interruption, () => capsuleOf(story, failure)) : null;
  if (capsule === null || capsule instanceof Interruption) {
    const saved = folder.keep(name, writeStory(withReleaseAndBugs(savedStory(story))), '.yaml');
    return { saved, commands: { view: commandOnFile('view', saved) } };
  }
  const saved = folder.keep(name, writeCapsule(withKept(capsule, drawn.kept)));
  const ways = (['replay', 'shrink', 'view'] as const).map(
    (way) => [way, commandOnFile(way, saved)] as const,
  );
  return { saved, commands: Object.fromEntries(ways) };
}

/** The release of a bug has other bugs, too. */
function otherBugTexts(
  { bug: asked }: Origin,
  { mistake, knownBug }: Examined,
  { harm: sought, drawn }: FoundFailure,
  context: Context,
): readonly string[] {
  const names = mistake === null ? (knownBug?.names ?? []) : (mistake.known?.names ?? mistake.switchedOn);
  const isNamed = (bug: string): boolean =>
    names.some((name) => (bugNamed(name)?.name ?? name) === (bugNamed(bug)?.name ?? bug));
  // One bug can lead to the harm, and another to the violation that follows.
  const { bug } = typeof drawn?.cause === 'object' && 'bug' in drawn.cause ? drawn.cause : {};
  if (bug !== undefined && sought === undefined && !isNamed(bug))
    return [context.text(guidedMessage('guided.alsoBug', { bug }))];
  if (asked === undefined || names.length === 0 || isNamed(asked)) return [];
  const messages = [
    guidedMessage('guided.otherBug', { asked, found: list(names, context.language) }),
    ...(sought === undefined ? [] : [guidedMessage('guided.otherSeed')]),
  ];
  return messages.map((message) => context.text(message));
}

/** @returns What a file of results keeps of a failure. */
export function damageIn(
  { exhibit, explanation, damage: { headline, evidence }, mistake }: Examined,
  { inquiry, neededParts }: FailureRecord,
  { io }: Context,
): StoredDamage {
  const causesIn = (language: Language) => causesOf(explanation, inquiry, contextOf(io, language));
  const chinese = causesIn('zh-CN');
  const causes = causesIn('en').map(({ atUs, text, role }, at) => ({
    atUs,
    text: { en: text, 'zh-CN': chinese[at]?.text ?? text },
    role,
  }));
  const bug = fixOf(resolveScenario(exhibit.story), mistake)?.bug ?? null;
  return {
    headline,
    evidence,
    causes,
    bug,
    ...(inquiry && { inquiry }),
    ...(neededParts && { neededParts }),
  };
}

export function capsuleOfExhibit({ story, failure, parts = {} }: Exhibit, kept = 0): Capsule {
  const capsule =
    failure.own === true ? capsuleOfOwn(story, failure, failure.event) : capsuleOf(story, failure, { parts });
  if (capsule === null) throw new Error('what broke once breaks again');
  return withKept(capsule, kept);
}

const withKept = (capsule: Capsule, kept: number): Capsule =>
  kept > 0 && kept < capsule.story.steps.length ? { ...capsule, kept } : capsule;
