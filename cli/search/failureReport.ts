/** Everything reported about one failure of a campaign: its short story, explanation and capsule. */
import { basename, extname } from 'node:path';
import {
  beginRun,
  type Capsule,
  capsuleOf,
  capsuleToLink,
  explainFailure,
  type Explanation,
  type Failure,
  type KnownBug,
  knownBugBehind,
  type Message,
  resolveScenario,
  type Scenario,
  seedOfCase,
  type Shrunk,
  type Swarm,
  tell,
  writeCapsule,
  writeStory,
} from '../../scenarios/index.ts';
import { damageOf } from '../../scenarios/analysis/damage/damage.ts';
import { fixOf } from '../../scenarios/analysis/damage/fix.ts';
import { answerFor } from '../../scenarios/search/added/answer.ts';
import { capsuleOfOwn } from '../../scenarios/search/capsule/capsule.ts';
import type { Exhibit, Subject } from '../../scenarios/search/subject.ts';
import { type FailureFolder, fileWord } from './failureFolder.ts';
import type { FuzzSetting } from './fuzzOptions.ts';
import { wordsOf } from '../files/changes.ts';
import { LINK_CHARACTERS_MAX, pageLink } from '../files/link.ts';
import { savedStory } from '../live/programs/programStory.ts';
import { shellWords } from '../terminal/oneLine.ts';
import type { StoredDamage } from './resultLines.ts';
import type { FailureGroup } from './summary.ts';

export interface FailureReport {
  readonly group: FailureGroup;
  readonly seed: string;
  /** Null if the ensemble was given. */
  readonly swarm: Swarm | null;
  /** The built-in program that ran. */
  readonly program: string | null;
  /** Steps of the generated story. */
  readonly stepsDrawn: number;
  /** Null if it was not shrunk. */
  readonly shrunk: Shrunk | null;
  /** The shortest story found. */
  readonly story: Scenario;
  readonly failure: Failure;
  /** For a story of the user: under which added faults it fails. */
  readonly answer: Message | null;
  readonly explanation: Explanation;
  /** The known bug of the release that explains it; null: none does, or none was looked for. */
  readonly knownBug: KnownBug | null;
  /** Runs the story again to see what is damaged. */
  readonly findDamage: () => StoredDamage;
  /** Path of the capsule, for messages. */
  readonly capsule: string;
  /** Commands that run the generated story again, and that replay the capsule. */
  readonly again: string;
  readonly replay: string;
  /** For a program of the user: the command that runs it with the faults that it needs. */
  readonly rerun: string | null;
  /** Null if it would be too long. */
  readonly link: string | null;
  readonly linkCharacters: number;
}

export async function failureReport(
  setting: FuzzSetting,
  subject: Subject,
  group: FailureGroup,
  shrunk: Shrunk | null,
  kept: { readonly folder: FailureFolder; readonly page: string },
): Promise<FailureReport> {
  const { property, first } = group;
  const seed = seedOfCase(setting.seed, first.index);
  const drawn = subject.draw(seed);
  const short = shrunk === null ? null : await subject.exhibit({ ...drawn, story: shrunk.story }, property);
  const exhibit = short ?? (await subject.exhibit(drawn, property));
  if (exhibit === null) throw new Error('what broke once breaks again');
  const story = short === null || shrunk === null ? drawn.story : shrunk.story;
  const { failure, parts } = exhibit;
  const resolved = resolveScenario(exhibit.story);
  const capsule = capsuleOfExhibit(exhibit);
  const name = fileName(setting, group);
  const path = kept.folder.keep(name, writeCapsule(capsule));
  const link = pageLink(kept.page, [['run', capsuleToLink(capsule)]]);
  const program = exhibit.story.recorded === undefined ? null : setting.file;
  const faults = program === null ? null : kept.folder.keep(name, writeStory(savedStory(story)), '.yaml');
  const until = 'changes' in setting.options ? setting.options.changes.until : undefined;
  const begin = parts && (() => beginRun(resolved, parts));
  const explanation = explainFailure(resolved, failure, begin);
  return {
    group,
    seed,
    swarm: drawn.swarm ?? null,
    program: drawn.program ?? null,
    stepsDrawn: drawn.story.steps.length,
    shrunk: short === null ? null : shrunk,
    story,
    failure,
    answer: setting.story === null || short === null ? null : answerFor(setting.story, story, property),
    explanation,
    findDamage() {
      const { headline, evidence } = damageOf(resolved, failure, begin);
      const causes = explanation.lines.map((line) => ({
        atUs: line.atUs,
        text: { en: tell(line, 'en'), 'zh-CN': tell(line, 'zh-CN') },
      }));
      const bug = failure.own === true ? undefined : fixOf(resolved, property)?.bug;
      return { headline, evidence, causes, bug: bug ?? null };
    },
    knownBug: short === null || capsule.failure.own === true ? null : knownBugBehind(resolved, property),
    capsule: path,
    again: shellWords(['zablab', 'fuzz', ...setting.drawOptions, '--only', String(first.index)]),
    replay: shellWords(['zablab', 'replay', path]),
    rerun:
      program === null || faults === null
        ? null
        : shellWords(['zablab', 'run', program, '--story', faults, ...wordsOf({ until })]),
    link: link.length > LINK_CHARACTERS_MAX ? null : link,
    linkCharacters: link.length,
  };
}

export function capsuleOfExhibit({ story, failure, parts = {} }: Exhibit): Capsule {
  const capsule =
    failure.own === true ? capsuleOfOwn(story, failure, failure.event) : capsuleOf(story, failure, { parts });
  if (capsule === null) throw new Error('what broke once breaks again');
  return capsule;
}

/** `all-1-17-leadership-uniqueness`, with bug and release if given. Other characters than letters and digits are replaced. */
function fileName(
  { options, profile, file, bug, seed }: FuzzSetting,
  { property, first }: FailureGroup,
): string {
  const asked = [bug?.name, 'release' in options ? options.release : undefined].filter(
    (word) => word !== undefined,
  );
  const subject = profile ?? basename(file ?? '', extname(file ?? ''));
  return [subject, ...asked, seed, String(first.index), property].map(fileWord).join('-').slice(0, NAME_MAX);
}

/** File systems allow 255 bytes. */
const NAME_MAX = 200;
