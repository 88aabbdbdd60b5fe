/** Reads each `zooCfgFile` of a story, with the release that will parse it. */
import { checked, type Keyed, type Typed } from '../../story/shape/typed.ts';
import type { AuthoredZooCfg } from '../../story/authored/authoredEnsemble.ts';
import { type Path, ScenarioError } from '../../text/mistakes/scenarioError.ts';
import { releaseNamed } from '../../../model/nearestRelease.ts';
import { zooCfgFile } from '../../story/shape/scenarioShape.ts';

/** @returns The settings of the files that one `zooCfgFile` names. @param path - Of that key. */
export type FileReader = (
  names: readonly string[],
  path: Path,
  release: string | undefined,
) => AuthoredZooCfg;

const known = (release: unknown): string | undefined =>
  releaseNamed(String(release)) === null ? undefined : String(release);

/** @returns The story with the settings of its `zooCfgFile` as `zooCfg`, and the files of its steps by their index. */
export function withNamedFiles(story: unknown, readFiles: FileReader, givenRelease: string | undefined) {
  const { ensemble, steps } = Object(story) as Keyed;
  const { zooCfgFile: named, ...own } = Object(ensemble) as Keyed;
  const path = ['ensemble', 'zooCfgFile'];
  const second = ['servers', 'zooCfg'].find((key) => own[key] !== undefined);
  const params = { role: 'members', first: 'zooCfgFile', second: second ?? '' } as const;
  if (named !== undefined && second !== undefined)
    throw new ScenarioError(path, { id: 'error.onlyOneKeyOf', params });
  let release = givenRelease ?? known(own['release']);
  const read = (names: unknown, at: Path): AuthoredZooCfg =>
    readFiles([checked(zooCfgFile as Typed<string | string[]>, names, at)].flat(), at, release);
  const first = named === undefined ? undefined : read(named, path);
  const ofSteps = new Map<number, AuthoredZooCfg>();
  let image = first?.release;
  for (const [index, step] of (Array.isArray(steps) ? (steps as readonly unknown[]) : []).entries()) {
    const { zooCfgFile: names, release: next } = Object(step) as Keyed;
    release = known(next) ?? release;
    if (names === undefined) continue;
    const { release: tag, ...settings } = read(names, ['steps', index, 'zooCfgFile']);
    // The release of the story, or of --release, counts until a manifest names another image.
    if (tag !== image) image = undefined;
    ofSteps.set(index, { ...settings, ...(tag !== undefined && tag !== image && { release: tag }) });
  }
  return { story: first ? { ...(story as Keyed), ensemble: { ...first, ...own } } : story, ofSteps };
}
