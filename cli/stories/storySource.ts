/** Finds the story that a word on the command line names: a built-in one, or the one in a file. */
import { existsSync } from 'node:fs';
import { basename, dirname, extname, resolve } from 'node:path';
import { resolveScenario } from '../../api/runs.ts';
import { readRecorded, type RecordedPart } from '../../clients/host/readRecorded.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { bugStories, stories, storyNamed } from '../../scenarios/story/builtIn/stories.ts';
import { RECORDED_BYTES_MAX } from '../../scenarios/story/inputs/liveInput.ts';
import { STORY_BYTES_MAX, tooLarge } from '../../scenarios/story/syntax/storyFile.ts';
import type { Language, LocalText } from '../../scenarios/text/language.ts';
import {
  type Path,
  type Position,
  ScenarioError,
  type ScenarioWarning,
} from '../../scenarios/text/mistakes/scenarioError.ts';
import { tellWarning } from '../../scenarios/text/mistakes/tellError.ts';
import { suggest } from '../../scenarios/text/suggest.ts';
import type { Capsule } from '../../search/capsule/capsule.ts';
import { CAPSULE_BYTES_MAX, readCapsule } from '../../search/capsule/read.ts';
import { type Changes, keyAndValue, settingsOf } from '../files/changes.ts';
import { fileKeyOf } from '../../model/configuration/zooCfg/index.ts';
import { applySettings, settingNamed } from '../../scenarios/story/settings.ts';
import type { Objection } from '../../scenarios/story/resolve/resolved.ts';
import { startOrderObjections } from '../../scenarios/run/written/startOrders.ts';
import { tell } from '../terminal/language/message.ts';
import { readTraceStory, TRACE_LINE_BYTES_MAX } from '../../scenarios/run/readTraceStory.ts';
import { InputError, StoryFileError } from '../terminal/errors.ts';
import type { Io } from '../terminal/io.ts';
import { type Configuration, configurationStory, namedFile } from '../files/configurationStory.ts';
import {
  type FileKind,
  type FileKinds,
  ENSEMBLE_KINDS,
  isLink,
  looksLikePath,
  STORY_KINDS,
} from '../../scenarios/story/syntax/fileKinds.ts';
import { type InputFile, openFile, readWith, wrongKind } from '../files/inputFile.ts';
import type { Naming } from '../../scenarios/story/sites/withIds.ts';
import { readStoryWith } from '../../scenarios/story/syntax/readStory.ts';
import type { Place } from '../files/files.ts';
import { changed, storyOfLink } from '../../scenarios/run/migration/changes.ts';
import { ageOf, changesIn } from '../../scenarios/story/link/changesIn.ts';
import { duration } from '../../scenarios/text/format.ts';
import { casesOf } from '../../scenarios/run/written/cases.ts';
import { BUILD, buildName, VERSION } from '../../scenarios/run/version.ts';
import { StoryFiles } from '../../apps/diagnose/configuration/stepFiles.ts';
import { replayCapsule } from '../../search/capsule/replay.ts';
import type { Fields } from '../../scenarios/story/parts.ts';
import { asText } from '../../scenarios/story/syntax/decode.ts';
import { asStored } from '../../scenarios/run/migration/migrate.ts';

export type Input =
  | (InputFile & {
      /** Of a configuration: the other files of its ensemble. */ readonly companions?: readonly InputFile[];
    })
  | { readonly kind: 'builtIn'; readonly shown: string; readonly scenario: Scenario };

export interface FoundStory {
  readonly kind: FileKind | 'builtIn';
  readonly scenario: Scenario;
  /** Used if the story does not have a name. */
  readonly fallbackName: string;
  /** The file it was read from; null for a built-in story. */
  readonly path: string | null;
  /** @returns The position of a part of the story in its file, if that is known. */
  readonly positionOf: (place: { readonly path: Path; readonly within: Position | null }) => Position | null;
  readonly warningsIn?: Configuration['warningsIn'];
  readonly configuration?: Configuration['configuration'];
  /** Why the files that it names do not work, or may not. */
  readonly objections?: readonly Objection[];
  /** See `StoryFiles`. */
  readonly repairs?: () => readonly string[];
  /** Of a case of a story with `forEach`. */
  readonly name?: string;
  readonly label?: LocalText;
  readonly order?: string;
  readonly naming?: Naming;
  readonly capsule?: Capsule;
  readonly recorded?: RecordedPart;
}

/** @param word - Names the input. @returns The command that shows what `check` has found in it. */
export const commandOf = (input: Input, word: string, options: readonly string[] = []): readonly string[] =>
  input.kind === 'configuration'
    ? ['diagnose', word, ...(input.companions ?? []).map(({ shown }) => shown), ...options]
    : ['run', word, ...options];

/** As `openFile`, but the word may also name a built-in story. */
export function openInput(word: string, takes: FileKinds, io: Pick<Io, 'directory'>): Input {
  const scenario = storyNamed(word);
  if (scenario !== undefined) return { kind: 'builtIn', shown: word, scenario };
  if (isLink(word) && word.includes('#file=') && takes.includes('story') && !takes.includes('link'))
    return linkedStory(openFile(word, ['link'], io));
  if (looksLikePath(word) || exists(word, io)) return openFile(word, takes, io);
  const names = [...stories, ...bugStories].map(({ name }) => name);
  throw new InputError({
    id: 'wrong.story',
    params: { word, suggestion: suggest(word, names) },
  });
}

/** A link that holds a whole story stands for its file, with the changes that the page would make. */
function linkedStory(link: InputFile): InputFile {
  const params = new URLSearchParams(link.shown.slice(link.shown.indexOf('#') + 1));
  const [changes, age] = [changesIn(params), ageOf(params)];
  const story = changed(storyOfLink(params.get('file') ?? '', changes, age), changes, age);
  // Without `until`, a command would run it for longer than the page does.
  const text = JSON.stringify({ ...asStored(story), until: duration(resolveScenario(story).run.untilUs) });
  return { ...link, kind: 'story', chunks: () => [Buffer.from(text)] };
}

/** @throws InputError if there is no such story; StoryFileError if its file is wrong. */
export const findStory = (word: string, io: Pick<Io, 'directory'>): FoundStory =>
  storyIn(asStory(openInput(word, ENSEMBLE_KINDS, io)));

/** @returns For a `zoo.cfg`, a story in which its servers only start. */
export function asStory(input: Input, until?: string): Input {
  if (input.kind !== 'configuration') return input;
  const ensemble = { zooCfgFile: basename(input.path) };
  const text = JSON.stringify({ zablab: 3, ensemble, steps: [{ at: '0s', start: 'all' }], until });
  return { ...input, kind: 'story', chunks: () => [Buffer.from(text)] };
}

/** @param folder - Of the story, from `place`. @throws An input error about the story or a file that it names. */
export function readCases(
  value: unknown,
  folder: string,
  place: Place,
  changes: Changes = {},
  only?: { readonly name: string } | 'first',
  roll?: Fields,
) {
  const files = new StoryFiles(
    value,
    (names, path, release) => namedFile(names, path, folder, place, release),
    settingsOf(changes),
  );
  const { cases, names } = casesOf(value, files.read, { settings: settingsOf(changes), only, roll });
  const { first, all } = files;
  if (all.length === 0) return { cases, names };
  const { warnings: noted } = files.unsimulated;
  const file = {
    ...(first && { configuration: first.configuration }),
    objections: files.objections(),
    repairs: () => files.repairs(),
    warningsIn: (language: Language) => [
      ...new Set(all.flatMap(({ warningsIn }) => warningsIn(language, all.length > 1 ? 'none' : undefined))),
    ],
  };
  return { cases: cases.map((one) => ({ ...one, warnings: [...one.warnings, ...noted] })), names, file };
}

/** As `storyIn`, for the cases that the input names: for all of them, for the first, or for the only one. */
export function casesIn(
  input: Input,
  changes: Changes = {},
  which: 'all' | 'first' | 'only' = 'all',
  roll?: Fields,
): readonly [FoundStory, ...FoundStory[]] {
  if (input.kind !== 'story') return [storyIn(input, changes)];
  const { kind, path, place = { directory: '.' } } = input;
  const shown = input.case === undefined ? input.shown : input.shown.slice(0, -input.case.length - 1);
  const wanted = input.case !== undefined ? { name: input.case } : which === 'all' ? undefined : 'first';
  const read = (bytes: Buffer) =>
    readStoryWith(storyText(bytes), (value) =>
      readCases(value, dirname(shown), place, changes, wanted, roll),
    );
  const { cases, names, file, positionOf } = readWith({ ...input, shown }, read, STORY_BYTES_MAX);
  const about = { ...file, kind, path, fallbackName: basename(shown, extname(shown)) };
  const [first, ...others] = cases.map(
    ({ story: scenario, warnings, ...one }): FoundStory => ({
      ...about,
      ...one,
      scenario,
      positionOf,
      objections: [...(file?.objections ?? []), ...startOrderObjections(scenario)],
      warningsIn: (language) => [
        ...warnings.map((warning) => tellWarning(warning, language, shown, positionOf(warning))),
        ...(file?.warningsIn(language) ?? []),
        ...overriddenIn(scenario, changes).map((key) =>
          tell({ id: 'zooCfg.overrides', params: { path: shown, key } }, language),
        ),
      ],
    }),
  );
  const isAmbiguous = which === 'only' && input.case === undefined && names.length > 1;
  if (first !== undefined && !isAmbiguous) return [first, ...others];
  if (names.length === 0) throw new InputError({ id: 'wrong.noFile', params: { path: input.shown } });
  throw new StoryFileError(
    shown,
    new ScenarioError([], { id: 'site.choose', params: { file: shown, names } }),
  );
}

/** @returns The keys of `--set` for which the file of a step brings in its own value. */
function overriddenIn(story: Scenario, changes: Changes): readonly string[] {
  const textsIn = ({ steps }: Scenario) =>
    steps.flatMap((step) => ('zooCfg' in step && typeof step.zooCfg === 'string' ? step.zooCfg : []));
  if (textsIn(story).length === 0) return [];
  return settingsOf(changes).flatMap((setting) => {
    const key = fileKeyOf(settingNamed(keyAndValue(setting)[0]) ?? '');
    // A setting that is changed in a text becomes its first line.
    const isKept =
      key !== null &&
      textsIn(applySettings(story, [setting])).some(
        (text) => !text.startsWith(`${key}=`) || textsIn(story).includes(text),
      );
    return isKept ? key : [];
  });
}

/** @returns A warning about the story, with the step and the line of its file. */
export const warningLine = (
  found: FoundStory,
  warning: ScenarioWarning,
  language: Language,
  word: string | undefined,
): string => tellWarning(warning, language, word, found.positionOf(warning));

/** `warningsIn` has the warnings about a `zoo.cfg` that was read from a file, with their places there. */
export const isOfStory = ({ configuration }: FoundStory, { path }: { readonly path: Path }): boolean =>
  path.at(-1) === 'release' ||
  ((configuration === undefined || path[0] !== 'ensemble') && path.at(-1) !== 'zooCfgFile');

const exists = (word: string, io: Pick<Io, 'directory'>): boolean =>
  word !== '' && existsSync(resolve(io.directory, word));

/** @returns Whether the word names a built-in story or an existing file. */
export const isKnownInput = (word: string, io: Pick<Io, 'directory'>): boolean =>
  storyNamed(word) !== undefined || exists(word, io);

/** @throws StoryFileError if the content is wrong, or has several cases. */
export function storyIn(input: Input, changes: Changes = {}): FoundStory {
  const { kind, shown } = input;
  const about = {
    kind,
    fallbackName: basename(shown, extname(shown)),
    path: kind === 'builtIn' ? null : input.path,
    positionOf: () => null,
  };
  if (kind === 'builtIn') return { ...about, scenario: input.scenario };
  if (kind === 'configuration')
    return { ...about, ...configurationStory([input, ...(input.companions ?? [])], changes) };
  if (kind === 'story') return casesIn(input, changes, 'only')[0];
  if (kind === 'capsule') {
    const capsule = capsuleIn(input);
    warnIfGone(capsule, input);
    return { ...about, scenario: capsule.story, capsule };
  }
  if (kind === 'trace') {
    const { story, warnings } = readWith(
      input,
      (bytes) => readTraceStory(asText(bytes)),
      TRACE_LINE_BYTES_MAX,
    );
    const warningsIn = (language: Language) => warnings.map((one) => tellWarning(one, language, shown, null));
    return { ...about, scenario: story, warningsIn };
  }
  if (kind !== 'recording') throw wrongKind(shown, kind, STORY_KINDS);
  const recorded = readWith(input, (bytes) => recordedPart(bytes, input.part), RECORDED_BYTES_MAX);
  return { ...about, scenario: recorded.story, recorded };
}

/** Each report prints commands that open its capsule, and users type them again after an upgrade. */
function warnIfGone(capsule: Capsule, { shown, place }: InputFile): void {
  const { zablab, build, failure } = capsule;
  if (build === BUILD || place?.warn === undefined || replayCapsule(capsule).breaks) return;
  const builds = { by: buildName(zablab, build), own: buildName(VERSION, BUILD) };
  const property = failure.own === true ? null : failure.property;
  place.warn({ id: 'capsule.gone', params: { path: shown, property, ...builds } });
}

export const capsuleIn = (file: InputFile): Capsule => readWith(file, readCapsule, CAPSULE_BYTES_MAX);

function recordedPart(bytes: Uint8Array, part: number | undefined): RecordedPart {
  if (bytes.length <= RECORDED_BYTES_MAX) return readRecorded(asText(bytes), part);
  const params = { bytes: bytes.length, bytesMax: RECORDED_BYTES_MAX };
  throw new ScenarioError([], { id: 'recorded.tooLarge', params });
}

function storyText(bytes: Uint8Array): string {
  if (bytes.length > STORY_BYTES_MAX) throw tooLarge(bytes.length);
  return asText(bytes);
}
