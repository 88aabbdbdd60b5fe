/** What is wrong or unknown about the files of a story, and about the change from one to the next. */
import { objectionsTo } from './judgeConfiguration.ts';
import { type Notice, ofKind } from './notices.ts';
import { type NamedRelease, releaseNamed } from '../../../model/nearestRelease.ts';
import { resolveScenario } from '../../../scenarios/story/resolve/resolve.ts';
import { remarkText } from '../../../scenarios/run/account/remarkText.ts';
import { inEachLanguage } from '../../../scenarios/text/translated.ts';
import type { ReadConfiguration } from './readConfiguration.ts';
import type { Scenario } from '../../../scenarios/story/authored/scenario.ts';
import type { Objection } from '../../../scenarios/story/resolve/resolved.ts';
import type { AuthoredZooCfg } from '../../../scenarios/story/authored/authoredEnsemble.ts';
import type { FileReader } from '../../../scenarios/run/written/namedFiles.ts';
import type { Keyed } from '../../../scenarios/story/shape/typed.ts';
import {
  changedKeys,
  FOLDER_KEYS,
  judgeKeys,
  type Texts,
} from '../../../scenarios/story/resolve/changedKeys.ts';
import { applySettings, parseSetting, type Setting, settingKeys } from '../../../scenarios/story/settings.ts';
import { fileOf, keyOf } from './sourced.ts';

/** A file as it was read, and the story in which its ensemble runs alone. */
export interface ReadFile {
  readonly scenario: Scenario;
  readonly configuration: ReadConfiguration;
}

/** With the keys that a story does not keep. */
const wholeTexts = ({ configuration, scenario }: ReadFile): Texts => {
  const texts = configuration.sources.map((lines) => lines.map(({ text }) => text).join('\n'));
  const { myid, release } = scenario.ensemble as AuthoredZooCfg;
  const own = myid === undefined ? { zooCfg: texts[0] ?? '' } : { zooCfg: texts, myid };
  return { ...own, ...(release && { release }) };
};

/** The same path may be on another volume, and another path on the same one. */
function changedBetween(before: ReadFile, after: ReadFile): readonly string[] {
  const [old, next] = [before.configuration.folders, after.configuration.folders];
  // The first line is the place of `dataDir`, and the second that of `dataLogDir`.
  const moves = [...next].flatMap(([id, folders]) => {
    const earlier = old.get(id) ?? old.get(null) ?? folders;
    return earlier === folders
      ? []
      : earlier.split('\n')[0] === folders.split('\n')[0]
        ? 'dataLogDir'
        : 'dataDir';
  });
  const keys = changedKeys(wholeTexts(before), wholeTexts(after));
  const lines = after.configuration.sources.flat();
  const risky = risksOfChange(before, after).flatMap(
    ({ place }) => lines.find(({ file, line }) => file === place?.file && line === place.line) ?? [],
  );
  const adapted = after.configuration.adapted.filter(
    ({ text }) => !before.configuration.adapted.some((one) => one.text === text),
  );
  return [
    ...keys.filter((key) => !FOLDER_KEYS.includes(key)),
    ...moves,
    ...[...risky, ...adapted].map(keyOf),
  ];
}

/** No run shows such a risk, as when a port listens only on the loopback address. */
const risksOfChange = (before: ReadFile, after: ReadFile): readonly Notice[] =>
  ofKind(after.configuration.notices, 'risk').filter(
    ({ id }) => !before.configuration.notices.some((one) => one.id === id),
  );

/** A resolved ensemble leaves out a flag that has its default. */
function changedSettings(before: ReadFile, after: ReadFile): readonly string[] {
  const valuesOf = ({ scenario }: ReadFile): Keyed => ({ ...resolveScenario(scenario).run.ensemble });
  const [old, next] = [valuesOf(before), valuesOf(after)];
  return settingKeys.flatMap((key) => {
    const value = next[key] ?? (typeof old[key] === 'boolean' ? !old[key] : undefined);
    const isPlain = typeof value === 'boolean' || typeof value === 'number';
    return isPlain && value !== old[key] ? `${key}=${value}` : [];
  });
}

/** A command reads a story several times, and each verdict on a file takes dozens of runs. */
const verdicts = new Map<string, ReturnType<typeof objectionsTo>>();
const VERDICTS_MAX = 8;

/** @returns What keeps a file from a pass, in sentences that name it. */
function objectionsToFile(
  { scenario, configuration }: ReadFile,
  faults: 'common' | 'ofStory',
): readonly Objection[] {
  const file = fileOf(configuration.sources[0] ?? []);
  const key = JSON.stringify([scenario, configuration, faults], (_name, value: unknown) =>
    value instanceof Map || value instanceof Set ? [...value] : value,
  );
  const verdict = verdicts.get(key) ?? objectionsTo(scenario, configuration, faults);
  if (verdicts.size === VERDICTS_MAX) verdicts.clear();
  verdicts.set(key, verdict);
  return verdict.map((remark) => ({
    kind: 'finding',
    name: faults === 'common' ? `${file}: ${remark.name}` : remark.name,
    outcome: remark.outcome,
    text: inEachLanguage((language) => {
      const text = remarkText(remark, language);
      return faults === 'ofStory' || text.includes(file) ? text : `${file}: ${text}`;
    }),
  }));
}

const failuresOf = (file: ReadFile): number =>
  objectionsToFile(file, 'common').filter(({ outcome }) => outcome === 'bad').length;

/** The settings of a story that count for each of its files. */
const CARRIED: readonly string[] = ['bugs', 'fixes', 'notSimulated'];

interface Use<File> {
  readonly file: File;
  /** The index of the step; -1 for the ensemble. */
  readonly step: number;
  readonly release: string | undefined;
}

/** The files that a story names, each read once. */
export class StoryFiles<File extends ReadFile> {
  /** That of the ensemble. */
  first: File | undefined;
  readonly read: FileReader;
  private readonly files = new Map<string, File>();
  private readonly uses = new Map<number, Use<File>>();
  /** A step gives all servers another file. The commit that repairs a file must be able to pass. */
  private isReplaced = false;
  private readonly story: Scenario;
  private readonly settings: readonly Setting[];

  /** @param settings - Of the command line. */
  constructor(
    story: unknown,
    open: (...given: Parameters<FileReader>) => File,
    settings: readonly Setting[] = [],
  ) {
    this.story = story as Scenario;
    this.settings = settings.filter((setting) => CARRIED.includes(parseSetting(setting).key));
    this.read = (names, path, release) => {
      const file = this.files.get(names.join('\n')) ?? open(names, path, release);
      this.files.set(names.join('\n'), file);
      const index = path[0] === 'steps' ? Number(path[1]) : -1;
      const step = index < 0 ? undefined : (story as { steps: Keyed[] }).steps[index];
      if (step === undefined) this.first = file;
      this.uses.set(index, { file, step: index, release });
      this.isReplaced ||=
        file !== this.first && ['roll', 'restart', 'start'].some((verb) => step?.[verb] === 'all');
      return file.scenario.ensemble as AuthoredZooCfg;
    };
  }

  get all(): readonly File[] {
    return [...this.files.values()];
  }

  /** @returns The file with the release that reads it, and with what the story says about bugs and about keys that are not simulated. */
  private inStory({ file, release: named }: Use<File>): ReadFile {
    const { notSimulated, bugs, ensemble } = this.story;
    const tag = file.scenario.ensemble.release;
    // The release of the story counts until a manifest names another image.
    const release = tag === this.first?.scenario.ensemble.release ? (named ?? tag) : (tag ?? named);
    const scenario = {
      ...file.scenario,
      ...(notSimulated && { notSimulated }),
      ...(bugs && { bugs }),
      ensemble: {
        ...file.scenario.ensemble,
        ...(release !== undefined && { release: release as NamedRelease }),
        ...(ensemble.fixes && { fixes: ensemble.fixes }),
      },
    };
    return {
      ...file,
      scenario: this.settings.length > 0 ? applySettings(scenario, this.settings) : scenario,
    };
  }

  /** Each file once for each release with which a step brings it in. */
  private get distinctUses(): readonly Use<File>[] {
    const uses = [...this.uses.values()];
    const isSame = (use: Use<File>, other: Use<File>): boolean =>
      use.file === other.file && use.release === other.release && use.step < 0 === other.step < 0;
    return uses.filter((use) => uses.find((other) => isSame(use, other)) === use);
  }

  /** The steps that change only the release, each with the file that the new release finds. */
  private get upgrades(): readonly Use<File>[] {
    return this.story.steps.flatMap((step, index) => {
      const release = String(Reflect.get(step, 'release'));
      const before = [...this.uses.values()].findLast((use) => use.step <= index);
      return before === undefined || before.step === index || releaseNamed(release) === null
        ? []
        : { ...before, release };
    });
  }

  /** What follows from the keys that change from file to file, and are not simulated. */
  get unsimulated() {
    const { story, distinctUses: uses } = this;
    const files = uses.map((use) => this.inStory(use));
    const keys = files.flatMap((after, at) => {
      const before = files[at - 1];
      if (before !== undefined) return changedBetween(before, after);
      return uses[at]?.step === -1 ? [] : changedKeys(story.ensemble, wholeTexts(after));
    });
    const { notSimulated = [] } = files[0]?.scenario ?? {};
    return judgeKeys([...new Set(keys)], { steps: story.steps, notSimulated });
  }

  /** @returns The settings with which the last file mends what fails in the first one, such as `forceSync=true`. */
  repairs(): readonly string[] {
    const [first, last] = [this.first, this.all.at(-1)];
    if (!this.isReplaced || first === undefined || last === undefined) return [];
    const changed = changedSettings(first, last);
    const { configuration, scenario } = first;
    // What is wrong without a run is the same with each setting, and would keep the runs from showing more.
    const failuresWith = (...settings: readonly string[]): number =>
      failuresOf({
        configuration: { ...configuration, notices: [], sources: [] },
        scenario: applySettings(scenario, settings),
      });
    const failures = changed.length === 0 ? 0 : failuresWith();
    return failures === 0 ? [] : changed.filter((setting) => failuresWith(setting) < failures);
  }

  /** The story itself shows how the first file behaves. A later one may be in force only for its last seconds, and stays afterwards. */
  objections(): readonly Objection[] {
    const uses = this.distinctUses.filter(({ step }) => step >= 0 || !this.isReplaced);
    const all = [
      ...this.unsimulated.objections,
      ...uses.flatMap((use) => objectionsToFile(this.inStory(use), use.step < 0 ? 'ofStory' : 'common')),
      ...this.upgrades.flatMap((use) => objectionsToFile(this.inStory(use), 'ofStory')),
    ];
    const failures = all.filter(({ outcome }) => outcome === 'bad');
    const shown = failures.length > 0 ? failures : all;
    return [...new Map(shown.map((objection) => [JSON.stringify(objection.text), objection])).values()];
  }
}
