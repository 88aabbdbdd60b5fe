/** Everything reported about one failure of a campaign: its short story, explanation and capsule. */
import {
  capsuleOf,
  capsuleToLink,
  drawStory,
  drawSwarm,
  explainFailure,
  type Explanation,
  type Failure,
  type KnownBug,
  knownBugBehind,
  playStory,
  type ResolvedScenario,
  resolveScenario,
  type Scenario,
  seedOfCase,
  type Shrunk,
  type Swarm,
  writeCapsule,
} from '../../scenarios/index.ts';
import { type FailureFolder, fileWord } from './failureFolder.ts';
import type { FuzzSetting } from './fuzzOptions.ts';
import { LINK_CHARACTERS_MAX, pageLink } from '../files/link.ts';
import { shellWords } from '../terminal/oneLine.ts';
import type { FailureGroup } from './summary.ts';

export interface FailureReport {
  readonly group: FailureGroup;
  readonly seed: string;
  readonly swarm: Swarm;
  /** Steps of the generated story. */
  readonly stepsDrawn: number;
  /** Null if it was not shrunk. */
  readonly shrunk: Shrunk | null;
  /** The shortest story found. */
  readonly story: Scenario;
  readonly failure: Failure;
  readonly explanation: Explanation;
  /** The known bug of the release that explains it; null: none does, or none was looked for. */
  readonly knownBug: KnownBug | null;
  /** Path of the capsule, for messages. */
  readonly capsule: string;
  /** Commands that run the generated story again, and that replay the capsule. */
  readonly again: string;
  readonly replay: string;
  /** Null if it would be too long. */
  readonly link: string | null;
  readonly linkCharacters: number;
}

/** The generated story of a failure, before shrinking. */
export const drawnStory = ({ options, seed }: FuzzSetting, index: number): Scenario => {
  const own = seedOfCase(seed, index);
  return drawStory(drawSwarm(options, own), own);
};

export function failureReport(
  setting: FuzzSetting,
  group: FailureGroup,
  shrunk: Shrunk | null,
  kept: { readonly folder: FailureFolder; readonly page: string },
): FailureReport {
  const { property, first } = group;
  const seed = seedOfCase(setting.seed, first.index);
  const drawn = drawnStory(setting, first.index);
  const short = shrunk === null ? null : broken(shrunk.story, property);
  const { story, resolved, failure } = short ?? {
    story: drawn,
    resolved: resolveScenario(drawn),
    failure: first.failure,
  };
  const capsule = capsuleOf(story, failure);
  if (capsule === null) throw new Error('what broke once breaks again');
  const path = kept.folder.keep(fileName(setting, group), Buffer.from(writeCapsule(capsule)));
  const link = pageLink(kept.page, [['run', capsuleToLink(capsule)]]);
  return {
    group,
    seed,
    swarm: drawSwarm(setting.options, seed),
    stepsDrawn: drawn.steps.length,
    shrunk: short === null ? null : shrunk,
    story,
    failure,
    explanation: explainFailure(resolved, failure),
    knownBug: short === null ? null : knownBugBehind(resolved, property),
    capsule: path,
    again: shellWords(['zablab', 'fuzz', ...setting.drawOptions, '--only', String(first.index)]),
    replay: shellWords(['zablab', 'replay', path]),
    link: link.length > LINK_CHARACTERS_MAX ? null : link,
    linkCharacters: link.length,
  };
}

interface Broken {
  readonly story: Scenario;
  readonly resolved: ResolvedScenario;
  readonly failure: Failure;
}

/** @returns Null if the story does not break the property. */
function broken(story: Scenario, property: string): Broken | null {
  const resolved = resolveScenario(story);
  const { failure } = playStory(resolved, { property });
  return failure === null ? null : { story, resolved, failure };
}

/**
 * `everything-1-17-leadership-uniqueness`, with bug and release if given. Other characters than letters and
 * digits are replaced.
 */
const fileName = ({ options, bug, seed }: FuzzSetting, { property, first }: FailureGroup): string => {
  const asked = [bug?.name, options.release].filter((word) => word !== undefined);
  return [options.profile, ...asked, seed, String(first.index), property].map(fileWord).join('-');
};
