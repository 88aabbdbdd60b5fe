/** What `zablab diagnose` takes: a story, a capsule, or a `zoo.cfg`, which is tried out in a story of its own. */
import { resolve } from 'node:path';
import {
  type Language,
  resolveScenario,
  type ResolvedScenario,
  type Scenario,
  ScenarioError,
  STORY_BYTES_MAX,
  tellWarning,
} from '../../scenarios/index.ts';
import { StoryFileError } from '../errors.ts';
import type { Io } from '../io.ts';
import { asUtf8, readAtMost, withFile } from './files.ts';
import { findStory, isConfigurationWord } from './storySource.ts';

export interface DiagnosedStory {
  readonly story: Scenario;
  readonly resolved: ResolvedScenario;
  readonly path: string | null;
  /** Whether `zablab run` takes the same word. */
  readonly isStory: boolean;
  /** What is doubtful about it, one line each. */
  readonly warningsIn: (language: Language) => readonly string[];
}

export function findDiagnosed(word: string, io: Io): DiagnosedStory {
  if (isConfigurationWord(word)) return ofConfiguration(word, io);
  const { scenario: story, fallbackName, path, positionOf } = findStory(word, io);
  const resolved = resolveScenario(story, fallbackName);
  const warningsIn = (language: Language): readonly string[] =>
    resolved.warnings.map((warning) => tellWarning(warning, language, word, positionOf(warning)));
  return { story, resolved, path, isStory: true, warningsIn };
}

/** The ensemble starts, and the machine of its leader is lost for a minute. */
function ofConfiguration(word: string, { directory }: Io): DiagnosedStory {
  const path = resolve(directory, word);
  const bytes = withFile(path, word, (descriptor) => readAtMost(descriptor, STORY_BYTES_MAX));
  const story: Scenario = {
    zablab: 1,
    name: 'zoo-cfg',
    title: {
      en: 'The machine of the leader is lost for a minute',
      'zh-CN': '领导者所在的机器停机一分钟',
    },
    ensemble: { zooCfg: new TextDecoder().decode(asUtf8(bytes)).replaceAll(/\r\n?/g, '\n') },
    steps: [
      { at: '0s', start: 'all' },
      { at: '30s', powerOff: 'leader' },
      { at: '90s', start: 'all' },
    ],
    until: '150s',
  };
  try {
    const resolved = resolveScenario(story);
    const warningsIn = (language: Language): readonly string[] =>
      resolved.warnings.map(({ problem, within }) =>
        tellWarning({ path: [], problem, within: null }, language, word, within),
      );
    return { story, resolved, path, isStory: false, warningsIn };
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
    throw new StoryFileError(word, new ScenarioError([], error.problem, { position: error.within }));
  }
}
