/** Configuration files as a story: the ensemble starts, and the machine of its leader is lost for a minute. */
import { readFileSync, statSync } from 'node:fs';
import { dirname, isAbsolute, resolve } from 'node:path';
import { ensemblesAmong } from '../../apps/diagnose/configuration/ensembles.ts';
import { LOST_LEADER } from '../../apps/diagnose/configuration/lostLeader.ts';
import { type Notice, notice, ofKind, withPlace } from '../../apps/diagnose/configuration/notices.ts';
import { holdingIn } from '../../apps/diagnose/configuration/releaseNotices.ts';
import { type ErrorId, surfaceOf } from '../../model/configuration/zooCfg/index.ts';
import {
  type ReadConfiguration,
  readConfiguration,
} from '../../apps/diagnose/configuration/readConfiguration.ts';
import {
  type Beside,
  ConfigurationError,
  type SourcedLine,
  type TextFile,
} from '../../apps/diagnose/configuration/sourced.ts';
import { ACCESS_KEYS } from '../../scenarios/story/inputs/clientAccess.ts';
import { inEachLanguage } from '../../scenarios/text/translated.ts';
import { tell } from '../terminal/language/message.ts';
import type { KnownSettings } from '../../apps/diagnose/logs/timeline.ts';
import { InputError, inputErrorText, StoryFileError } from '../terminal/errors.ts';
import { type Changes, keyAndValue, settingsOf } from './changes.ts';
import { chunksOf, type InputFile, openFile, readWith } from './inputFile.ts';
import { joinShown } from '../terminal/oneLine.ts';
import type { ReadFile } from '../../apps/diagnose/configuration/stepFiles.ts';
import type { Place } from './files.ts';
import type { Language } from '../../scenarios/text/language.ts';
import { type Path, type Position, ScenarioError } from '../../scenarios/text/mistakes/scenarioError.ts';
import { STORY_BYTES_MAX, tooLarge } from '../../scenarios/story/syntax/storyFile.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { applySettings } from '../../scenarios/story/settings.ts';
import { resolveScenario } from '../../scenarios/story/resolve/resolve.ts';
import { say } from '../../scenarios/text/message.ts';
import { tellWarning } from '../../scenarios/text/mistakes/tellError.ts';
import { asText, hasByteOrderMark, isUtf16 } from '../../scenarios/story/syntax/decode.ts';

export interface Configuration extends ReadFile {
  /** @returns What is doubtful about the files, one line each. @param keys - `all`: of a live ensemble, which follows more settings and judges none; `judged`: without the notices, which it prints itself; `none`: of a rollout, in which only changed keys matter. */
  readonly warningsIn: (language: Language, keys?: 'all' | 'judged' | 'none') => readonly string[];
}

const SAID_OTHERWISE: readonly string[] = ['zooCfg.keyIgnored', 'zooCfg.noClientPort', 'release.differs'];

/** Keys that `diagnose` judges without simulating them. */
const JUDGED = /^(?:autopurge\.|dataLogDir$)/;

/** Files of which no run can be made: they cannot start, or their settings are not known. */
export class NoEnsembleError extends InputError {
  readonly notices: readonly Notice[];

  constructor(notices: readonly Notice[], file: string) {
    const [first = notice('unread', null, 'noSettings')] = [
      ...ofKind(notices, 'failure'),
      ...ofKind(notices, 'unread'),
    ];
    const { file: name, line } = first.place ?? { file, line: 1 };
    super({ id: 'wrong.configuration', params: { place: `${name}:${line}`, texts: first } });
    this.notices = notices;
  }
}

/** @param changes - Their release decides how the files are parsed. @throws An input error that names the file and the line. */
export function configurationStory(files: readonly InputFile[], changes: Changes = {}): Configuration {
  const configuration = read(files);
  const { ensemble, named, notices } = configuration;
  const shown = files[0]?.shown ?? '';
  if (ensemble === null || named === null) throw new NoEnsembleError(notices, shown);
  const scenario: Scenario = {
    zablab: 3,
    name: 'zoo-cfg',
    title: inEachLanguage((language) => tell({ id: 'zooCfg.title', params: {} }, language)),
    ensemble,
    ...LOST_LEADER,
  };
  const placeOf = ({
    path,
    within,
  }: {
    readonly path: Path;
    readonly within: Position | null;
  }): readonly [string, Position | null] => {
    const index = path[1] === 'zooCfg' ? Number(path[2] ?? 0) : -1;
    const source = within === null ? undefined : configuration.sources[index]?.[within.line - 1];
    if (source === undefined || within === null) return [shown, null];
    return [
      source.file,
      { line: source.line, column: source.indent === null ? 1 : within.column + source.indent },
    ];
  };
  try {
    const release = settingsOf(changes).filter((setting) => keyAndValue(setting)[0] === 'release');
    const released = applySettings({ ...scenario, ensemble: named }, release);
    const { warnings } = resolveScenario(released);
    const ignored = [
      ...new Set(
        warnings.flatMap(({ problem }) => (problem.id === 'zooCfg.keyIgnored' ? [problem.params.key] : [])),
      ),
    ];
    // Containers with networks of their own cannot take each other's ports.
    const areApart = notices.some(({ id }) => id === 'sharedAddress' || id === 'ownContainer');
    const needless = [...SAID_OTHERWISE, ...(areApart ? ['zooCfg.addressTwice'] : [])];
    const warningsIn = (language: Language, wanted?: 'all' | 'judged' | 'none'): readonly string[] => {
      const others = warnings.filter(({ problem }) => !needless.includes(problem.id));
      const keys = ignored
        .filter((key) => (wanted === 'all' ? !ACCESS_KEYS.includes(key) : !JUDGED.test(key)))
        .join(', ');
      const together = tell({ id: 'zooCfg.notSimulated', params: { path: shown, keys } }, language);
      const lines = others.map((warning) =>
        tellWarning({ path: [], problem: warning.problem, within: null }, language, ...placeOf(warning)),
      );
      const open =
        wanted === 'judged'
          ? []
          : holdingIn(notices, released.ensemble.release).filter(
              ({ kind, id }) => kind !== 'note' || /^assumed|^unknown/.test(id),
            );
      return [
        ...open
          .filter(({ served }) => wanted !== 'all' || served === undefined)
          .map((one) => withPlace(one)[language]),
        ...new Set(lines),
        ...files
          .filter(isUnreadableForJava)
          .map((file) => tell({ id: 'zooCfg.savedOddly', params: { path: file.shown } }, language)),
        ...(keys === '' || wanted === 'none' ? [] : [together]),
      ];
    };
    return { scenario, configuration, warningsIn };
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
    if (error.path[0] !== 'ensemble') throw error;
    const [file, position] = placeOf(error);
    const line = configuration.sources[Number(error.path[2] ?? 0)]?.[(error.within?.line ?? 0) - 1];
    throw (
      refusalOf(error, line, notices, shown) ??
      new StoryFileError(file, new ScenarioError([], error.problem, { position }))
    );
  }
}

/** Reads the files of one `zooCfgFile`. @param folder - Of the story, from `place`. */
export function namedFile(
  names: readonly string[],
  path: Path,
  folder: string,
  place: Place,
  release: string | undefined,
): Configuration {
  const files = names.map((name) => {
    try {
      return openFile(isAbsolute(name) ? name : joinShown(folder, name), ['configuration'], place);
    } catch (error) {
      if (!(error instanceof InputError) || ('id' in error.problem && error.problem.id === 'wrong.usedFile'))
        throw error;
      const why = inEachLanguage((language) => inputErrorText(error, language) ?? '');
      throw new ScenarioError(path, { id: 'error.inFile', params: why });
    }
  });
  const file = configurationStory(files, { release });
  const unread = ofKind(file.configuration.notices, 'unread');
  if (unread.length > 0) throw new NoEnsembleError(unread, folder);
  return file;
}

/** @returns Null for a mistake in a line that the user has written. */
function refusalOf(
  { problem }: ScenarioError,
  line: SourcedLine | undefined,
  notices: readonly Notice[],
  shown: string,
): NoEnsembleError | null {
  const others = notices.filter(({ id }) => id !== 'noClientPort');
  if (ofKind(others, 'unread', 'failure').length > 0) return new NoEnsembleError(others, shown);
  const isOfZooKeeper = problem.id.startsWith('zooCfg.') && surfaceOf(problem.id as ErrorId) !== 'model';
  // The mistake is in a line that an image writes, and that the user never sees.
  if (!isOfZooKeeper || line?.indent !== null) return null;
  const why = inEachLanguage((language) => say(problem, language));
  return new NoEnsembleError([notice('failure', line, 'invalid', { why }), ...notices], shown);
}

/** Java reads the bytes of a byte order mark as letters. Before a comment they do no harm. */
function isUnreadableForJava({ path }: InputFile): boolean {
  if (!/\.(?:cfg|properties)$/.test(path) || statSync(path, { throwIfNoEntry: false })?.isFile() !== true)
    return false;
  const [first = Buffer.alloc(0)] = chunksOf(path, path);
  return isUtf16(first) || (hasByteOrderMark(first) && /^\w/.test(asText(first)));
}

/** @returns What configuration files add to logs; nothing without any. */
export function knownSettingsIn(files: readonly InputFile[]): KnownSettings {
  if (files.length === 0) return {};
  const { scenario, configuration } = configurationStory(files);
  if (ofKind(configuration.notices, 'unread').length > 0) return {};
  const { servers, tickTime, initLimit, syncLimit } = resolveScenario(scenario).run.ensemble;
  const idsOf = (role: string): readonly number[] =>
    servers.filter((server) => server.role === role).map(({ id }) => id);
  const mistakes = configuration.notices.filter(({ id }) => id === 'listsDiffer' || id === 'runsAlone');
  const members = { voters: idsOf('participant'), observers: idsOf('observer') };
  return { tickTime, initLimit, syncLimit, ...members, mistakes };
}

function textsOf(files: readonly InputFile[]): readonly [readonly TextFile[], Beside] {
  const textOf = (bytes: Uint8Array): string => {
    if (bytes.length > STORY_BYTES_MAX) throw tooLarge(bytes.length);
    return asText(bytes);
  };
  const paths = new Map(files.map(({ shown, path }) => [shown, path]));
  const beside: Beside = (file, path): TextFile | null => {
    const name = isAbsolute(path) ? path : joinShown(dirname(file), path);
    const found = resolve(dirname(paths.get(file) ?? file), path);
    try {
      const stats = statSync(found);
      if (!stats.isFile() || stats.size > STORY_BYTES_MAX) return null;
      paths.set(name, found);
      files[0]?.place?.usedFiles?.push({ path: found, shown: name, option: null });
      const bytes = readFileSync(found);
      // A server reads the byte order mark of a myid as a part of the number.
      const mark = path.endsWith('myid') && hasByteOrderMark(bytes) ? '\uFEFF' : '';
      return { name, text: mark + asText(bytes) };
    } catch {
      return null; // The reader says which file to pass.
    }
  };
  return [files.map((file) => ({ name: file.shown, text: readWith(file, textOf, STORY_BYTES_MAX) })), beside];
}

/** @returns The files of each ensemble among these. */
export function ensemblesOfFiles(files: readonly InputFile[]): readonly (readonly InputFile[])[] {
  const [texts, beside] = textsOf(files);
  return ensemblesAmong(texts, beside).map((group) =>
    group.flatMap((text) => files[texts.indexOf(text)] ?? []),
  );
}

function read(files: readonly InputFile[]): ReadConfiguration {
  try {
    return readConfiguration(...textsOf(files));
  } catch (error) {
    if (!(error instanceof ConfigurationError)) throw error;
    const { place, texts } = error;
    throw new InputError({
      id: 'wrong.configuration',
      params: { place: `${place.file}:${place.line}`, texts },
    });
  }
}
