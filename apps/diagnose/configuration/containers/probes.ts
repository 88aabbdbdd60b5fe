/** What the probes of a pod wait for, and whether Kubernetes then lets a quorum come about. */
import { containsQuorum } from '../../../../model/configuration/quorum.ts';
import { type Notice, notice } from '../notices.ts';
import { quorumOf } from '../quorums.ts';
import { hostOf, serverOf, type SourcedLine, valueOf } from '../sourced.ts';
import { imageNamed, releaseOfImage } from './images.ts';
import { listedHosts } from './otherKeys.ts';
import type { Field } from './yamlFields.ts';

export interface Probed {
  /** All that were passed. */
  readonly documents: readonly Field[];
  readonly workload: Field;
  readonly container: Field;
  readonly lines: readonly SourcedLine[];
}

/** A pod is ready only when both of these have passed. */
const READINESS_PROBES = ['startupProbe', 'readinessProbe'] as const;

/** Without a quorum, a server answers the four-letter words with one sentence, and `nc` succeeds all the same. */
const ASKS_SERVICE =
  /zkServer\.sh\W+status|zkCli\.sh|zookeeper-shell|cub zk-ready|\b(?:srvr|mntr|stat|isro)\b[^]*(?:\bgrep\b|=~|==?)[^|;&\n]*(?:Mode|leader|follower|zk_|Zxid|Zookeeper version|\brw\b)/;
/** After any other `||`, or a last command that always succeeds, the probe may pass whatever the server says. */
const MAY_FORGIVE = /\|\|(?!\s*(?:exit [1-9]|false))|[;\n]\s*(?:true|exit 0)\s*$/;

/** @returns The command or the path of a probe. A script of a ConfigMap takes the place of its name. */
function commandOf(probe: Field, { documents }: Probed): string {
  const scripts = documents.flatMap((document) => document.at('data').entries);
  const words = [...probe.at('exec', 'command').items, probe.at('httpGet', 'path')].map(({ text }) => text);
  return words
    .join(' ')
    .trim()
    .replaceAll(
      /\/[\w./-]+/g,
      (path) => scripts.find(([name]) => path.endsWith(`/${name}`))?.[1].text ?? path,
    )
    .replaceAll(/^\s*#.*/gm, '');
}

function portOf(probe: Field, { container }: Probed): string {
  const port = probe.at('tcpSocket', 'port').text;
  const named = container.at('ports').items.find((entry) => port !== '' && entry.at('name').text === port);
  return named?.at('containerPort').text ?? port;
}

/** Only a leader listens on the port for followers. */
const asksLeader = (probe: Field, pod: Probed): boolean =>
  pod.lines.some(
    (line) => serverOf(line) !== null && valueOf(line).startsWith(`${hostOf(line)}:${portOf(probe, pod)}:`),
  );

/** Whether a probe passes on each server that serves, and on no other. */
export function asksService(probe: Field, pod: Probed): boolean {
  const command = commandOf(probe, pod);
  const mayServeAlone = /readonlymode\.enabled=true/.test(
    JSON.stringify(pod.documents.map(({ value }) => value)),
  );
  return ASKS_SERVICE.test(command) && !MAY_FORGIVE.test(command) && !(mayServeAlone && isOfSeveral(pod));
}

const isOfSeveral = ({ lines }: Probed): boolean => listedHosts(lines).length > 1;

/** Whether a probe passes on a server that is still without a quorum. */
export function passesAlone(probe: Field, pod: Probed): boolean {
  const settings = pod.lines.map(({ text }) => text).join('\n');
  const port = portOf(probe, pod);
  if (port !== '')
    return [...settings.matchAll(/(?:[cC]lientPort\s*=\s*|;(?:\S*:)?|:\d+:)(\d+)/g)].some(
      ([, listening]) => listening === port,
    );
  const command = commandOf(probe, pod);
  if (ASKS_SERVICE.test(command)) return !isOfSeveral(pod) && asksService(probe, pod);
  return (
    /commands\/ruok|zookeeper-ready|zkOk\.sh|healthcheck\.sh|nc -z/.test(command) ||
    (command.includes('ruok') && !refusesRuok(pod))
  );
}

/** Other images have a whitelist of their own. */
function refusesRuok({ container, lines }: Probed): boolean {
  const image = container.at('image').text;
  const allowed = /4lw.commands.whitelist\s*=(.*)/.exec(lines.map(({ text }) => text).join('\n'))?.[1];
  return (
    imageNamed(image)?.family === 'official' &&
    releaseOfImage(image)?.startsWith('3.4') !== true &&
    !/ruok|\*/.test(allowed ?? '') &&
    !container.at('envFrom').isThere
  );
}

/** @returns A failure for each probe that waits for `imok` from a server that refuses `ruok`. */
export const refusedProbeNotices = (pod: Probed): readonly Notice[] =>
  [...READINESS_PROBES, 'livenessProbe'].flatMap((probe) => {
    const field = pod.container.at(probe);
    const command = commandOf(field, pod);
    const needsAnswer = /(?<!commands\/)\bruok\b[^]*\bimok\b/.test(command) && !MAY_FORGIVE.test(command);
    return needsAnswer && refusesRuok(pod) ? notice('failure', field.place, 'refusedProbe', { probe }) : [];
  });

const isOrdered = (workload: Field): boolean =>
  workload.at('kind').text === 'StatefulSet' &&
  workload.at('spec', 'podManagementPolicy').text !== 'Parallel' &&
  Number(workload.at('spec', 'replicas').text) > 1;

/** @returns For each listed host, the Service that gives it its address, if that is here. */
const servicesOf = ({ documents, lines }: Probed): readonly (Field | undefined)[] =>
  listedHosts(lines)
    .filter((host) => host !== '0.0.0.0')
    .map((host) =>
      documents.find(
        (document) =>
          document.at('kind').text === 'Service' &&
          host.split('.').slice(0, 2).includes(document.at('metadata', 'name').text),
      ),
    );

const publishesUnready = (service: Field | undefined): boolean =>
  service?.at('spec', 'publishNotReadyAddresses').value === true;

/** Whether all pods are created and find each other before any is ready. */
export const startsUnready = (pod: Probed): boolean =>
  !isOrdered(pod.workload) && servicesOf(pod).every(publishesUnready);

/** Whether the first pod has a quorum together with the servers of other workloads. */
function hasQuorumAtFirst({ workload, lines }: Probed, id: number | null): boolean {
  const system = quorumOf(lines);
  const isWhole = Number(workload.at('spec', 'replicas').text) >= listedHosts(lines).length;
  const isOwn = (host: string): boolean =>
    isWhole ||
    host === '0.0.0.0' ||
    host.replace(/-\d+(?:\..*)?$/, '') === workload.at('metadata', 'name').text;
  const others = lines.flatMap((line) => (isOwn(hostOf(line)) ? [] : (serverOf(line) ?? [])));
  return containsQuorum(system, [...new Set([id ?? system.voters[0] ?? 0, ...others])]);
}

/** @param first - The first pod of the workload, and its id if that is known. @returns Why no pod ever becomes ready. */
export function deadlockNotices(pod: Probed, first: { name: string; id: number | null }): readonly Notice[] {
  const { container, workload } = pod;
  const key = READINESS_PROBES.find(
    (name) => asksService(container.at(name), pod) || asksLeader(container.at(name), pod),
  );
  if (key === undefined || !isOfSeveral(pod)) return [];
  const { place } = container.at(key);
  const names = { probe: key, workload: workload.at('metadata', 'name').text, pod: first.name };
  const services = servicesOf(pod);
  const hides = (service: Field | undefined): boolean => service !== undefined && !publishesUnready(service);
  const service = services.every(hides) ? services[0]?.at('metadata', 'name').text : undefined;
  return [
    ...(isOrdered(workload) && !hasQuorumAtFirst(pod, first.id)
      ? [notice('failure', place, 'orderedDeadlock', names)]
      : []),
    ...(service === undefined ? [] : [notice('failure', place, 'unreadyDeadlock', { ...names, service })]),
  ];
}
