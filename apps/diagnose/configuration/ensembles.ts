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

interface ServerFile {
  readonly file: TextFile;
  readonly owner: number | null;
  readonly listed: number;
  /** The servers that it lists, each with its address. */
  readonly lines: readonly string[];
}

function serverFileOf(file: TextFile, beside: Beside): ServerFile {
  const [settings = { lines: [], id: null }] = withFilesBeside([file], beside);
  const listed = (tried([file], beside)?.sources[0] ?? []).filter((line) => serverOf(line) !== null);
  const lines = listed
    .filter(({ text }) => !text.includes('=0.0.0.0'))
    .map(({ text }) => text.replaceAll(/\s/g, '').replace(/(:\d+:\d+).*/, '$1'));
  return { file, owner: ownerOf(settings), listed: listed.length, lines };
}

const listSameServer = (a: ServerFile, b: ServerFile): boolean =>
  a.lines.some((line) => b.lines.includes(line));

/** Whether the paths differ in one name only, as `zk1/conf/zoo.cfg` and `zk2/conf/zoo.cfg` do, and not in that of the file. */
function areNeighbours(a: ServerFile, b: ServerFile): boolean {
  const [own = [], other = []] = [a, b].map(({ file }) => file.name.split(/[\\/]/));
  const differing = own.filter((name, at) => name !== other[at]);
  return own.length === other.length && own.at(-1) === other.at(-1) && differing.length === 1;
}

/**
 * Two files with the same owner are usually two versions of one file. But if their folders stand beside those of other
 * servers, or are as many as the servers, a `myid` was copied.
 */
function hasCopiedId(a: ServerFile, b: ServerFile, all: readonly ServerFile[]): boolean {
  const row = all.filter(
    (other) => areNeighbours(a, other) && areNeighbours(b, other) && listSameServer(a, other),
  );
  return areNeighbours(a, b) && (row.some(({ owner }) => owner !== a.owner) || row.length + 2 === a.listed);
}

/** Files of different servers that list one of them at the same address. A file without an owner stands alone. */
function byServers(files: Files, beside: Beside): readonly Files[] {
  const all = files.map((file) => serverFileOf(file, beside));
  const groups: ServerFile[][] = [];
  for (const own of all) {
    const isOfOtherServer = (other: ServerFile): boolean =>
      own.owner !== null &&
      other.owner !== null &&
      (other.owner !== own.owner || hasCopiedId(own, other, all));
    const group = groups.findLast(
      (others) => others.every(isOfOtherServer) && others.some((other) => listSameServer(own, other)),
    );
    if (group === undefined) groups.push([own]);
    else group.push(own);
  }
  return groups.map((group) => group.map(({ file }) => file));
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
