/** Starts a container in thought: its command, the entry point of its image, and the files that ZooKeeper then reads. */
import { JAVA_SCRIPTS, withJavaScripts } from '../javaScripts.ts';
import { type Notice, notice, ofKind } from '../notices.ts';
import { NotUnderstood } from '../shell/parse.ts';
import { type Lines, type Machine, Shell } from '../shell/shell.ts';
import { isKnown, UNKNOWN } from '../shell/words.ts';
import {
  type Environment,
  isMember,
  keyOf,
  lineWith,
  made,
  type Place,
  refuseLongList,
  type Variable,
  valueIn,
  valueOf,
} from '../sourced.ts';
import { hideValuesInFiles, setUp } from './bitnami.ts';
import { writtenBy, writtenByFlags } from './entryPoints.ts';
import {
  type Image,
  imageLike,
  imageNamed,
  isSetting,
  isUnknownVariable,
  javaOptionsOf,
  ownNameOf,
  presetOf,
  releaseOfImage,
} from './images.ts';
import { javaLines, javaNotices, withPlaceholders } from './java.ts';
import type { Field } from './yamlFields.ts';

export interface Volume {
  /** @param path - Within it; empty for a single file. @returns Null if there is no such file; a name, if that was not passed. */
  readonly read: (path: string) => Lines | string | null;
  /** What containers have written; null: removed. */
  readonly written: Map<string, Lines | null>;
}

export interface Mount {
  readonly at: string;
  readonly volume: Volume;
  readonly within: string;
}

export interface Container {
  readonly image: string;
  readonly env: Environment;
  /** Null: that of the image. */
  readonly entrypoint: readonly string[] | null;
  readonly command: readonly string[] | null;
  readonly mounts: readonly Mount[];
  /** Its full name. */
  readonly host: string;
  readonly place: Place;
  /** Where the lines of a script in its command are. */
  readonly scriptAt: readonly Place[];
}

export interface Started {
  /** Null if they are not known. */
  readonly lines: Lines | null;
  /** What it sets for certain, whichever `zoo.cfg` it reads. */
  readonly options: Lines;
  /** The path of its `zoo.cfg`. */
  readonly file: string | null;
  readonly id: number | null;
  /** The variable that gives the id, if it is not set. */
  readonly unsetId: string | null;
  readonly notices: readonly Notice[];
  /** A file that it reads, and that was not passed. */
  readonly missing: string | null;
}

const normal = (path: string): string => path.replaceAll(/\/+/g, '/').replace(/\/$/, '');
const textOf = (lines: Lines | null): string => (lines ?? []).map(({ text }) => text).join('\n');

class Running implements Machine {
  readonly host: string;
  readonly env: Map<string, Variable>;
  readonly notices: Notice[] = [];
  readonly image: Image | undefined;
  /** The file with which ZooKeeper has started. */
  file: string | null = null;
  hasEntered = false;
  hasFlags = false;
  unsetId: string | null = null;
  private readonly container: Container;
  private readonly mounts: readonly Mount[];

  constructor(container: Container) {
    const root = { at: '', within: '', volume: { read: () => null, written: new Map() } };
    this.container = container;
    this.host = container.host;
    this.env = new Map(container.env);
    this.image = imageNamed(container.image) ?? imageLike(container.env);
    this.mounts = [...container.mounts.map((one) => ({ ...one, at: normal(one.at) })), root].toSorted(
      (a, b) => b.at.length - a.at.length,
    );
  }

  private locate(given: string): readonly [Volume | undefined, string] {
    const path = normal(given.startsWith('/') ? given : `/${given}`);
    const mount = this.mounts.find(({ at }) => `${path}/`.startsWith(`${at}/`));
    return [mount?.volume, `${mount?.within ?? ''}${path.slice(mount?.at.length)}`.replace(/^\//, '')];
  }

  /** @returns As `Volume.read`. */
  find(path: string): Lines | string | null {
    const [volume, within] = this.locate(path);
    return (volume?.written.has(within) === true ? volume.written.get(within) : volume?.read(within)) ?? null;
  }

  readonly read = (path: string): Lines | null => {
    const found = this.find(path);
    return typeof found === 'string' ? [made(UNKNOWN, this.container.place)] : found;
  };

  readonly write = (path: string, lines: Lines | null): void => {
    const [volume, within] = this.locate(path);
    volume?.written.set(within, lines);
  };

  readonly linesOf = (script: string): Lines =>
    script.split('\n').map((text, at) => made(text, this.container.scriptAt[at] ?? this.container.place));

  readonly hasStarted = (): boolean => this.file !== null;

  readonly preset = (name: string): string | null => presetOf(imageNamed(this.container.image), name);

  get defaultFile(): string {
    const folder = this.image?.family === 'official' ? this.env.get('ZOO_CONF_DIR')?.value : undefined;
    return folder === undefined ? (this.image?.file ?? '') : `${folder}/zoo.cfg`;
  }

  /** @returns A file in the folder of `zoo.cfg`. A script that is mounted by its name is there, even if it was not passed. */
  readonly beside = (name: string): Lines | null => {
    const path = (this.file ?? '').replace(/[^/]*$/, name);
    const isMounted = JAVA_SCRIPTS.includes(name) && this.mounts.some(({ at }) => at === path);
    return typeof this.find(path) === 'string' && !isMounted ? null : this.read(path);
  };

  readonly launch = ([path = '', ...words]: readonly string[], place: Place): readonly string[] | null => {
    const name = path.replace(/^.*\//, '');
    if (this.image?.entry.test(path) === true) {
      const skipsSetup = this.image.family === 'bitnami' && !words.join(' ').includes('/run.sh');
      if (!skipsSetup) this.enter(this.image);
      if (this.image.family === 'official' || this.image.family === 'bitnami') return words;
      this.file = this.image.file;
    } else if (name === 'start-zookeeper') {
      const { lines, notices, id } = writtenByFlags(words, this.host, place);
      this.file = '/opt/zookeeper/conf/zoo.cfg';
      this.hasFlags = true;
      const heap = words.findLast((word) => word.startsWith('--heap='))?.slice('--heap='.length) ?? '2G';
      this.env.set('JVMFLAGS', { ...place, value: `-Xmx${heap} -Xms${heap}` });
      this.write(this.file, lines);
      this.write(myidOf(lines), [made(String(id), place)]);
      this.notices.push(...notices);
    } else if (name === 'zkServer.sh' && words[0] === 'start-foreground')
      this.file = words[1] ?? this.defaultFile;
    else if (name === 'run.sh' && this.image?.family === 'bitnami') this.file = this.defaultFile;
    else if (/^zookeeper-server-start(?:\.sh)?$/.test(name) && words.length === 1) this.file = words[0] ?? '';
    else return null;
    return [];
  };

  /** Confluent's image writes both files at each start; the others keep what is there. */
  private enter(image: Image): void {
    const { place } = this.container;
    const [isFresh, isBitnami] = [image.family === 'confluent', image.family === 'bitnami'];
    const release = releaseOfImage(this.container.image);
    if (isBitnami) hideValuesInFiles(this.env);
    const written = writtenBy(image, this.env, release, place);
    const found = this.find(this.defaultFile);
    // A folder that is not here may be one that the image fills.
    const isFolder =
      typeof found === 'string' && this.locate(this.defaultFile)[1] !== '' && this.env.has(image.servers);
    this.hasEntered = true;
    const task = isFresh || found === null || isFolder ? 'writes' : 'keeps';
    if (task === 'writes') this.write(this.defaultFile, written.lines);
    if (task === 'writes' || isBitnami) this.notices.push(...written.notices);
    if (isBitnami) this.notices.push(...setUp(this.env, release ?? '3.9', this.container, task));
    // The id stays there, even if an extra line names another dataDir.
    const folder = isSetting(image, 'ZOO_DATA_DIR') ? this.env.get('ZOO_DATA_DIR')?.value : undefined;
    const [myid, id] = [`${folder ?? image.defaults['dataDir']}/myid`, this.env.get(image.id)];
    const isSet = id !== undefined && id.value !== '';
    const before = this.find(myid);
    if (image.id === '' || (isFresh ? !isSet : before !== null && !(isSet && typeof before === 'string')))
      return;
    this.write(myid, [made(isSet ? id.value : '1', id ?? place)]);
    this.unsetId = isSet ? null : image.id;
  }
}

const myidOf = (lines: Lines): string => `${valueIn(lines, 'dataDir')}/myid`;

function run(
  machine: Running,
  container: Container,
): { readonly used: ReadonlySet<string>; readonly notices: readonly Notice[] } {
  const { entrypoint, command, place } = container;
  const own = machine.image?.command ?? [];
  const entry = own.length > 1 ? own.slice(0, 1) : [];
  const ofImage = command === null ? own : [...entry, ...command];
  const words = entrypoint === null ? ofImage : [...entrypoint, ...(command ?? [])];
  const shell = new Shell(machine, place);
  try {
    if (words.length > 0) shell.start(words);
    return { used: shell.used, notices: [] };
  } catch (error) {
    if (!(error instanceof NotUnderstood)) throw error;
    const word = error.message.slice(0, 40);
    return { used: shell.used, notices: [notice('unread', shell.place, 'script', { word })] };
  }
}

/** An init container changes only what it mounts. @returns What is not known of that. */
export const prepare = (container: Container): readonly Notice[] =>
  container.entrypoint === null && container.command === null
    ? [notice('unread', container.place, 'unknownImage', { image: container.image })]
    : run(new Running(container), container).notices;

export function start(container: Container & { readonly memory: Field }): Started {
  const { image, place, memory } = container;
  const machine = new Running(container);
  const { used, notices: ofScript } = run(machine, container);
  const isKnownImage = imageNamed(image) !== undefined;
  const found = machine.file === null ? null : machine.find(machine.file);
  const file = typeof found === 'string' || found === null ? null : withDynamicFile(machine, found);
  refuseLongList(file ?? []);
  // The command may replace all that is not known of an image.
  const isUnderstood = isKnownImage || machine.hasFlags || (file !== null && !machine.hasEntered);
  const scripts = withJavaScripts(machine.env, machine.beside);
  const lines = file && [...javaLines(machine.image, scripts.env, file), ...file];
  const unknown = [...container.env].filter(
    ([name]) =>
      !used.has(name) &&
      isUnknownVariable(machine.hasEntered || ofScript.length > 0 ? machine.image : undefined, name),
  );
  const myid = textOf(lines && machine.read(myidOf(lines))).trim();
  const id = /^\d{1,9}$/.test(myid) ? Number(myid) : null;
  const lacksId = id === null && lines?.some((line) => keyOf(line).startsWith('server.')) === true;
  const ofId =
    isKnown(myid) && isKnownImage ? notice('failure', place, 'noId') : notice('unread', place, 'unknownId');
  const unread = [
    ...(isUnderstood ? [] : [notice('unread', place, 'unknownImage', { image })]),
    ...ofScript,
    ...(isUnderstood && ofScript.length === 0 && found === null ? [notice('unread', place, 'noStart')] : []),
    ...unknownValues(machine, lines ?? []),
    ...unreadMounts(machine, container),
    ...(lacksId && ofKind(machine.notices, 'failure').length === 0 ? [ofId] : []),
  ];
  const isSure = ofKind(unread, 'unread').length === 0;
  return {
    lines: lines?.some(isOpen) === false ? lines.map(withPlaceholders) : null,
    options: isSure
      ? (lines ?? []).filter(({ isDefault }) => isDefault !== true)
      : javaLines(machine.image, scripts.env, []),
    file: machine.file,
    id,
    unsetId: machine.unsetId,
    missing: typeof found === 'string' ? found : null,
    notices: [
      ...(isSure ? unread : ofKind(unread, 'unread')),
      ...(isSure ? machine.notices : []),
      ...variableNotices(isKnownImage && machine.hasEntered ? machine.image : undefined, unknown),
      ...(ofScript.length > 0 ? [] : [...scripts.notices, ...javaNotices(image, scripts.env, memory)]),
    ],
  };
}

/** One that the container does not have may be passed beside the manifest. A `zoo.cfg` with its own list stays as it is, to be refused. */
function withDynamicFile(machine: Running, lines: Lines): Lines {
  const named = lineWith(lines, 'dynamicConfigFile');
  const members = named === undefined || lines.some(isMember) ? null : machine.find(valueOf(named));
  if (members === null || typeof members === 'string') return lines;
  return [...lines.filter((line) => line !== named), ...members.filter((line) => keyOf(line) !== 'version')];
}

/** A value that is not known does not matter if it is not simulated. */
const isOpen = ({ text }: Lines[number]): boolean =>
  !isKnown(text) && !/^(?:ssl\.|metricsProvider\.|admin\.|4lw\.)[\w.]*=/.test(text);

function unknownValues({ env, image, hasEntered }: Running, lines: Lines): readonly Notice[] {
  const line = lines.find(isOpen);
  const [name, variable] =
    [...env].find(
      ([one, { value }]) =>
        !isKnown(value) &&
        ((hasEntered && image !== undefined && isSetting(image, one)) || javaOptionsOf(image).includes(one)),
    ) ?? [];
  if (name !== undefined) return [notice('unread', variable ?? null, 'unknownValue', { name })];
  return line === undefined
    ? []
    : [notice('unread', line, 'unknownValue', { name: isKnown(keyOf(line)) ? keyOf(line) : 'zoo.cfg' })];
}

/** Files that are mounted to change the configuration, where zablab or the image does not look. */
function unreadMounts({ file, image }: Running, container: Container): readonly Notice[] {
  const { mounts, entrypoint, command, place } = container;
  if (file === null) return [];
  const isRead = (at: string): boolean => normal(at) === file && image?.family !== 'confluent';
  const isIgnored = (at: string): boolean =>
    /(?:zoo\.cfg|zookeeper\.properties|\/conf\/?)$/.test(at) && !isRead(at) && !isRead(`${at}/zoo.cfg`);
  const isOwnStart = entrypoint !== null || command !== null;
  return mounts
    .filter(({ at }) => at.startsWith('/etc/confluent/docker') || (!isOwnStart && isIgnored(at)))
    .map(({ at }) => notice('unread', place, 'mountNotRead', { path: at, file }));
}

/** @param image - If its entry point is known, and has run. */
function variableNotices(
  image: Image | undefined,
  unknown: readonly (readonly [string, Variable])[],
): readonly Notice[] {
  const [first] = unknown;
  if (first === undefined) return [];
  const names = unknown.map(([name]) => {
    const own = image && ownNameOf(image, name);
    return own === undefined ? name : `${name} (→ ${own})`;
  });
  return [notice('doubt', first[1], image === undefined ? 'unknownVariables' : 'unusedVariables', { names })];
}
