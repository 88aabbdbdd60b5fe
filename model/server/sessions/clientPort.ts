/**
 * A server's clients: each has a connection, and a session that is opened and closed by transactions.
 *
 * Sessions cost their zxids here, and no more: they do not expire, and are not moved.
 *
 * Source: `NIOServerCnxn`, `ZooKeeperServer.processConnectRequest`, `processPacket`; `FollowerRequestProcessor`, `ObserverRequestProcessor`.
 */
import { assertNever } from '../../../sim/index.ts';
import type { ClientMessage, Operation, Request } from '../message.ts';
import { isInError, servesClients } from '../serving.ts';
import type { ClientConnection, Server } from '../server.ts';
import { onAskReadOnly, onOpenReadOnly } from './readOnlySessions.ts';
import { onAsk, onOpenSession } from './port.ts';
import type { ZabOutbox } from '../vocabulary.ts';
import { clientsOf } from './clientList.ts';
import { changeClient, dropClient, submit, takeSessionId, turnAway } from './connection.ts';
import { dataAt } from '../configZnode.ts';
import { znodesOf } from '../database/tree.ts';
import { isAllowed, permissions } from '../../znodes/requests/accessControl.ts';
import type { ErrorCode } from '../../znodes/requests/errorCode.ts';
import { bytesOf } from '../../znodes/wire/utf8.ts';
import { refusesRequest } from './limits.ts';
import { settingsOf } from './serviceState.ts';

export function onClientMessage(
  self: Server,
  client: ClientConnection,
  message: ClientMessage,
  out: ZabOutbox,
): void {
  // It still answers what it has taken before. Source: `NIOServerCnxn.readLength`.
  if (isInError(self)) return turnAway(self, client, out);
  switch (message.type) {
    case 'connectRequest':
      return onConnectRequest(self, client, message.lastZxidSeen, out);
    case 'clientRequest': {
      const { session } = client;
      const { cxid, operation } = message;
      if (session === null || isWriteTooLarge(self, client, operation, out))
        return dropClient(self, client, out);
      return submit(self, { session, cxid, operation }, out);
    }
    case 'openSession':
      return self.service.isReadOnly
        ? onOpenReadOnly(self, client, message, out)
        : onOpenSession(self, client, message, out);
    case 'ask':
      return self.service.isReadOnly
        ? onAskReadOnly(self, client, message, out)
        : onAsk(self, client, message, out);
    case 'sessionOpened':
    case 'answer':
    case 'watchEvent':
    case 'connectResponse':
    case 'clientReply':
      return dropClient(self, client, out);
    default:
      return assertNever(message);
  }
}

function isWriteTooLarge(
  self: Server,
  { client }: ClientConnection,
  operation: Operation,
  out: ZabOutbox,
): boolean {
  if (operation.type !== 'set') return false;
  const { path, value } = operation;
  // No character takes more than three bytes, so most writes need no encoding.
  if (3 * (path.length + value.length) + SET_BYTES <= self.config.process.frameBytesMax) return false;
  return refusesRequest(self, client, { type: 'setData', path, data: bytesOf(value), version: -1 }, out);
}

/** Of a request to set data, without its path and data. */
const SET_BYTES = 20;

/** Who does not serve, or is behind what the client has seen, closes the connection: the client must try another server. */
function onConnectRequest(
  self: Server,
  client: ClientConnection,
  lastZxidSeen: number,
  out: ZabOutbox,
): void {
  if (!servesClients(self)) return turnAway(self, client, out);
  const zxid = self.database.lastProcessedZxid;
  if (lastZxidSeen > zxid) {
    out.observe({ kind: 'clientAhead', client: client.client, lastZxidSeen, zxid });
    return dropClient(self, client, out);
  }
  const session = takeSessionId(self);
  changeClient(self, client, { session });
  submit(self, { session, cxid: 0, operation: { type: 'createSession' } }, out);
}

/** Answers a client, if it is still connected. */
export function reply(self: Server, { session, cxid, operation }: Request, out: ZabOutbox): void {
  const [client] = clientsOf(self, session);
  if (client === undefined) return;
  const { connection } = client;
  if (operation.type === 'createSession') return out.send(connection, { type: 'connectResponse', session });
  const { lastProcessedZxid: zxid } = self.database;
  const error = errorOf(self, operation);
  if (error !== 'OK') return out.send(connection, { type: 'clientReply', cxid, zxid, value: null, error });
  const value = operation.type === 'get' ? dataAt(self, operation.path) : null;
  out.send(connection, { type: 'clientReply', cxid, zxid, value });
  if (operation.type === 'closeSession') dropClient(self, client, out);
}

/** A write is answered right after it is applied. Reading a missing znode is not an error. */
function errorOf(self: Server, operation: Operation): ErrorCode {
  const { tree } = self.database;
  if (operation.type === 'set') return tree.service?.result.error ?? 'OK';
  const znode = operation.type === 'get' ? znodesOf(tree).nodes.get(operation.path) : undefined;
  return znode === undefined || isAllowed(znode.acl, permissions.read, [], settingsOf(self))
    ? 'OK'
    : 'NOAUTH';
}
