/** Errors as zkCli words them. Source: `CliWrapperException`, `KeeperException.getCodeMessage`. */
import { CommandError } from '../../../scenarios/story/intervention/zkCli/parse.ts';
import type { ClientError } from '../../../clients/session/session.ts';
import { KeeperError, PathError } from '../../../clients/session/zooKeeper.ts';

/** Before the path. */
const phrases: Readonly<Partial<Record<ClientError, string>>> = {
  NONODE: 'Node does not exist:',
  NODEEXISTS: 'Node already exists:',
  NOTEMPTY: 'Node not empty:',
  NOCHILDRENFOREPHEMERALS: 'Ephemerals cannot have children:',
  INVALIDACL: 'Acl is not valid :',
  NOAUTH: 'Insufficient permission :',
  BADARGUMENTS: 'Arguments are not valid :',
  BADVERSION: 'version No is not valid :',
  QUOTAEXCEEDED: 'Quota has exceeded :',
  NOTREADONLY: 'Not a read-only call:',
};

/** Errors that are about no path. */
const sentences: Readonly<Partial<Record<ClientError, string>>> = {
  INTERRUPTED: 'Interrupted',
  RECONFIGINPROGRESS: 'Another reconfiguration is in progress -- concurrent reconfigs not supported (yet)',
  NEWCONFIGNOQUORUM:
    'No quorum of new config is connected and up-to-date with the leader of last committed config - try invoking ' +
    'reconfiguration after new servers are connected and synced',
};

const names: Readonly<Partial<Record<ClientError, string>>> = {
  CONNECTIONLOSS: 'ConnectionLoss',
  SYSTEMERROR: 'SystemError',
  RUNTIMEINCONSISTENCY: 'RuntimeInconsistency',
  MARSHALLINGERROR: 'MarshallingError',
  UNIMPLEMENTED: 'Unimplemented',
  SESSIONEXPIRED: 'Session expired',
  AUTHFAILED: 'AuthFailed',
  SESSIONMOVED: 'Session moved',
  EPHEMERALONLOCALSESSION: 'Ephemeral node on local session',
  NOWATCHER: 'No such watcher',
  RECONFIGDISABLED: 'Reconfig is disabled',
  SESSIONCLOSEDREQUIRESASLAUTH: 'Session closed because client failed to authenticate',
  THROTTLEDOP: 'Op throttled due to high load',
};

/** @returns Null for an error that no user has made. */
export function errorLine(error: unknown): string | null {
  if (error instanceof CommandError || error instanceof PathError) return error.message;
  if (!(error instanceof KeeperError)) return null;
  const { code, path } = error;
  const sentence = sentences[code];
  if (sentence !== undefined) return sentence;
  const phrase = phrases[code];
  if (phrase !== undefined) return `${phrase} ${path ?? ''}`.trimEnd();
  return `KeeperErrorCode = ${names[code] ?? code}${path === null ? '' : ` for ${path}`}`;
}
