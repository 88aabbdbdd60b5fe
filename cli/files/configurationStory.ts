/** Configuration files as a story: the ensemble starts, and the machine of its leader is lost for a minute. */
import { readFileSync, statSync } from 'node:fs';
import { dirname, isAbsolute, resolve } from 'node:path';
import {
  type Beside,
  type ReadConfiguration,
  readConfiguration,
} from '../../scenarios/analysis/configuration/readConfiguration.ts';
import { ConfigurationError, type TextFile } from '../../scenarios/analysis/configuration/sourced.ts';
import {
  type Language,
  type Path,
  type Position,
  resolveScenario,
  type Scenario,
  ScenarioError,
  STORY_BYTES_MAX,
  tellWarning,
  tooLarge,
} from '../../scenarios/index.ts';
import { inEachLanguage } from '../../scenarios/text/translated.ts';
import { tell } from '../terminal/language/message.ts';
import type { KnownSettings } from '../../scenarios/analysis/logs/timeline.ts';
import { InputError, StoryFileError } from '../terminal/errors.ts';
import { asText, type InputFile, readWith } from './inputFile.ts';
import { joinShown } from '../terminal/oneLine.ts';

export interface Configuration {
  readonly scenario: Scenario;
  readonly configuration: ReadConfiguration;
  /** @returns What is doubtful about the files, one line each. @param keys - `all`: also those that `diagnose` judges. */
  readonly warningsIn: (language: Language, keys?: 'all') => readonly string[];
}

/** Keys that `diagnose` judges without simulating them. */
const JUDGED = /^(?:autopurge\.|dataLogDir$)/;

/** @throws An input error that names the file and the line. */
export function configurationStory(...files: readonly InputFile[]): Configuration {
  const configuration = read(files);
  const scenario: Scenario = {
    zablab: 2,
    name: 'zoo-cfg',
    title: inEachLanguage((language) => tell({ id: 'zooCfg.title', params: {} }, language)),
    ensemble: configuration.ensemble,
    steps: [
      { at: '0s', start: 'all' },
      { at: '30s', powerOff: 'leader' },
      { at: '90s', start: 'all' },
    ],
    until: '150s',
  };
  const shown = files[0]?.shown ?? '';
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
    const { warnings } = resolveScenario(scenario);
    const ignored = [
      ...new Set(
        warnings.flatMap(({ problem }) => (problem.id === 'zooCfg.keyIgnored' ? [problem.params.key] : [])),
      ),
    ];
    const warningsIn = (language: Language, wanted?: 'all'): readonly string[] => {
      const others = warnings.filter(({ problem }) => problem.id !== 'zooCfg.keyIgnored');
      const keys = ignored.filter((key) => wanted === 'all' || !JUDGED.test(key)).join(', ');
      const together = tell({ id: 'zooCfg.notSimulated', params: { path: shown, keys } }, language);
      const lines = others.map((warning) =>
        tellWarning({ path: [], problem: warning.problem, within: null }, language, ...placeOf(warning)),
      );
      return [...new Set(lines), ...(keys === '' ? [] : [together])];
    };
    return { scenario, configuration, warningsIn };
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
    const [file, position] = placeOf(error);
    throw new StoryFileError(file, new ScenarioError([], error.problem, { position }));
  }
}

/** @returns What configuration files add to logs; nothing without any. */
export function knownSettingsIn(files: readonly InputFile[]): KnownSettings {
  if (files.length === 0) return {};
  const { servers, tickTime, initLimit, syncLimit } = resolveScenario(configurationStory(...files).scenario)
    .run.ensemble;
  const idsOf = (role: string): readonly number[] =>
    servers.filter((server) => server.role === role).map(({ id }) => id);
  return { tickTime, initLimit, syncLimit, voters: idsOf('participant'), observers: idsOf('observer') };
}

function read(files: readonly InputFile[]): ReadConfiguration {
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
      return { name, text: asText(readFileSync(found)) };
    } catch {
      return null; // The reader says which file to pass.
    }
  };
  try {
    return readConfiguration(
      files.map((file) => ({ name: file.shown, text: readWith(file, textOf, STORY_BYTES_MAX) })),
      beside,
    );
  } catch (error) {
    if (!(error instanceof ConfigurationError)) throw error;
    const { place, texts } = error;
    throw new InputError({
      id: 'wrong.configuration',
      params: { place: `${place.file}:${place.line}`, texts },
    });
  }
}
