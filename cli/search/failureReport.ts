/** Saves a failure that a search has found, and completes its record with the files, the commands and the link. */
import { basename, extname } from 'node:path';
import { bugNamed } from '../../model/bugs/lookup.ts';
import {
  type Capsule,
  capsuleOf,
  capsuleToLink,
  list,
  resolveScenario,
  say,
  type Scenario,
  type Language,
  writeCapsule,
  writeStory,
} from '../../api/index.ts';
import { fixOf } from '../../search/damage/fix.ts';
import { isBuiltIn } from '../../search/damage/inquiry.ts';
import { answerFor } from '../../search/added/answer.ts';
import { capsuleOfOwn } from '../../search/capsule/capsule.ts';
import type { Exhibit } from '../../search/subject.ts';
import { wordsOf } from '../files/changes.ts';
import { pageLink } from '../files/link.ts';
import { savedStory } from '../live/programs/programStory.ts';
import { causesOf } from '../output/report/causes.ts';
import { linkOf } from '../output/report/problems.ts';
import type { FailureRecord } from '../output/report/record.ts';
import { type Context, contextOf } from '../terminal/context.ts';
import { commandOnFile, shellWords } from '../terminal/oneLine.ts';
import type { Block } from '../terminal/table.ts';
import { type FailureFolder, fileWord } from './failureFolder.ts';
import { type Examined, failureOf, programPart, type Unshrunk } from './failureRecord.ts';
import type { FuzzSetting } from './fuzzOptions.ts';
import { guidedMessage } from './guidedTexts.ts';
import type { StoredDamage } from './resultLines.ts';
import { withShownNames } from '../../scenarios/story/words/shownNames.ts';

export interface FailureReport extends Examined {
  readonly record: FailureRecord;
  /** What a file of results keeps of the record. */
  readonly findDamage: () => StoredDamage;
  /** These repeat parts of the record, as a file of results has them. */
  readonly capsule: string | null;
  readonly again: string;
  readonly replay: string | null;
  readonly link: string | null;
}

/** The search that has found a failure. */
export interface Origin {
  /** The words with which the names of its files begin. */
  readonly words: readonly string[];
  /** As typed; null: the model is searched. */
  readonly file: string | null;
  /** The story of the user to which faults were added. */
  readonly story: Scenario | null;
  /** The bug that `--bug` has named. */
  readonly bug?: string | undefined;
  /** The limit of a program, as typed. */
  readonly until: string | undefined;
  /** @returns The words after `zablab` that repeat a run. */
  readonly again: (run: number, seed: string) => readonly string[];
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
    story,
    bug: bug?.name,
    until: 'changes' in options ? options.changes.until : undefined,
    again: (run) => ['fuzz', ...drawOptions, '--only', String(run)],
  };
}

/** File systems allow 255 bytes. */
const NAME_MAX = 200;

export function failureReport(
  origin: Origin,
  examined: Examined,
  context: Context,
  why?: Unshrunk,
): FailureReport {
  const { group, drawn, shrunk, story, exhibit } = examined;
  const { property, first } = group;
  const { folder, page, until } = origin;
  const capsule = capsuleOfExhibit(exhibit);
  const name = [...origin.words, String(first.index), property].map(fileWord).join('-').slice(0, NAME_MAX);
  const saved = folder.keep(name, writeCapsule(capsule));
  const program = exhibit.story.recorded === undefined ? null : origin.file;
  const faults = program && folder.keep(name, writeStory(withShownNames(savedStory(story))), '.yaml');
  const isOpen = shrunk === null || (shrunk.continuations === undefined && examined.harms?.length === 0);
  const mayGoOn = isOpen && exhibit.story.recorded === undefined && isBuiltIn(exhibit.failure);
  const commands = {
    repeat: shellWords(['zablab', ...origin.again(first.index, drawn.story.seed ?? '1')]),
    shortest:
      program && faults && shellWords(['zablab', 'run', program, '--story', faults, ...wordsOf({ until })]),
    replay: commandOnFile('replay', saved),
    shrink: mayGoOn ? commandOnFile('shrink', saved) : null,
    view: commandOnFile('view', saved),
  };
  const answer = origin.story === null || shrunk === null ? null : answerFor(origin.story, story, property);
  const told = failureOf(examined, context, why);
  const record = {
    ...told,
    facts: [...otherBugBlocks(origin, examined, context), ...(told.facts ?? [])],
    condition: answer === null ? null : say(answer, context.language),
    ...(program === null ? {} : programPart(program, examined, context)),
    saved,
    commands,
    link: pageLink(page, [['run', capsuleToLink(capsule)]]),
  };
  const stored = { capsule: saved, again: commands.repeat, replay: commands.replay, link: linkOf(record) };
  return { ...examined, ...stored, record, findDamage: () => damageIn(examined, record, context) };
}

/** The release of a bug has other bugs, too. */
function otherBugBlocks(
  { bug: asked }: Origin,
  { mistake, knownBug, sought }: Examined,
  context: Context,
): readonly Block[] {
  const names = mistake === null ? (knownBug?.names ?? []) : (mistake.known?.names ?? mistake.switchedOn);
  if (
    asked === undefined ||
    names.length === 0 ||
    names.some((name) => (bugNamed(name)?.name ?? name) === asked)
  )
    return [];
  const messages = [
    guidedMessage('guided.otherBug', { asked, found: list(names, context.language) }),
    ...(sought === undefined ? [] : [guidedMessage('guided.otherSeed')]),
  ];
  return [[context.text(guidedMessage('guided.asked')), messages.map((message) => context.text(message))]];
}

function damageIn(
  { exhibit, explanation, damage: { headline, evidence }, mistake }: Examined,
  { inquiry }: FailureRecord,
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
  return { headline, evidence, causes, bug, ...(inquiry && { inquiry }) };
}

export function capsuleOfExhibit({ story, failure, parts = {} }: Exhibit): Capsule {
  const capsule =
    failure.own === true ? capsuleOfOwn(story, failure, failure.event) : capsuleOf(story, failure, { parts });
  if (capsule === null) throw new Error('what broke once breaks again');
  return capsule;
}
