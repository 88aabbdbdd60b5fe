/** Finds the settings of an ensemble in Compose files, or in Kubernetes manifests. */
import { toRecognise } from '../../../../scenarios/story/syntax/codeFence.ts';
import { type Notice, notice, ofKind } from '../notices.ts';
import {
  type Beside,
  ConfigurationError,
  hostOf,
  idsIn,
  keyOf,
  lineWith,
  made,
  serverOf,
  type Settings,
  type SourcedLine,
  type TextFile,
} from '../sourced.ts';
import { refuseTemplatedYaml } from '../templates.ts';
import { configurationText } from '../texts.ts';
import { ofCompose } from './compose.ts';
import { lastOfEach, writtenBy } from './entryPoints.ts';
import { imageLike, imageNamed, releaseOfImage } from './images.ts';
import { ofKubernetes } from './kubernetes.ts';
import { ensembleAmong, type Found, type Member } from './members.ts';
import { isOfOperator, writtenByOperator } from './operator.ts';
import { foldersById, storageNotices } from './storage.ts';
import { documentsOf, type Field } from './yamlFields.ts';

export interface Deployment {
  /** One for each server, or one for all; none if they are not known. */
  readonly settings: readonly Settings[];
  /** Dynamic files that came with them. */
  readonly dynamic: readonly (readonly SourcedLine[])[];
  readonly release: string | null;
  /** What shows on what the data are kept, if anything does. */
  readonly stores?: 'containers' | 'operator';
  readonly folders?: ReturnType<typeof foldersById>;
  readonly notices: readonly Notice[];
}

/** Compose, Kubernetes, and the values of a Helm chart. */
export const isManifest = (text: string): boolean =>
  /^[ \t]*(?:\{\s*)?"?(?:services|apiVersion|replicaCount|image|zookeeper|persistence|fullnameOverride)"?[ \t]*:/m.test(
    toRecognise(text),
  );

const IS_ZOO_CFG = /^[ \t]*(?:tickTime|initLimit|syncLimit|dataDir|clientPort)[ \t]*=/m;
const IS_LIST = /^[ \t]*server\.\d+[ \t]*=/m;
const IS_SCRIPT = /^#!|^[ \t]*(?:echo|cat|export) /m;

/**
 * @param files - Read together: a workload and its ConfigMap often have a file each.
 * @param given - Each `zoo.cfg` that came with them.
 * @throws ConfigurationError if one is a template, or they have no ensemble.
 */
export function readManifests(
  files: readonly TextFile[],
  beside: Beside,
  given: readonly Settings[],
): Deployment {
  for (const { name, text } of files)
    if (/apiVersion|^services:|^[ \t]*(?:\{%|<%)/m.test(toRecognise(text).replaceAll(/#.*/g, '')))
      refuseTemplatedYaml(name, text);
  const all = files
    .flatMap(documentsOf)
    .flatMap((one) => (one.at('kind').text.endsWith('List') ? one.at('items').items : [one]));
  const documents = all.filter((one) => one.at('apiVersion').isThere);
  const composed = all.filter((one) => !one.at('apiVersion').isThere);
  const found = [
    ...ofKubernetes(documents),
    ...composed.flatMap((root, index) =>
      ofCompose(root, composed.slice(0, index), composed.slice(index + 1), (path) =>
        beside(root.place.file, path),
      ),
    ),
  ];
  const texts = documents
    .filter((one) => one.at('kind').text === 'ConfigMap')
    .flatMap((one) => one.at('data').entries.map(([, text]) => text))
    .filter(({ text }) => !IS_SCRIPT.test(text));
  const statics = texts.filter(({ text }) => IS_ZOO_CFG.test(text));
  const dynamic = texts
    .filter(({ text }) => IS_LIST.test(text) && !IS_ZOO_CFG.test(text))
    .map(({ lines }) => lines);
  const [cluster, ...more] = documents.filter(isOfOperator);
  if (cluster !== undefined) {
    const { lines, notices } = writtenByOperator(cluster);
    const others = more.map((one) =>
      notice('unsimulated', one.place, 'otherEnsemble', { names: [one.at('metadata', 'name').text] }),
    );
    const settings = [{ lines, id: null }];
    return { settings, dynamic: [], release: null, stores: 'operator', notices: [...notices, ...others] };
  }
  if (found.length > 0) {
    const read = given.length > 0 ? withSettings(found, given) : ofContainers(found, statics);
    return {
      ...read,
      notices: [...read.notices, ...imageNotices(found), ...patchNotices(documents, beside)],
      dynamic,
      stores: 'containers',
      release: releaseOfImage(found[0]?.image ?? ''),
      folders: foldersById(found),
    };
  }
  const place = { file: files[0]?.name ?? '', line: 1 };
  const isListed = dynamic.length > 0 || statics.some(({ text }) => IS_LIST.test(text));
  const other = documents.find(
    (one) => /zookeeper/i.test(one.at('kind').text) || one.at('spec', 'zookeeper').isThere,
  );
  if (statics.length > 0 || dynamic.length > 0 || other !== undefined) {
    const why =
      other === undefined
        ? notice('unread', place, 'noWorkload')
        : notice('unread', other.place, 'unknownOperator', { kind: other.at('kind').text });
    return {
      settings: statics.map(({ lines }) => ({ lines, id: null })),
      dynamic,
      release: null,
      notices: isListed ? [] : [why],
    };
  }
  const variables = documents
    .flatMap((one) => one.at('data').entries)
    .map(([name, one]) => [name, { ...one.place, value: one.text }] as const);
  const image = imageLike(new Map(variables));
  if (image !== undefined) {
    const { lines } = writtenBy(image, new Map(variables), null, place);
    const notices = [notice('unread', place, 'noWorkload')];
    return { settings: [{ lines, id: null }], dynamic, release: null, notices };
  }
  const isValues = documents.length === 0 && !composed.some((one) => one.at('services').isThere);
  throw new ConfigurationError(
    place,
    isValues ? configurationText('helmValues') : configurationText('noSettings'),
  );
}

/** All servers are simulated with one release, and no modelled release is like one before 3.4. */
function imageNotices(found: readonly Found[]): readonly Notice[] {
  const release = releaseOfImage(found[0]?.image ?? '');
  const other = found.find(({ image }) => releaseOfImage(image) !== release);
  const old = found.find(
    ({ image }) => imageNamed(image)?.family === 'official' && /:3\.[0-3](?!\d)[^/]*$/.test(image),
  );
  return [
    ...(other === undefined
      ? []
      : [notice('unsimulated', other.place, 'otherRelease', { image: other.image })]),
    ...(old === undefined ? [] : [notice('unsimulated', old.place, 'oldRelease', { image: old.image })]),
  ];
}

/** What Kustomize does to a manifest besides listing and labelling it. */
const PATCHING =
  /^(?:patches\w*|replicas|images|replacements|components|transformers|configMapGenerator|name(?:Prefix|Suffix))\s*:/m;

function patchNotices(documents: readonly Field[], beside: Beside): readonly Notice[] {
  const names = new Set(documents.map(({ place }) => place.file));
  return [...names].flatMap((name) => {
    const file = beside(name, 'kustomization.yaml') ?? beside(name, 'kustomization.yml');
    const isPatched = file?.text.includes(name.replace(/^.*[\\/]/, '')) === true && PATCHING.test(file.text);
    return isPatched ? [notice('unsimulated', { file: file.name, line: 1 }, 'kustomized')] : [];
  });
}

/** A `zoo.cfg` shows what the image has made of its settings, and neither Java's options nor what a script does. */
const stillUnknown = ({ notices, place }: Found): readonly Notice[] =>
  ofKind(notices, 'unread', 'doubt', 'unsimulated')
    .filter(({ id, place: at }) => id !== 'unknownId' && (id !== 'unknownImage' || at?.line !== place.line))
    .map((one) => ({ ...one, kind: 'unsimulated' }));

/** The `zoo.cfg` of a running server gives the settings. All else about its container still counts, known or not. */
function withSettings(
  found: readonly Found[],
  given: readonly Settings[],
): Pick<Deployment, 'settings' | 'notices'> {
  const read = found.map((one, at) => ({ ...one, lines: (given[at] ?? given[0])?.lines ?? [] }));
  const servers = read[0]?.lines.filter((line) => serverOf(line) !== null) ?? [];
  const counts = { running: found.length, listed: Math.max(1, servers.length) };
  const isFewer = counts.running < counts.listed;
  const place = found[0]?.place ?? null;
  const ofCount =
    isFewer && servers.every((line) => found[0]?.isLocalName(hostOf(line)))
      ? notice('failure', place, 'tooFewServers', {
          ...counts,
          hasQuorum: 2 * counts.running > counts.listed,
        })
      : notice(isFewer && found[0]?.mayBeOneOfMany ? 'note' : 'doubt', place, 'otherCount', counts);
  // Where the data are depends on the zoo.cfg.
  const unplaced = found.map((one) => ({ ...one, stores: [] }));
  const options = found
    .flatMap((one) => one.options)
    .filter((line) => serverOf(line) === null && keyOf(line) !== 'peerType');
  return {
    settings: given.map(({ lines, id }) => ({
      id,
      lines: [...lastOfEach(options).filter((line) => lineWith(lines, keyOf(line)) === undefined), ...lines],
    })),
    notices: [
      ...ofKind(ofContainers(unplaced, []).notices, 'failure', 'risk'),
      ...read.flatMap((one) => [...stillUnknown(one), ...(one.noticesWith?.(one.lines) ?? [])]),
      ...storageNotices(read),
      ...(counts.running === counts.listed ? [] : [ofCount]),
    ],
  };
}

/** @param statics - Each `zoo.cfg` in a ConfigMap. Where a start is not understood, other commands can still run that. */
function ofContainers(
  found: readonly Found[],
  statics: readonly Field[],
): Pick<Deployment, 'settings' | 'notices'> {
  const notices = found.flatMap((one) => [
    ...one.notices,
    ...((one.lines && one.noticesWith?.(one.lines)) ?? []),
  ]);
  const read = found.flatMap((one) => (one.lines === null ? [] : [{ ...one, lines: one.lines }]));
  const [first] = found;
  if (ofKind(notices, 'unread').length === 0 && read.length === found.length) {
    notices.push(...read.flatMap(localClientsOf));
    const ensemble = ensembleAmong(read.map(withoutLoopback));
    notices.push(...storageNotices(read));
    // What a container would do with a list that it refuses is of no interest.
    if (!notices.some(({ id }) => id === 'listSyntax' || id === 'variableMissing'))
      notices.push(...ensemble.notices);
    const [unmounted] = read.some(({ lines }) => lines.some(({ indent }) => indent !== null)) ? [] : statics;
    if (unmounted === undefined || read.some(({ lines }) => idsIn(lines).length > 0))
      return {
        settings: ensemble.members.map(({ lines, id }) => ({ lines, id })),
        notices,
      };
    notices.push(notice('unread', unmounted.place, 'mapNotRead'));
  }
  const place = first?.place ?? { file: '', line: 1 };
  const pods =
    found.length < 2
      ? []
      : found.map((_, index) => made(`server.${index + 1}=pod-${index}:2888:3888`, place));
  const settings =
    statics.length > 0
      ? statics.map(({ lines }) => ({
          lines: idsIn(lines).length > 0 ? lines : [...lines, ...pods],
          id: null,
        }))
      : read.length === found.length
        ? read.map(({ lines, id }) => ({ lines, id }))
        : [];
  return {
    settings,
    notices:
      found.length > 1 ? [...notices, notice('note', null, 'containers', { count: found.length })] : notices,
  };
}

/** Each container has a loopback address of its own, which is not so in the runs. */
const OWN_LOOPBACK = /^(server\..*;)(?:localhost|127\.0\.0\.1):/;

const localClientsOf = ({ lines, sharesNetwork }: Member): readonly Notice[] =>
  lines
    .filter(({ text }) => !sharesNetwork && OWN_LOOPBACK.test(text))
    .map((line) => notice('risk', line, 'localClients'));

const withoutLoopback = (member: Member): Member =>
  member.sharesNetwork
    ? member
    : {
        ...member,
        lines: member.lines.map((line) => ({ ...line, text: line.text.replace(OWN_LOOPBACK, '$1') })),
      };
