/** Ports that one server opens twice. Those of two servers are found by the runs. */
import { isSameHost, isWildcard } from '../../../model/configuration/zooCfg/address.ts';
import { type Notice, notice } from './notices.ts';
import {
  clientPartsOf,
  hostOf,
  idsIn,
  lineWith,
  serverOf,
  type Settings,
  type SourcedLine,
  valueOf,
} from './sourced.ts';

interface Listener {
  readonly key: string;
  /** Empty: all addresses. */
  readonly host: string;
  readonly port: number;
  readonly line: SourcedLine;
  readonly purpose: 'clients' | 'servers' | 'admin' | 'metrics';
}

function listenersOf({ lines, id }: Settings): readonly Listener[] {
  const valueAt = (key: string): string => valueOf(lineWith(lines, key) ?? { text: '' });
  const keyed = (purpose: Listener['purpose'], key: string, address: string): readonly Listener[] => {
    const line = lineWith(lines, key);
    return line === undefined
      ? []
      : [{ key, host: valueAt(address), port: Number(valueOf(line)), line, purpose }];
  };
  const listed = (line: SourcedLine): readonly Listener[] => {
    const [, quorum, election] = /^:(\d+):(\d+)/.exec(valueOf(line).slice(hostOf(line).length)) ?? [];
    const host = /^true$/i.test(valueAt('quorumListenOnAllIPs')) ? '' : hostOf(line);
    const key = `server.${id}`;
    return [
      ...clientPartsOf(line).map((part): Listener => {
        const [, address = '', port] = /^(?:(.*):)?(\d+)$/.exec(part) ?? [];
        return { key, line, host: address, port: Number(port), purpose: 'clients' };
      }),
      ...(idsIn(lines).length > 1 ? [quorum, election] : []).map(
        (port): Listener => ({ key, line, host, port: Number(port), purpose: 'servers' }),
      ),
    ];
  };
  const own = lines.findLast((line) => id !== null && serverOf(line) === id);
  return [
    ...(/^false$/i.test(valueAt('admin.enableServer'))
      ? []
      : keyed('admin', 'admin.serverPort', 'admin.serverAddress')),
    ...(valueAt('metricsProvider.className').includes('Prometheus')
      ? keyed('metrics', 'metricsProvider.httpPort', 'metricsProvider.httpHost')
      : []),
    ...keyed('clients', 'clientPort', 'clientPortAddress'),
    ...keyed('clients', 'secureClientPort', 'secureClientPortAddress'),
    ...(own === undefined ? [] : listed(own)),
  ].filter(({ port }) => port > 0);
}

const isEverywhere = (host: string): boolean => host === '' || isWildcard(host.replaceAll(/[[\]]/g, ''));

/** @returns Whether two programs cannot listen on the same port of these addresses. */
export const overlap = (one: string, other: string): boolean =>
  isEverywhere(one) || isEverywhere(other) || isSameHost(one, other);

/** @param isOfImage - The scripts of an image may turn the AdminServer on, which is off by default from 3.10.0 on (ZOOKEEPER-5050). */
export function portNotices(settings: Settings, isOfImage: boolean): readonly Notice[] {
  const isAdminOn =
    isOfImage || /^true$/i.test(valueOf(lineWith(settings.lines, 'admin.enableServer') ?? { text: '' }));
  const all = listenersOf(settings);
  return all.flatMap((one, index) =>
    all.slice(index + 1).flatMap((other) => {
      // The list may repeat the client port, and the parser refuses one port for followers and elections.
      if (one.port !== other.port || one.purpose === other.purpose || !overlap(one.host, other.host))
        return [];
      const span = one.purpose === 'admin' && !isAdminOn ? { until: '3.10.0' } : {};
      // `QuorumPeer.start` only warns if the AdminServer finds its port taken; a standalone server exits.
      if (one.purpose === 'admin' && other.purpose !== 'servers' && idsIn(settings.lines).length > 1)
        return { ...notice('risk', one.line, 'adminPort', { port: one.port }), ...span };
      const names = [...new Set([one.key, other.key])];
      return { ...notice('failure', one.line, 'portTwice', { port: one.port, names }), ...span };
    }),
  );
}
