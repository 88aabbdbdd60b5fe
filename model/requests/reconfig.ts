/**
 * The leader's checks of a `reconfig`. Observers join and leave, and addresses change; the simulated ensemble keeps its voters, so a change of
 * those is refused with UNIMPLEMENTED.
 *
 * Source: `PrepRequestProcessor.pRequest2Txn`, `QuorumPeer.QuorumServer`, `QuorumPeerConfig.parseDynamicConfig`.
 */
import type { Zxid } from '../zxid.ts';
import { isAllowed, permissions } from './accessControl.ts';
import { type Check, noting, type Outcome } from './check.ts';
import type { ErrorCode } from './errorCode.ts';
import { CONFIG_PATH, withMembership } from './membership.ts';
import { pendingWith, pendingZnode } from './outstanding.ts';
import type { ReconfigRequest } from './request.ts';

interface Member {
  readonly id: number;
  /** `localhost:2888:3888:participant;0.0.0.0:2181`; without what follows the semicolon where `zoo.cfg` names the port of clients. */
  readonly text: string;
  readonly isVoter: boolean;
  readonly hasClientPort: boolean;
  readonly addresses: readonly string[];
}

export function checkReconfig(check: Check, request: ReconfigRequest): Outcome {
  const { settings, refused, outstanding, ids, zxid } = check;
  const { membership, reconfigEnabled } = settings;
  if (!reconfigEnabled) return 'RECONFIGDISABLED';
  if (refused !== null) return refused;
  if (membership === null) return 'UNIMPLEMENTED';
  if (outstanding.byPath.get(CONFIG_PATH) !== undefined) return 'RECONFIGINPROGRESS';
  const tree = withMembership(check.tree, membership);
  const node = tree.nodes.get(CONFIG_PATH);
  const znode = pendingZnode(tree, outstanding, CONFIG_PATH);
  if (node === undefined || znode === null) return 'NONODE';
  if (request.from !== -1 && request.from !== node.mzxid) return 'BADVERSION';
  const members = membersAfter(request, membersOf(node.data ?? ''));
  if (typeof members === 'string') return members;
  const voters = members.filter(({ isVoter }) => isVoter).map(({ id }) => id);
  if (voters.length < 2) return 'BADARGUMENTS';
  if (!isSameSet(voters, membership.quorum.voters)) return 'UNIMPLEMENTED';
  if (!isAllowed(znode.acl, permissions.write, ids, settings)) return 'NOAUTH';
  const data = textOf(members, zxid);
  return {
    body: { type: 'reconfig', path: CONFIG_PATH, data, version: -1 },
    outstanding: noting(check, [[CONFIG_PATH, pendingWith(znode, { version: -1, dataLength: data.length })]]),
  };
}

const textOf = (members: readonly Member[], version: Zxid): string =>
  [
    ...members.toSorted((a, b) => a.id - b.id).map(({ id, text }) => `server.${id}=${text}`),
    `version=${version.toString(16)}`,
  ].join('\n');

const isSameSet = (some: readonly number[], others: readonly number[]): boolean =>
  some.length === others.length && some.every((one) => others.includes(one));

function membersAfter(
  { joining, leaving, members }: ReconfigRequest,
  current: readonly Member[],
): readonly Member[] | ErrorCode {
  if (members !== null)
    return joined(
      [],
      members.split(/[,\n]/).filter((line) => !line.startsWith('version=')),
    );
  const leavers = wordsOf(leaving).map(Number);
  // The real server fails at a number that it cannot read, as it does at bytes.
  if (!leavers.every(Number.isInteger)) return 'MARSHALLINGERROR';
  return joined(
    current.filter(({ id }) => !leavers.includes(id)),
    wordsOf(joining),
  );
}

const wordsOf = (text: string | null): readonly string[] =>
  (text ?? '')
    .split(',')
    .map((word) => word.trim())
    .filter((word) => word !== '');

/** A member that joins again replaces what the configuration said of it. */
function joined(members: readonly Member[], joiners: readonly string[]): readonly Member[] | ErrorCode {
  let after = members;
  for (const joiner of joiners) {
    const member = memberOf(joiner);
    if (member === null || !member.hasClientPort) return 'BADARGUMENTS';
    after = after.filter(({ id }) => id !== member.id);
    if (after.some(({ addresses }) => addresses.some((one) => member.addresses.includes(one))))
      return 'BADARGUMENTS';
    after = [...after, member];
  }
  return after;
}

const membersOf = (text: string): readonly Member[] =>
  text.split('\n').flatMap((line) => {
    const member = memberOf(line);
    return member === null ? [] : [member];
  });

const MEMBER = /^(?:.*\.)?(\d+)=([^;=]+):(\d+):(\d+)(?::(participant|observer))?(?:;(?:([^;=]+):)?(\d+))?$/;

/** @param line - `server.4=localhost:2891:3891:observer;2184`. */
function memberOf(line: string): Member | null {
  const [, id, host, quorumPort, electionPort, type = 'participant', clientHost = '0.0.0.0', clientPort] =
    MEMBER.exec(line) ?? [];
  if (id === undefined) return null;
  const client = clientPort === undefined ? null : `${clientHost}:${clientPort}`;
  return {
    id: Number(id),
    text: `${host}:${quorumPort}:${electionPort}:${type}${client === null ? '' : `;${client}`}`,
    isVoter: type === 'participant',
    hasClientPort: client !== null,
    addresses: [`${host}:${quorumPort}`, `${host}:${electionPort}`, ...(client === null ? [] : [client])],
  };
}
