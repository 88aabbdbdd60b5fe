/** The pods of ZooKeeper in Kubernetes manifests. */
import { type Notice, notice, ofKind } from '../notices.ts';
import { UNKNOWN } from '../shell/words.ts';
import { type Environment, refuseOversize, type Variable } from '../sourced.ts';
import { templateError } from '../templates.ts';
import { type Container, prepare, start, type Volume } from './container.ts';
import { imageLike, imageNamed, isZooKeeper, refuseOpenVariables, STARTS_SERVER } from './images.ts';
import type { Found } from './members.ts';
import { listedHosts } from './otherKeys.ts';
import { keyNotices, refusals, storesOf } from './podSpec.ts';
import type { Field } from './yamlFields.ts';

interface Pod {
  readonly documents: readonly Field[];
  readonly workload: Field;
  readonly spec: Field;
  readonly name: string;
  readonly index: number;
  readonly host: string;
  readonly volumes: ReadonlyMap<string, Volume>;
}

const documentsOfKind = (documents: readonly Field[], kind: string): readonly Field[] =>
  documents.filter((one) => one.at('kind').text === kind);
const nameOf = (document: Field): string => document.at('metadata', 'name').text;
const namespaceOf = (document: Field): string => document.at('metadata', 'namespace').text || 'default';

const configMapNamed = (documents: readonly Field[], name: string): Field | undefined =>
  documentsOfKind(documents, 'ConfigMap')
    .find((one) => nameOf(one) === name)
    ?.at('data');

function volumeOf(documents: readonly Field[], volume: Field): Volume {
  const name = volume.at('configMap', 'name').text;
  const data = configMapNamed(documents, name);
  const read: Volume['read'] = (path) => {
    if (volume.at('secret').isThere || volume.at('projected').isThere) return volume.at('name').text;
    if (volume.at('hostPath').isThere)
      return `${volume.at('hostPath', 'path').text}/${path}`.replace(/\/$/, '');
    if (name === '') return null;
    if (data === undefined) return `ConfigMap ${name}`;
    const items = volume.at('configMap', 'items').items;
    const found = data.at(
      items.length === 0 ? path : (items.find((item) => item.at('path').text === path)?.at('key').text ?? ''),
    );
    return found.isThere ? found.lines : null;
  };
  return { read, written: new Map() };
}

/** `$(NAME)` is a variable that was defined before; any other stays as it is. */
const expanded = (text: string, env: Environment): string =>
  text
    .replaceAll(/\$\$(?=\()|\$\((\w+)\)/g, (whole, name?: string) =>
      name === undefined ? '$' : (env.get(name)?.value ?? whole),
    )
    .slice(0, 200_000);

function environmentOf(
  container: Field,
  { documents, workload, name: pod, index }: Omit<Pod, 'volumes' | 'spec' | 'host'>,
): Environment {
  const env = new Map<string, Variable>();
  for (const source of container.at('envFrom').items)
    for (const [name, { text, place }] of configMapNamed(documents, source.at('configMapRef', 'name').text)
      ?.entries ?? [])
      env.set(source.at('prefix').text + name, { ...place, value: text });
  for (const entry of container.at('env').items) {
    const [from, reference] = [entry.at('valueFrom'), entry.at('valueFrom', 'configMapKeyRef')];
    const mapped = reference.isThere
      ? configMapNamed(documents, reference.at('name').text)?.at(reference.at('key').text)
      : undefined;
    const path = from.at('fieldRef', 'fieldPath').text;
    const fields = new Map(
      Object.entries({ 'metadata.name': pod, 'metadata.namespace': namespaceOf(workload) }),
    );
    const known = fields.get(path) ?? (path.includes('pod-index') ? String(index) : UNKNOWN);
    const value =
      mapped?.isThere === true ? mapped.text : from.isThere ? known : expanded(entry.at('value').text, env);
    env.set(entry.at('name').text, { ...entry.place, value });
  }
  return env;
}

function containerOf(field: Field, pod: Pod): Container {
  const env = environmentOf(field, pod);
  const words = (key: string): readonly string[] | null =>
    field.at(key).items.length === 0 ? null : field.at(key).items.map(({ text }) => expanded(text, env));
  return {
    image: field.at('image').text,
    env,
    entrypoint: words('command'),
    command: words('args'),
    mounts: field.at('volumeMounts').items.flatMap((mount) => {
      const volume = pod.volumes.get(mount.at('name').text);
      return volume === undefined
        ? []
        : { at: mount.at('mountPath').text, within: mount.at('subPath').text, volume };
    }),
    host: pod.host,
    place: field.place,
    scriptAt: [...field.at('command').items, ...field.at('args').items].at(-1)?.lines ?? [],
  };
}

/** @throws ConfigurationError for a template, or too many pods. */
export function ofKubernetes(documents: readonly Field[]): readonly Found[] {
  const workloads = documents.flatMap((workload) => {
    const kind = workload.at('kind').text;
    const spec = kind === 'Pod' ? workload.at('spec') : workload.at('spec', 'template', 'spec');
    const isOurs = (one: Field): boolean =>
      isZooKeeper(one.at('image').text) ||
      /^(?:zookeeper|zk)[-_]?\d*$/.test(one.at('name').text) ||
      STARTS_SERVER.test(JSON.stringify([one.at('command').value, one.at('args').value])) ||
      imageLike(environmentOf(one, { documents, workload, name: '', index: 0 })) !== undefined;
    const container = kind === 'Job' ? undefined : spec.at('containers').items.find(isOurs);
    if (container === undefined) return [];
    const written = workload.at('spec', 'replicas');
    const replicas = written.isThere ? Number(written.text || Number.NaN) : 1;
    if (!Number.isInteger(replicas)) throw templateError(written.place, written.text || 'replicas');
    return [{ workload, spec, container, replicas: Math.max(0, replicas), place: written.place }];
  });
  refuseOversize(
    workloads.reduce((sum, { replicas }) => sum + replicas, 0),
    workloads[0]?.place ?? { file: '', line: 1 },
  );
  return workloads.flatMap(({ workload, spec, container, replicas }) =>
    Array.from({ length: replicas }, (_, at) => {
      const isSet = workload.at('kind').text === 'StatefulSet';
      const index = at + Number(workload.at('spec', 'ordinals', 'start').text);
      const name = isSet ? `${nameOf(workload) || 'pod'}-${index}` : nameOf(workload);
      const subdomain = workload.at('spec', 'serviceName').text || spec.at('subdomain').text;
      const short = isSet || workload.at('kind').text === 'Pod' ? name : spec.at('hostname').text || UNKNOWN;
      const host =
        subdomain === '' && !isSet
          ? short
          : `${short}.${subdomain || nameOf(workload)}.${namespaceOf(workload)}.svc.cluster.local`;
      const claims = workload
        .at('spec', 'volumeClaimTemplates')
        .items.map((one) => [nameOf(one), volumeOf([], one)] as const);
      const volumes = new Map([
        ...spec.at('volumes').items.map((one) => [one.at('name').text, volumeOf(documents, one)] as const),
        ...claims,
      ]);
      return podOf(container, { documents, workload, spec, name, index, host, volumes });
    }),
  );
}

function podOf(field: Field, pod: Pod): Found {
  const container = containerOf(field, pod);
  refuseOpenVariables(imageNamed(container.image), container.env);
  const prepared = pod.spec
    .at('initContainers')
    .items.map((one) => containerOf(one, pod))
    .filter(({ mounts }) => mounts.length > 0)
    .flatMap(prepare);
  const started = start({ ...container, memory: field.at('resources', 'limits', 'memory') });
  const hook = field.at('lifecycle', 'postStart');
  const absent = field.at('envFrom').items.flatMap((source) => {
    const name = source.at('configMapRef', 'name').text;
    return configMapNamed(pod.documents, name) === undefined
      ? [name === '' ? `Secret ${source.at('secretRef', 'name').text}` : `ConfigMap ${name}`]
      : [];
  });
  const unmapped = field.at('env').items.flatMap((entry) => {
    const name = entry.at('valueFrom', 'configMapKeyRef', 'name').text;
    const isNeeded = name !== '' && ofKind(started.notices, 'unread').length > 0;
    return isNeeded && configMapNamed(pod.documents, name) === undefined ? `ConfigMap ${name}` : [];
  });
  const unread = [
    ...prepared,
    ...(/myid|zoo\.cfg/.test(JSON.stringify(hook.value ?? ''))
      ? [notice('unread', hook.place, 'script', { word: 'postStart' })]
      : []),
    ...[...absent, ...unmapped, ...(started.missing === null ? [] : [started.missing])].map((name) =>
      notice('unread', field.place, 'notPassed', { name }),
    ),
  ];
  const stores = storesOf(field, pod, (text) => expanded(text, container.env));
  const notices = [
    ...unread,
    ...started.notices.filter(({ kind }) => unread.length === 0 || kind !== 'failure'),
    ...refusals(field, pod),
  ];
  return {
    ...started,
    notices,
    noticesWith: (lines) => [
      ...nameNotices(pod, lines),
      ...keyNotices(field, pod, { ...started, lines, stores }),
    ],
    stores,
    image: container.image,
    name: pod.name,
    place: field.place,
    ...networkOf(pod),
  };
}

function selects(service: Field, { workload, name, index }: Pod): boolean {
  const labels = (workload.at('kind').text === 'Pod' ? workload : workload.at('spec', 'template')).at(
    'metadata',
    'labels',
  );
  const labelAt = (key: string): string =>
    key.endsWith('/pod-name') ? name : key.endsWith('/pod-index') ? String(index) : labels.at(key).text;
  const selector = service.at('spec', 'selector').entries;
  return selector.length > 0 && selector.every(([key, { text }]) => labelAt(key) === text);
}

/** @returns The Service in the full name of a pod. */
const peersOf = ({ documents, host, workload }: Pod): Field | undefined =>
  documentsOfKind(documents, 'Service').find(
    (one) =>
      nameOf(one) === host.split('.')[1] &&
      (namespaceOf(one) === namespaceOf(workload) ||
        [one, workload].some((its) => !its.at('metadata', 'namespace').isThere)),
  );

/** A pod has the name POD.SERVICE only if that Service is headless and selects it. A workload may be passed without any Service. */
function nameNotices(pod: Pod, lines: Found['lines']): readonly Notice[] {
  const [short, name = ''] = pod.host.split('.');
  const host = listedHosts(lines).find((one) => one.split('.')[1] === name && one.split('.')[0] === short);
  const service = peersOf(pod);
  if (host === undefined) return [];
  if (documentsOfKind(pod.documents, 'Service').length === 0)
    return [notice('note', pod.workload.place, 'assumedService', { service: name })];
  const selector = service?.at('spec', 'selector');
  const names = { service: name, workload: nameOf(pod.workload) };
  if (service && selector && selector.entries.length > 0 && !selects(service, pod))
    return [notice('failure', selector.place, 'notSelected', names)];
  return selector?.isThere === true && service?.at('spec', 'clusterIP').text === 'None'
    ? []
    : [notice('unsimulated', (service ?? pod.workload).place, 'noHeadlessService', { service: name })];
}

function networkOf(
  pod: Pod,
): Pick<Found, 'isAt' | 'isLocalName' | 'networks' | 'sharesNetwork' | 'mayBeOneOfMany'> {
  const { documents, workload, spec, name, host } = pod;
  const kind = workload.at('kind').text;
  const services = documentsOfKind(documents, 'Service');
  const [short, subdomain] = host.split('.');
  const isOfSet = (first: string): boolean =>
    kind === 'StatefulSet' && first.replace(/-\d+$/, '') === nameOf(workload) && first !== nameOf(workload);
  return {
    isAt: (wanted) => {
      const [first = '', second, third] = wanted.split('.');
      const namespace = workload.at('metadata', 'namespace').text;
      const isNamed = !workload.at('spec', 'serviceName').isThere || second === subdomain;
      if (first === short && second !== undefined && isNamed)
        return third === undefined || namespace === '' || third === namespace ? 'own' : null;
      const service = services.find((one) => nameOf(one) === first);
      // Without its Service, a workload of one pod is taken to have one of the same name.
      if (service === undefined) return first === name && kind !== 'StatefulSet' ? 'own' : null;
      if (!selects(service, pod)) return null;
      return service.at('spec', 'clusterIP').text === 'None' ||
        wanted === short ||
        spec.at('hostAliases').isThere
        ? 'own'
        : 'proxy';
    },
    isLocalName: (wanted) => isOfSet(wanted.split('.')[0] ?? '') && wanted.includes('.'),
    networks: ['cluster'],
    sharesNetwork: spec.at('hostNetwork').value === true,
    mayBeOneOfMany: false,
  };
}
