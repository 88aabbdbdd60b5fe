/** What is wrong or unknown about the files of a story, and about the change from one to the next. */
import { objectionsTo } from './judgeConfiguration.ts';
import { accountOfNotices, type Notice, notice } from './notices.ts';
import { badIn } from '../../../scenarios/run/account/account.ts';
import { portEntries } from '../../../scenarios/run/account/accountOf.ts';
import { resolveScenario } from '../../../scenarios/story/resolve/resolve.ts';
import { remarkText } from '../../../scenarios/run/account/remarkText.ts';
import { inEachLanguage } from '../../../scenarios/text/translated.ts';
import type { ReadConfiguration } from './readConfiguration.ts';
import type { Scenario } from '../../../scenarios/story/authored/scenario.ts';
import type { Objection } from '../../../scenarios/story/resolve/resolved.ts';
import type { AuthoredZooCfg } from '../../../scenarios/story/authored/authoredEnsemble.ts';
import type { FileReader } from '../../../scenarios/run/written/namedFiles.ts';
import type { Keyed } from '../../../scenarios/story/shape/typed.ts';

/** A file as it was read, and the story in which its ensemble runs alone. */
export interface ReadFile {
  readonly scenario: Scenario;
  readonly configuration: ReadConfiguration;
}

/** The story passes only if the keys for TLS or SASL are as before. Whether servers with and without them form a quorum is not known. */
function unsimulatedChanges(before: ReadFile, after: ReadFile): readonly Notice[] {
  const ofQuorum = ({ configuration }: ReadFile) =>
    configuration.notices.filter(({ id }) => id === 'notSimulated');
  const only = (one: ReadFile, other: ReadFile): readonly Notice[] =>
    ofQuorum(one).filter(({ en }) => !ofQuorum(other).some((same) => same.en === en));
  return [...only(after, before), ...only(before, after)].map((one) => ({ ...one, kind: 'doubt' }));
}

/** The model has one disk for each server, wherever its files put their folders. */
export function movedData(
  { configuration: before }: ReadFile,
  { configuration: after }: ReadFile,
): readonly Notice[] {
  const isMoved = [...after.folders].some(
    ([id, folders]) => (before.folders.get(id) ?? before.folders.get(null) ?? folders) !== folders,
  );
  return isMoved ? [notice('note', after.sources[0]?.[0] ?? null, 'movedData')] : [];
}

/** @returns Why `check` would fail this file, in sentences that name it. */
const judged = ({ scenario, configuration }: ReadFile): readonly Objection[] =>
  badIn([...portEntries(resolveScenario(scenario)), ...objectionsTo(scenario)]).map((remark) => ({
    kind: 'finding',
    name: `file: ${remark.name}`,
    outcome: 'bad',
    text: inEachLanguage(
      (language) => `${configuration.sources[0]?.[0]?.file}: ${remarkText(remark, language)}`,
    ),
  }));

/** The files that a story names, each read once. */
export class StoryFiles<File extends ReadFile> {
  /** That of the ensemble. */
  first: File | undefined;
  readonly read: FileReader;
  private readonly files = new Map<string, File>();
  /** A step gives all servers another file. The commit that repairs a file must be able to pass. */
  private isReplaced = false;

  constructor(story: unknown, open: (...given: Parameters<FileReader>) => File) {
    this.read = (names, path, release) => {
      const file = this.files.get(names.join('\n')) ?? open(names, path, release);
      this.files.set(names.join('\n'), file);
      const step = path[0] === 'steps' ? (story as { steps: Keyed[] }).steps[Number(path[1])] : undefined;
      if (step === undefined) this.first = file;
      this.isReplaced ||=
        file !== this.first && ['roll', 'restart', 'start'].some((verb) => step?.[verb] === 'all');
      return file.scenario.ensemble as AuthoredZooCfg;
    };
  }

  get all(): readonly File[] {
    return [...this.files.values()];
  }

  objections(): readonly Objection[] {
    const { first, all } = this;
    const later = all.filter((one) => one !== first);
    const notices = (this.isReplaced ? later : all).flatMap(({ configuration }) => configuration.notices);
    const changes = all.slice(1).flatMap((after, at) => unsimulatedChanges(all[at] as ReadFile, after));
    const ofReading = accountOfNotices([...notices, ...changes]);
    if (ofReading.length > 0) return ofReading;
    // The story itself shows how the first file behaves. A later one may be in force only for its last seconds.
    const ofRuns = later.flatMap(judged);
    const known = ofRuns.length > 0 && first !== undefined ? judged(first) : [];
    return ofRuns.filter(({ name }) => !known.some((old) => old.name === name));
  }
}
