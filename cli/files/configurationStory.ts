/** A `zoo.cfg` as a story: the ensemble starts, and the machine of its leader is lost for a minute. */
import {
  type Language,
  resolveScenario,
  type Scenario,
  ScenarioError,
  STORY_BYTES_MAX,
  tellWarning,
} from '../../scenarios/index.ts';
import { asText, type InputFile, readWith } from './inputFile.ts';

export interface Configuration {
  readonly scenario: Scenario;
  /** @returns What is doubtful about the file, one line each. */
  readonly warningsIn: (language: Language) => readonly string[];
}

export const configurationStory = (file: InputFile): Configuration =>
  readWith(file, (bytes) => storyOf(bytes, file.shown), STORY_BYTES_MAX);

function storyOf(bytes: Uint8Array, shown: string): Configuration {
  const story: Scenario = {
    zablab: 2,
    name: 'zoo-cfg',
    title: { en: 'The machine of the leader is lost for a minute', 'zh-CN': '领导者所在的机器停机一分钟' },
    ensemble: { zooCfg: asText(bytes).replaceAll(/\r\n?/g, '\n') },
    steps: [
      { at: '0s', start: 'all' },
      { at: '30s', powerOff: 'leader' },
      { at: '90s', start: 'all' },
    ],
    until: '150s',
  };
  try {
    const { warnings } = resolveScenario(story);
    return {
      scenario: story,
      warningsIn: (language) =>
        warnings.map(({ problem, within }) =>
          tellWarning({ path: [], problem, within: null }, language, shown, within),
        ),
    };
  } catch (error) {
    throw error instanceof ScenarioError
      ? new ScenarioError([], error.problem, { position: error.within })
      : error;
  }
}
