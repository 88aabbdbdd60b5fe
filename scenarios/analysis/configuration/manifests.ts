/** Finds the settings of an ensemble in a Compose file, or in Kubernetes manifests. */
import { parseAllDocuments } from 'yaml';
import {
  type Environment,
  hasServers,
  isSetting,
  isZooKeeper,
  releaseOfImage,
  settingsOfImage,
} from './images.ts';
import {
  ConfigurationError,
  lineAt,
  linesOf,
  made,
  PLACEHOLDER,
  type Settings,
  serverOf,
  type SourcedLine,
  templateError,
  type TextFile,
} from './sourced.ts';
import { configurationText } from './texts.ts';

export interface Deployment {
  /** One for each server, or one for all. */
  readonly settings: readonly Settings[];
  /** Dynamic files that came with them. */
  readonly dynamic: readonly (readonly SourcedLine[])[];
  readonly release: string | null;
}

type Fields = Readonly<Record<string, unknown>>;

const fieldsOf = (value: unknown): Fields =>
  typeof value === 'object' && value !== null ? (value as Fields) : {};
const listOf = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);
const textOf = (value: unknown): string =>
  typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean' ? String(value) : '';
const dig = (value: unknown, ...path: readonly string[]): unknown =>
  path.reduce((found, key) => fieldsOf(found)[key], value);

/** Compose, Kubernetes, and the values of a Helm chart. */
export const isManifest = (text: string): boolean =>
  /^\s*\{?\s*"?(?:services|apiVersion|replicaCount|image)"?\s*:/m.test(text);

/**
 * @param beside - Reads a file that a service mounts; null if it is not there.
 * @throws ConfigurationError if it is a template, or has no ensemble.
 */
export function readManifest(file: TextFile, beside: (path: string) => TextFile | null): Deployment {
  const { name, text } = file;
  const helm = /^[^#\n]*?(\{\{-?\s*(?:\.|if |include |range |template |end |toYaml ).*)/m.exec(text)?.[1];
  if (helm !== undefined) throw templateError({ file: name, line: lineAt(text, helm) }, helm);
  const documents = documentsOf(file).flatMap((one) =>
    dig(one, 'kind') === 'List' ? listOf(dig(one, 'items')) : [one],
  );
  const isKubernetes = documents.some((one) => dig(one, 'apiVersion') !== undefined);
  const found = isKubernetes ? ofKubernetes(file, documents) : ofCompose(file, documents[0], beside);
  if (found.settings.length > 0) return found;
  const isValues = !isKubernetes && dig(documents[0], 'services') === undefined;
  throw new ConfigurationError(
    { file: name, line: 1 },
    isValues ? configurationText('helmValues') : configurationText('noSettings'),
  );
}

function documentsOf({ name, text }: TextFile): readonly unknown[] {
  return parseAllDocuments(text, { merge: true, uniqueKeys: false, logLevel: 'silent' }).map((document) => {
    const [error] = document.errors;
    const notYaml = (why: string, line: number): ConfigurationError =>
      new ConfigurationError({ file: name, line }, configurationText('notYaml', { why }));
    if (error !== undefined)
      throw notYaml(error.message.replace(/ at line.*/s, ''), error.linePos?.[0].line ?? 1);
    try {
      return document.toJS() as unknown;
    } catch (failure) {
      throw notYaml(failure instanceof Error ? failure.message : '', 1);
    }
  });
}

/** `$NAME`, `${NAME}` and `${NAME:-default}`. One without a value stays as it is. */
const substituted = (value: string, variables: Environment): string =>
  value.replaceAll(
    /\$\{(\w+)(?::?-([^}]*)|:?\?[^}]*)?\}|\$(\w+)/g,
    (whole, braced?: string, fallback?: string, bare?: string) =>
      variables.get(braced ?? bare ?? '')?.value || (fallback ?? whole),
  );

/** Of `.env` or an `env_file`. */
const variablesIn = (file: TextFile | null): Environment =>
  new Map(
    (file === null ? [] : linesOf(file)).flatMap(({ text, file: name, line }) => {
      const [, key, quoted, plain = ''] =
        /^\s*(?:export +)?(\w+)\s*=\s*(?:["'](.*)["']|(.*?))\s*(?:\s#.*)?$/.exec(text) ?? [];
      return key === undefined ? [] : [[key, { file: name, line, value: quoted ?? plain }] as const];
    }),
  );

/** @param entries - Names and values. @param from - Offset of their service in the file. */
function environmentOf(
  { name: file, text }: TextFile,
  entries: readonly (readonly [string, unknown])[],
  from: number,
  variables: Environment = new Map(),
): Environment {
  return new Map(
    entries.map(([name, given]) => {
      const place = { file, line: lineAt(text, name, from) };
      const value = substituted(textOf(given), variables);
      // In a host name or a path a placeholder does no harm.
      const [open] = /SERVERS$|DIR$/.test(name) && /[:/]/.test(value) ? [] : (PLACEHOLDER.exec(value) ?? []);
      if (open !== undefined && isSetting(name)) throw templateError(place, open);
      return [name, { ...place, value }];
    }),
  );
}

const assignments = (value: unknown): readonly (readonly [string, unknown])[] =>
  Array.isArray(value)
    ? value.map((entry) => [textOf(entry).split('=', 1)[0] ?? '', textOf(entry).replace(/^[^=]*=?/, '')])
    : Object.entries(fieldsOf(value));

/** @returns The file that a service has as its `zoo.cfg`, by a volume or a config; a folder may be one that the image fills. */
function mountOf(
  root: unknown,
  service: unknown,
): { readonly path: string; readonly isFolder: boolean } | null {
  const mounts = [
    ...listOf(dig(service, 'volumes')).map(
      (one) => textOf(one) || `${textOf(dig(one, 'source'))}:${textOf(dig(one, 'target'))}`,
    ),
    ...listOf(dig(service, 'configs')).map((one) => {
      const source = textOf(dig(one, 'source'));
      return `${textOf(dig(root, 'configs', source, 'file')) || source}:${textOf(dig(one, 'target'))}`;
    }),
  ];
  const [path] = mounts.flatMap(
    (mount) => /^(.+):[^:]*(?:zoo\.cfg|zookeeper\.properties)(?::[\w,]+)?$/.exec(mount)?.[1] ?? [],
  );
  if (path !== undefined) return { path, isFolder: false };
  const [folder] = mounts.flatMap(
    (mount) => /^([./~$].*):[^:]*\/conf\/?(?::[\w,]+)?$/.exec(mount)?.[1] ?? [],
  );
  return folder === undefined ? null : { path: `${folder.replace(/\/$/, '')}/zoo.cfg`, isFolder: true };
}

function ofCompose(file: TextFile, root: unknown, beside: (path: string) => TextFile | null): Deployment {
  const variables = variablesIn(beside('.env'));
  const services = Object.entries(fieldsOf(dig(root, 'services') ?? root)).flatMap(([key, service]) => {
    const from = Math.max(
      0,
      file.text.search(new RegExp(`^\\s*["']?${key.replaceAll(/\W/g, '.')}["']?:`, 'm')),
    );
    const image = substituted(textOf(dig(service, 'image')), variables);
    const envFiles = [dig(service, 'env_file') ?? []]
      .flat()
      .map((one) => textOf(one) || textOf(dig(one, 'path')))
      .map((path) => ({ path, found: beside(path) }));
    const env: Environment = new Map([
      ...envFiles.flatMap(({ found }) => [...variablesIn(found)]),
      ...environmentOf(file, assignments(dig(service, 'environment')), from, variables),
    ]);
    const missing = envFiles.find(({ found }) => found === null)?.path;
    const place = { file: file.name, line: lineAt(file.text, key, from) };
    return isZooKeeper(image, env) ? [{ service, image, env, missing, place }] : [];
  });
  const settings = services.map(({ service, image, env, missing, place }): Settings => {
    if (dig(service, 'extends') !== undefined) throw templateError(place, 'extends');
    const own = settingsOfImage(image, env, place);
    const mount = mountOf(root, service);
    const mounted = mount === null ? null : beside(substituted(mount.path, variables));
    if (mounted !== null) return { lines: linesOf(mounted), id: own.id };
    if (mount !== null && !(mount.isFolder && hasServers(env)))
      throw new ConfigurationError(place, configurationText('notMounted', mount));
    if (missing !== undefined && !hasServers(env)) throw templateError(place, `env_file: ${missing}`);
    return own;
  });
  return { settings, dynamic: [], release: releaseOfImage(services[0]?.image ?? '') };
}

const IS_ZOO_CFG = /^\s*(?:tickTime|initLimit|syncLimit|dataDir|clientPort)\s*=/m;
const IS_SCRIPT = /^#!|^\s*(?:echo|cat|export) /m;

function ofKubernetes(file: TextFile, documents: readonly unknown[]): Deployment {
  const data = documents
    .filter((one) => dig(one, 'kind') === 'ConfigMap')
    .flatMap((one) => Object.entries(fieldsOf(dig(one, 'data'))));
  const embedded = (pattern: RegExp): readonly (readonly SourcedLine[])[] =>
    data.flatMap(([key, value]) =>
      pattern.test(textOf(value)) && !IS_SCRIPT.test(textOf(value))
        ? [embeddedLines(file, key, textOf(value))]
        : [],
    );
  const workloads = documents.flatMap((one) =>
    listOf(dig(one, 'spec', 'template', 'spec', 'containers') ?? dig(one, 'spec', 'containers')).flatMap(
      (container) => {
        const image = textOf(dig(container, 'image'));
        const own = listOf(dig(container, 'env')).flatMap((entry) => {
          const name = textOf(dig(entry, 'name'));
          const key = dig(entry, 'valueFrom', 'configMapKeyRef', 'key');
          const value = dig(entry, 'value') ?? data.find(([known]) => known === key)?.[1];
          if (value === undefined && key !== undefined && isSetting(name) && isZooKeeper(image, new Map()))
            throw templateError({ file: file.name, line: lineAt(file.text, name) }, name);
          return value === undefined ? [] : [[name, value] as const];
        });
        const isOurs = isZooKeeper(image, environmentOf(file, own, 0));
        return isOurs
          ? [
              {
                image,
                env: environmentOf(file, [...data, ...own], 0),
                replicas: Number(dig(one, 'spec', 'replicas') ?? 1),
              },
            ]
          : [];
      },
    ),
  );
  const [workload] = workloads;
  const release = releaseOfImage(workload?.image ?? '');
  const place = { file: file.name, line: 1 };
  const files = embedded(IS_ZOO_CFG);
  const dynamic = embedded(/^\s*server\.\d+\s*=/m).filter(
    (lines) => !lines.some(({ text }) => IS_ZOO_CFG.test(text)),
  );
  const env = workload?.env ?? environmentOf(file, data, 0);
  const ofImages = workloads.length > 0 ? workloads : isZooKeeper('', env) ? [{ image: '', env }] : [];
  const settings =
    files.length > 0
      ? files.map((lines) => ({ lines, id: null }))
      : ofImages.map((one) => settingsOfImage(one.image, one.env, place));
  const replicas = workload?.replicas ?? 1;
  if (dynamic.length > 0 || settings.some(({ lines }) => lines.some((line) => serverOf(line) !== null)))
    return { settings, dynamic, release };
  // A script lists the pods when they start. Only with a zoo.cfg, or with variables that are known, is the rest known.
  const isKnown = files.length > 0 || [...env.keys()].some(isSetting);
  if (replicas > 1 && (!isKnown || replicas > 255)) return { settings: [], dynamic, release };
  if (workload === undefined && data.some(([, value]) => /server\.\$/.test(textOf(value))))
    return { settings: [], dynamic, release };
  const at = { file: file.name, line: lineAt(file.text, 'replicas') };
  const pods = Array.from({ length: replicas > 1 ? replicas : 0 }, (_, index) =>
    made(`server.${index + 1}=pod-${index}:2888:3888`, at),
  );
  return { settings, dynamic: pods.length > 0 ? [pods] : [], release };
}

/** A block has its own lines in the file; a quoted text is all on the line of its key. */
function embeddedLines(file: TextFile, key: string, text: string): readonly SourcedLine[] {
  const line = lineAt(file.text, `${key}:`);
  const [head = '', first = ''] = file.text.split('\n').slice(line - 1, line + 1);
  const lines = linesOf({ name: file.name, text }, line + 1, first.search(/\S|$/));
  return /\|[-+]?\s*$/.test(head) ? lines : lines.map((one) => made(one.text, { file: file.name, line }));
}
