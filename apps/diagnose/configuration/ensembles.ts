/** Which of many configuration files describe one ensemble, and must be judged together. */
import { isManifest } from './containers/manifests.ts';
import { withFilesBeside } from './besideFiles.ts';
import { ofKind } from './notices.ts';
import { ownerOf, type ReadConfiguration, readConfiguration } from './readConfiguration.ts';
import { type Beside, ConfigurationError, serverOf, type TextFile } from './sourced.ts';

type Files = readonly TextFile[];

/** @returns Null if the files are refused. */
function tried(files: Files, beside: Beside): ReadConfiguration | null {
  try {
    return readConfiguration(files, beside);
  } catch (error) {
    if (!(error instanceof ConfigurationError)) throw error;
    return null;
  }
}

const isWhole = (read: ReadConfiguration | null): boolean =>
  read !== null &&
  !read.isListOnly &&
  ofKind(read.notices, 'unread').length === 0 &&
  !read.notices.some(({ id }) => id === 'overridden');

const folderOf = ({ name }: TextFile): string => name.replace(/[^\\/]*$/, '');
const isOfKubernetes = ({ text }: TextFile): boolean => /^[\s{"-]*apiVersion"?\s*:/m.test(text);

/** A Service or a ConfigMap, which belongs to each workload of its folder. */
const isAccessory = (file: TextFile): boolean =>
  isOfKubernetes(file) && !/\bcontainers"?\s*:|\bkind"?\s*:\s*"?(?:Zoo[kK]eeper|Kafka)|\{\{/.test(file.text);

/** Files of different servers that list one of them at the same address. Two versions of one file have the same owner, or none. */
function byServers(files: Files, beside: Beside): readonly Files[] {
  const groups: { files: TextFile[]; owners: (number | null)[]; lines: Set<string> }[] = [];
  for (const file of files) {
    const [settings = { lines: [], id: null }] = withFilesBeside([file], beside);
    const listed = tried([file], beside)?.sources[0] ?? [];
    const owner = ownerOf(settings);
    const lines = listed
      .filter((line) => serverOf(line) !== null && !line.text.includes('=0.0.0.0'))
      .map(({ text }) => text.replaceAll(/\s/g, '').replace(/(:\d+:\d+).*/, '$1'));
    const group = groups.findLast(
      (other) =>
        owner !== null &&
        !other.owners.some((id) => id === null || id === owner) &&
        lines.some((line) => other.lines.has(line)),
    );
    if (group === undefined) groups.push({ files: [file], owners: [owner], lines: new Set(lines) });
    group?.files.push(file);
    group?.owners.push(owner);
  }
  return groups.map((group) => group.files);
}

/**
 * A file that is not whole alone takes in the other files of its folder, or else all others, if that makes it whole.
 *
 * @returns The files of each ensemble. Only a Service or a ConfigMap can be in several.
 */
export function ensemblesAmong(files: Files, beside: Beside): readonly Files[] {
  const workloads = files.filter((file) => isOfKubernetes(file) && !isAccessory(file));
  const accessoriesOf = (workload: TextFile): Files =>
    files.filter(
      (file) => isAccessory(file) && (workloads.length === 1 || folderOf(file) === folderOf(workload)),
    );
  const used = workloads.flatMap(accessoriesOf);
  const manifests = files.filter((file) => isManifest(file.text) && !used.includes(file));
  let groups: readonly Files[] = [
    ...manifests.map((file) => (workloads.includes(file) ? [file, ...accessoriesOf(file)] : [file])),
    ...byServers(
      files.filter(({ text }) => !isManifest(text)),
      beside,
    ),
  ];
  for (const group of groups) {
    if (!groups.includes(group) || isWhole(tried(group, beside))) continue;
    const near = groups.filter((other) => folderOf(other[0] as TextFile) === folderOf(group[0] as TextFile));
    // Compose lays each file over those before it.
    const filesOf = (joined: readonly Files[]): Files =>
      [...new Set(joined.flat())].toSorted(
        (a, b) => Number(a.name.includes('.override.')) - Number(b.name.includes('.override.')),
      );
    const joined = [near, groups].find((some) => {
      const read = some.length > 1 ? tried(filesOf(some), beside) : null;
      return isWhole(read) && !read?.notices.some(({ id }) => id === 'otherEnsemble');
    });
    if (joined !== undefined)
      groups = [...groups.filter((other) => !joined.includes(other)), filesOf(joined)];
  }
  return groups;
}
