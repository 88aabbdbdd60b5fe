/** What a pod has besides its settings: volumes, probes and other keys. */
import { type Notice, notice } from '../notices.ts';
import type { Started } from './container.ts';
import { always, isEnoughMemory, type KeyRules, listedHosts, otherKeys } from './otherKeys.ts';
import { asksService, deadlockNotices, passesAlone, refusedProbeNotices, startsUnready } from './probes.ts';
import { endOnHost, rootStore, type Store, writesOnlyToMounts } from './storage.ts';
import type { Field } from './yamlFields.ts';

interface Specified {
  readonly workload: Field;
  readonly spec: Field;
}

const isClaimed = ({ workload }: Specified, mount: Field): boolean =>
  workload
    .at('spec', 'volumeClaimTemplates')
    .items.some((one) => one.at('metadata', 'name').text === mount.at('name').text);
const volumeAt = ({ spec }: Specified, mount: Field): Field | undefined =>
  spec.at('volumes').items.find((one) => one.at('name').text === mount.at('name').text);

/** @param expand - Fills in the variables of the container. */
export function storesOf(
  container: Field,
  pod: Specified,
  expand: (text: string) => string,
): readonly Store[] {
  const mounts = container.at('volumeMounts').items.map((mount): Store => {
    const own = {
      ...rootStore(mount.place, null),
      at: mount.at('mountPath').text,
      isReadOnly: mount.at('readOnly').value === true,
    };
    const volume = isClaimed(pod, mount) ? undefined : volumeAt(pod, mount);
    if (volume === undefined) return own;
    // A volume without a type is an `emptyDir`.
    const [type = 'emptyDir', its = volume] = volume.entries.find(([key]) => key !== 'name') ?? [];
    const shared =
      type === 'nfs'
        ? `${its.at('server').text}:${its.at('path').text}`
        : type === 'persistentVolumeClaim'
          ? `${pod.workload.at('metadata', 'namespace').text}/${its.at('claimName').text}`
          : null;
    const onHost = type === 'hostPath' ? endOnHost(its.at('path').text) : null;
    const ofType = /^(?:emptyDir|ephemeral)$/.test(type) ? 'pod' : onHost;
    return {
      ...own,
      place: own.isReadOnly ? mount.place : volume.place,
      endsWith: its.at('medium').text === 'Memory' ? 'memory' : ofType,
      isReadOnly:
        own.isReadOnly ||
        its.at('readOnly').value === true ||
        /^(?:configMap|secret|projected|downwardAPI)$/.test(type),
      source: shared && `${shared}/${mount.at('subPath').text}${expand(mount.at('subPathExpr').text)}`,
    };
  });
  return [rootStore(container.place, 'container'), ...mounts];
}

/** Where pods may run depends on the cluster, which is not in the files. */
const OF_POD = always(`containers volumes hostname subdomain securityContext serviceAccount serviceAccountName
  automountServiceAccountToken imagePullSecrets terminationGracePeriodSeconds tolerations topologySpreadConstraints
  priority priorityClassName preemptionPolicy schedulerName enableServiceLinks shareProcessNamespace dnsConfig os`);
const OF_CONTAINER = always(`name image imagePullPolicy command args env envFrom ports terminationMessagePath
  terminationMessagePolicy stdin tty resizePolicy workingDir`);

export function keyNotices(
  container: Field,
  pod: Specified & { readonly documents: readonly Field[]; readonly name: string; readonly index: number },
  started: Started & { readonly stores: readonly Store[] },
): readonly Notice[] {
  const { workload, spec } = pod;
  const hosts = listedHosts(started.lines);
  const probed = { ...pod, container, lines: started.lines ?? [] };
  const isFirst = pod.index === Number(workload.at('spec', 'ordinals', 'start').text);
  const deadlocks = isFirst
    ? [...deadlockNotices(probed, { name: pod.name, id: started.id }), ...refusedProbeNotices(probed)]
    : [];
  const isLiveness = (probe: Field): boolean => passesAlone(probe, probed);
  // The first pod answers for the order in which all of them start.
  const isReadiness = (probe: Field): boolean =>
    !isFirst ||
    deadlocks.length > 0 ||
    isLiveness(probe) ||
    (startsUnready(probed) && asksService(probe, probed));
  const isSingle = Number(workload.at('spec', 'replicas').text) < 2;
  const rules: KeyRules = {
    ...OF_POD,
    ...OF_CONTAINER,
    restartPolicy: ({ text }) => text !== 'Never',
    dnsPolicy: ({ text }) => text.startsWith('ClusterFirst'),
    hostNetwork: () =>
      spec.at('dnsPolicy').text === 'ClusterFirstWithHostNet' || hosts.every((host) => /^[\d.]+$/.test(host)),
    hostAliases: ({ items }) =>
      isSingle ||
      items.every((one) =>
        one.at('hostnames').items.every(({ text }) => !hosts.includes(text.toLowerCase())),
      ),
    nodeName: () => isSingle,
    nodeSelector: (one) => isSingle || !one.at('kubernetes.io/hostname').isThere,
    affinity: (one) =>
      one.at('podAffinity', 'requiredDuringSchedulingIgnoredDuringExecution').items.length === 0,
    // Only those that mount something are followed.
    initContainers: ({ items }) => items.every((one) => one.at('volumeMounts').items.length > 0),
    volumeMounts: ({ items }) =>
      items.every((one) => isClaimed(pod, one) || volumeAt(pod, one) !== undefined),
    resources: (one) => isEnoughMemory(one.at('limits', 'memory')),
    lifecycle: (one) => !one.at('postStart').isThere,
    securityContext: (one) => one.at('readOnlyRootFilesystem').value !== true || writesOnlyToMounts(started),
    livenessProbe: isLiveness,
    startupProbe: isReadiness,
    readinessProbe: isReadiness,
  };
  return [...deadlocks, ...otherKeys([...spec.entries, ...container.entries], rules)];
}

/** @returns What keeps Kubernetes from starting the pod. */
export function refusals(container: Field, { workload }: Specified): readonly Notice[] {
  const labels = workload.at('spec', 'template', 'metadata', 'labels');
  const selector = workload.at('spec', 'selector', 'matchLabels');
  const memory = container.at('resources', 'limits', 'memory');
  return [
    ...(selector.entries.some(([key, { text }]) => labels.at(key).text !== text)
      ? [notice('failure', selector.place, 'selectorDiffers')]
      : []),
    ...container
      .at('env')
      .items.filter((one) => ['number', 'boolean'].includes(typeof one.at('value').value))
      .slice(0, 1)
      .map((one) => notice('failure', one.place, 'valueNotText', { name: one.at('name').text })),
    ...(/^\d{1,9}m$/.test(memory.text) ? [notice('failure', memory.place, 'milliBytes')] : []),
  ];
}
