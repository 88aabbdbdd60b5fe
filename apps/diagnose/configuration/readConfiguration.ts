/** From the configuration files that an operator has to the `zoo.cfg` of each server. */
import { nearestModelled } from '../../../model/nearestRelease.ts';
import { isRelease } from '../../../model/nearestRelease.ts';
import { isSameHost } from '../../../model/configuration/zooCfg/address.ts';
import { readerOf } from '../../../model/configuration/zooCfg/propertyNames.ts';
import { isSettingKey, settingRows } from '../../../model/configuration/zooCfg/settings.ts';
import type { AuthoredZooCfg } from '../../../scenarios/story/authored/authoredEnsemble.ts';
import { portNotices } from './ports.ts';
import { myidNotices, withFilesBeside } from './besideFiles.ts';
import { listNotices } from './quorums.ts';
import { noticesOf } from './risks.ts';
import { isManifest, readManifests } from './containers/manifests.ts';
import { foldersById, placeOfData, storageNotices } from './containers/storage.ts';
import { distinct, type Notice, notice, ofKind } from './notices.ts';
import {
  clientPartsOf,
  type Beside,
  ConfigurationError,
  hostOf,
  idsIn,
  isMember,
  refuseLongList,
  refuseOversize,
  fileOf,
  keyOf,
  linesOf,
  lineWith,
  made,
  serverOf,
  type Settings,
  type SourcedLine,
  type TextFile,
  valueOf,
} from './sourced.ts';
import { PLACEHOLDER, shownPlaceholder, templateError, toolOf } from './templates.ts';
import { configurationText } from './texts.ts';
import { withoutSecrets } from '../../../scenarios/story/resolve/withoutSecrets.ts';

export interface ReadConfiguration {
  /** With only what is simulated; null if the settings are not known, and `notices` say why. */
  readonly ensemble: AuthoredZooCfg | null;
  /** The same with the names of the other keys, for the warnings about them. */
  readonly named: AuthoredZooCfg | null;
  readonly notices: readonly Notice[];
  /** The lines of each text of `ensemble.zooCfg`. */
  readonly sources: readonly (readonly SourcedLine[])[];
  /** The lines of a file that some server does not get as they are written, because they look like those of one server. */
  readonly adapted: readonly SourcedLine[];
  /** Only a list of servers was given, and the rest is as in ZooKeeper's sample file. */
  readonly isListOnly: boolean;
  /** Whether the files show on what the data are kept, and all that may touch them. */
  readonly dataPlace: ReturnType<typeof placeOfData>;
  readonly folders: ReturnType<typeof foldersById>;
  /** What the file says of the release, such as `3.8`; null: nothing. */
  readonly release: string | null;
}

const SAMPLE: readonly string[] = [
  'tickTime=2000',
  'initLimit=10',
  'syncLimit=5',
  'dataDir=/var/lib/zookeeper',
];

const isOfDynamic = (line: SourcedLine): boolean => isMember(line) || ['', 'version'].includes(keyOf(line));
const isDynamic = (lines: readonly SourcedLine[]): boolean =>
  lines.some(isMember) && lines.every(isOfDynamic);

/** @throws ConfigurationError for a template, or for a file that is missing. */
export function readConfiguration(files: readonly TextFile[], beside: Beside): ReadConfiguration {
  const manifests = files.filter(({ text }) => isManifest(text));
  const plain = files
    .filter((file) => !manifests.includes(file))
    .map((file) => ({ file, lines: linesOf(file) }));
  const lists = plain.map(({ lines }) => lines).filter(isDynamic);
  const own = withFilesBeside(
    plain.flatMap(({ file, lines }) => (isDynamic(lines) ? [] : file)),
    beside,
  );
  const listed = own.map((one, at) =>
    lists.length > 0 ? withMembers(one, lists[at] ?? lists[0], beside) : one,
  );
  const deployment = manifests.length === 0 ? null : readManifests(manifests, beside, listed);
  const dynamic = [...(deployment?.dynamic ?? []), ...lists];
  // Without a container, a zoo.cfg replaces what a ConfigMap or an operator would write.
  const isReplaced = own.length > 0 && deployment?.stores !== 'containers';
  const given = isReplaced ? own : (deployment?.settings ?? []);
  const isListOnly = given.length === 0;
  const statics = isListOnly ? dynamic.map((lines) => sampleFor(lines)) : given;
  const ofFiles = (deployment?.notices ?? []).filter(({ kind }) => !isReplaced || kind !== 'unread');
  for (const lines of [...dynamic, ...statics.map((one) => one.lines)]) refuseLongList(lines);
  let whole: readonly Settings[] = [];
  let open: readonly Notice[] = [];
  try {
    const read = statics.map((one, index) => withMembers(one, dynamic[index] ?? dynamic[0], beside));
    open = read.flatMap(({ lines }) => placeholdersIn(lines));
    whole = read;
  } catch (error) {
    // A script that was not understood may fill in what is missing.
    if (!(error instanceof ConfigurationError) || ofKind(ofFiles, 'unread').length === 0) throw error;
  }
  for (const { lines } of whole) refuseLongList(lines);
  const isRead = ofKind(ofFiles, 'unread').length === 0 && !ofFiles.some(({ id }) => id === 'listSyntax');
  const each = ofEachServer(whole);
  const ofSettings = isRead
    ? [
        ...whole.flatMap(noticesOf),
        ...myidNotices(own.flatMap(({ myid }, at) => (whole[at] ? { ...whole[at], myid } : []))),
        ...own.flatMap((file) => file.notices),
        ...listNotices(whole),
        ...(deployment?.stores === undefined ? copyNotices(each, whole) : []),
        ...storageNotices(whole.map((one) => ({ ...one, name: '', stores: [] }))),
        ...withWrittenPorts(each, whole).flatMap((settings) => portNotices(settings, deployment !== null)),
      ]
    : [];
  const notices = distinct([...ofFiles, ...open, ...ofSettings]);
  const release = deployment?.release ?? null;
  const ensembleWith = (otherKeys: 'named' | 'dropped'): AuthoredZooCfg | null =>
    each.length === 0 ? null : ensembleOf(each, release, otherKeys);
  const sources = each.map(({ lines }) => lines);
  return {
    ensemble: ensembleWith('dropped'),
    named: ensembleWith('named'),
    notices,
    sources,
    adapted: whole.length === 1 ? adaptedIn(whole[0]?.lines ?? [], sources) : [],
    isListOnly,
    dataPlace: deployment?.stores === undefined ? 'unshown' : placeOfData(deployment.notices),
    folders: deployment?.folders ?? foldersById(whole.map((one) => ({ ...one, stores: [] }))),
    release,
  };
}

/** The list of servers overrules `peerType`, a port listens on all addresses by default, and a host stays the same machine. */
const WITHOUT_EFFECT = /^\s*(?:peerType\b|clientPortAddress\W+0\.0\.0\.0\s*$)/;
const isSameForAll = (line: SourcedLine): boolean =>
  serverOf(line) === null ? WITHOUT_EFFECT.test(line.text) : !WILDCARD.test(valueOf(line));

const adaptedIn = (written: readonly SourcedLine[], sources: ReadConfiguration['sources']) =>
  written.filter(
    (line) => !isSameForAll(line) && !sources.every((lines) => lines.some(({ text }) => text === line.text)),
  );

/** That all servers have the one file that was passed goes without saying, unless a line had to be changed for them. */
function copyNotices(each: readonly Settings[], given: readonly Settings[]): readonly Notice[] {
  const written = new Set(given.flatMap(({ lines }) => lines.map(({ text }) => text)));
  const copies = each.filter((one) => !given.some(({ lines }) => lines === one.lines));
  const changed = copies.flatMap(({ lines }) => lines.filter(({ text }) => !written.has(text)));
  const names = [...new Set(changed.map(keyOf))];
  const isPlain = copies.length === 0 || (given.length === 1 && names.length === 0);
  return isPlain ? [] : [notice('note', null, 'copiedFile', { ids: copies.map(({ id }) => id ?? 1), names })];
}

/** `asFileOf` may make up a client port and drops its address: neither is a mistake of the files. */
function withWrittenPorts(each: readonly Settings[], given: readonly Settings[]): readonly Settings[] {
  const addresses = new Map(
    given.map(({ lines }) => [lineWith(lines, 'clientPort'), lineWith(lines, 'clientPortAddress')]),
  );
  const written = (line: SourcedLine): readonly SourcedLine[] =>
    addresses.has(line) ? [line, addresses.get(line) ?? []].flat() : [];
  return each.map(({ lines, id }) => ({
    id,
    lines: lines.flatMap((line) => (keyOf(line) === 'clientPort' ? written(line) : line)),
  }));
}

function ensembleOf(
  each: readonly Settings[],
  release: string | null,
  otherKeys: 'named' | 'dropped',
): AuthoredZooCfg {
  const written = each.map(({ lines }) =>
    lines.map(({ text }) => text.replaceAll(/[\r\n]/g, ' ')).join('\n'),
  );
  const texts = written.map((text) => withoutSecrets(text, otherKeys));
  const isShared =
    new Set(written).size === 1 &&
    new Set(each.map(({ id }) => id)).size === each.length &&
    each.length >= idsIn(each[0]?.lines ?? []).length;
  return {
    ...(isShared
      ? { zooCfg: texts[0] ?? '' }
      : { zooCfg: texts, myid: each.map(({ id }) => String(id ?? 1)) }),
    ...(release !== null &&
      nearestModelled(release) !== null && {
        release: isRelease(release) ? release : (`~${release}` as const),
      }),
  };
}

function sampleFor(members: readonly SourcedLine[]): Settings {
  const place = { file: members[0]?.file ?? '', line: 1 };
  const port = members.some(({ text }) => text.includes(';')) ? [] : ['clientPort=2181'];
  return { lines: [...SAMPLE, ...port].map((text) => made(text, place)), id: null };
}

/**
 * The path of a dynamic file may be that of another machine: then the file is looked for beside `zoo.cfg`.
 *
 * @throws ConfigurationError if a line is in the wrong one of the two files. ZooKeeper refuses that, and the joined text would hide it.
 */
function withMembers(
  { lines, id }: Settings,
  given: readonly SourcedLine[] | undefined,
  beside: Beside,
): Settings {
  const named = lineWith(lines, 'dynamicConfigFile');
  const member = lines.find(isMember);
  if (member !== undefined && named === undefined) return { lines, id };
  if (member !== undefined)
    throw new ConfigurationError(member, configurationText('memberInStaticFile', { key: keyOf(member) }));
  const path = named === undefined ? '' : valueOf(named);
  const file =
    named === undefined || given !== undefined
      ? null
      : (beside(named.file, path) ?? beside(named.file, path.replace(/^.*[\\/]/, '')));
  const members = given ?? (file === null ? undefined : linesOf(file));
  if (members === undefined && named !== undefined)
    throw new ConfigurationError(named, configurationText('noDynamicFile', { path }));
  const setting = members?.find((line) => !isOfDynamic(line));
  if (setting !== undefined)
    throw new ConfigurationError(setting, configurationText('settingInDynamicFile', { key: keyOf(setting) }));
  const listed = (members ?? []).filter((line) => keyOf(line) !== 'version');
  return { lines: [...lines.filter((line) => line !== named), ...listed], id };
}

/** Keys that are not simulated may have placeholders. In paths and hosts they are doubts. */
function placeholdersIn(lines: readonly SourcedLine[]): readonly Notice[] {
  return lines
    .flatMap((line) => {
      const key = keyOf(line);
      const found = key === '' ? null : PLACEHOLDER.exec(line.text.replace(/\s#.*/, ''));
      if (found === null) return [];
      const isInKey = found.index <= line.text.indexOf(key) + key.length;
      const isWholeAddress = serverOf(line) !== null && !/:\d+:\d+/.test(line.text);
      const isNumber = isSettingKey(key) && !['text', 'path'].includes(settingRows[key].type);
      if (isInKey || isWholeAddress || isNumber || readerOf(key) === 'model')
        throw templateError(line, found[0]);
      const tool = toolOf(found[0], line, line.indent === null ? 'compose' : 'envsubst');
      return serverOf(line) !== null || key === 'dataDir'
        ? notice('unsimulated', line, 'template', { found: shownPlaceholder(found[0]), tool })
        : [];
    })
    .slice(0, 1);
}

const WILDCARD = /^(?:0\.0\.0\.0|\[::\])(?=:)/;

/** A file says whose it is by `0.0.0.0` in one line, or by the number in its name or folder. */
export function ownerOf({ lines, id }: Settings): number | null {
  const wildcards = lines.filter((line) => serverOf(line) !== null && WILDCARD.test(valueOf(line)));
  if (id !== null || wildcards.length === 1) return id ?? serverOf(wildcards[0] as SourcedLine);
  const named = Number(/(\d+)\D*$/.exec(fileOf(lines))?.[1]);
  return idsIn(lines).includes(named) ? named : null;
}

/** Servers whose file is not given get the first one, with what is each server's own changed. */
function ofEachServer(given: readonly Settings[]): readonly Settings[] {
  const [first] = given;
  const listed = [...new Set(given.flatMap(({ lines }) => idsIn(lines)))].sort((a, b) => a - b);
  if (first === undefined || listed.length === 0) return given.slice(0, 1);
  refuseOversize(listed.length, first.lines[0] ?? { file: '', line: 1 });
  const members = given.filter(({ lines }) => idsIn(lines).length > 0);
  const owners = members.map((one, index) => {
    const owner = ownerOf(one);
    const isGuessedTwice =
      one.id === null && members.some((other, at) => at < index && ownerOf(other) === owner);
    return isGuessedTwice ? null : owner;
  });
  const free = listed.filter((id) => !owners.includes(id));
  const shared = members.find((_, index) => owners[index] === null);
  const own = members.flatMap((one, index) =>
    one === shared && owners.filter((id) => id === null).length === 1
      ? []
      : [{ ...one, id: owners[index] ?? free.shift() ?? 1 }],
  );
  // More machines than ids: one has the id of another, and no file is missing.
  const missing = own.length >= listed.length ? [] : free;
  const modelOf = (id: number): Settings =>
    shared ?? members.find(({ lines }) => idsIn(lines).includes(id)) ?? first;
  return [...own, ...missing.map((id) => ({ lines: asFileOf(id, modelOf(id).lines, listed), id }))].toSorted(
    (a, b) => a.id - b.id,
  );
}

function asFileOf(
  id: number,
  lines: readonly SourcedLine[],
  listed: readonly number[],
): readonly SourcedLine[] {
  const servers = lines.filter((line) => serverOf(line) !== null);
  const own = servers.find((line) => serverOf(line) === id);
  if (own === undefined) return lines;
  const hidesOwn = servers.filter((line) => WILDCARD.test(valueOf(line))).length === 1;
  const sharesHost = servers.some((line) => line !== own && isSameHost(hostOf(line), hostOf(own)));
  const isObserver = /:observer\b/i.test(own.text);
  const withHost = (line: SourcedLine, host: string): SourcedLine =>
    made(`${keyOf(line)}=${host}${valueOf(line).slice(hostOf(line).length)}`, line);
  const changed = lines.flatMap((line) => {
    const key = keyOf(line);
    if (key === 'peerType' || key === 'clientPortAddress') return [];
    if (key === 'clientPort' && clientPartsOf(own)[0] !== '') {
      // A port that no server has in its line is a mistake, whoever has this file.
      const owners = servers.filter(
        ({ text }) => /[;:]\s*(\d+)\s*$/.exec(text.split(';', 2).join(';'))?.[1] === valueOf(line),
      );
      return owners.length === 0 || owners.includes(own) ? line : [];
    }
    if (key === 'clientPort' && sharesHost && /^\d+$/.test(valueOf(line)))
      return made(`${key}=${Number(valueOf(line)) + listed.indexOf(id)}`, line);
    if (hidesOwn && line === own) return withHost(line, '0.0.0.0');
    return hidesOwn && serverOf(line) !== null && WILDCARD.test(valueOf(line))
      ? withHost(line, `server-${serverOf(line)}`)
      : line;
  });
  return isObserver ? [...changed, made('peerType=observer', own)] : changed;
}
