/** `srvr`, `stat` and `cons`. Source: `StatCommand`, `ConsCommand`, `ServerStats.toString`, `ServerCnxn.dumpConnectionInfo`. */
import { type ServiceRequest, zxidAsHex, znodesOf } from '../../../model/index.ts';
import type { ServerInfo, OpenConnection } from './serverInfo.ts';
import { versionOf } from './version.ts';
import { minorOf } from './words.ts';

export function srvr(asked: ServerInfo): string {
  return `${header(asked)}${counts(asked)}`;
}

export function stat(asked: ServerInfo): string {
  const clients = asked.port.connections.map((connection) => `${clientText(asked, connection, false)}\n`);
  return `${header(asked)}Clients:\n${clients.join('')}\n${counts(asked)}`;
}

export const cons = (asked: ServerInfo): string =>
  `${asked.port.connections.map((connection) => `${clientText(asked, connection, true)}\n`).join('')}\n`;

const header = ({ state, mode }: ServerInfo): string =>
  `Zookeeper version: ${versionOf(state.release.name)}\n${
    mode === 'read-only' ? 'READ-ONLY mode; serving only read-only clients\n' : ''
  }`;

/** The average is a whole number until 3.5. Nothing takes a millisecond of virtual time. */
export const averageOf = ({ state }: ServerInfo): string => (minorOf(state.release.name) < 6 ? '0' : '0.0');

function counts(asked: ServerInfo): string {
  const { state, mode, traffic, port } = asked;
  const { received, sent } = traffic.total(state.id);
  const hasProposals = mode === 'leader' && minorOf(state.release.name) >= 5;
  return [
    `Latency min/avg/max: 0/${averageOf(asked)}/0`,
    `Received: ${received}`,
    `Sent: ${sent}`,
    `Connections: ${port.connections.length}`,
    `Outstanding: ${state.pipeline.waiting.length}`,
    `Zxid: ${zxidAsHex(state.database.lastProcessedZxid)}`,
    `Mode: ${mode}`,
    `Node count: ${nodeCountOf(asked)}`,
    ...(hasProposals ? ['Proposal sizes last/min/max: -1/-1/-1'] : []),
    '',
  ].join('\n');
}

/** The root counts twice, as in ZooKeeper. */
export const nodeCountOf = ({ state }: ServerInfo): number => znodesOf(state.database.tree).nodes.size + 1;

function clientText(
  { traffic }: ServerInfo,
  { id, address, sinceMs }: OpenConnection,
  full: boolean,
): string {
  const known = traffic.of(id);
  // A connection that asks for a word has sent one packet.
  if (known === undefined) return ` ${address}[0](queued=0,recved=1,sent=0)`;
  const { session, timeoutMs, received, sent, operation, xid, zxid } = known;
  const details =
    full && session !== '0x0'
      ? [
          `sid=${session}`,
          `lop=${operationCodes[operation] ?? 'NA'}`,
          `est=${sinceMs}`,
          `to=${timeoutMs}`,
          ...(xid >= 0 ? [`lcxid=0x${xid.toString(16)}`] : []),
          `lzxid=0x${zxid.toString(16)}`,
          'lresp=0,llat=0,minlat=0,avglat=0,maxlat=0',
        ]
      : [];
  return ` ${address}[1](${[`queued=0,recved=${received},sent=${sent}`, ...details].join(',')})`;
}

/** Source: `FinalRequestProcessor.processRequest`. */
const operationCodes: Partial<Readonly<Record<ServiceRequest['type'], string>>> = {
  ping: 'PING',
  createSession: 'SESS',
  multi: 'MULT',
  multiRead: 'MLTR',
  create: 'CREA',
  create2: 'CREA',
  createTTL: 'CREA',
  createContainer: 'CREA',
  delete: 'DELE',
  deleteContainer: 'DELE',
  setData: 'SETD',
  setACL: 'SETA',
  closeSession: 'CLOS',
  sync: 'SYNC',
  check: 'CHEC',
  exists: 'EXIS',
  getData: 'GETD',
  setWatches: 'SETW',
  setWatches2: 'STW2',
  addWatch: 'ADDW',
  getACL: 'GETA',
  getChildren: 'GETC',
  getChildren2: 'GETC',
  getAllChildrenNumber: 'GETACN',
  checkWatches: 'CHKW',
  removeWatches: 'REMW',
  whoAmI: 'HOMI',
  getEphemerals: 'GETE',
};
