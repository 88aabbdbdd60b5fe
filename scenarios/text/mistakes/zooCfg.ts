/** Errors and warnings about the files of a server: English. Each says what was found and what ZooKeeper does with it. */
import type { ErrorParams, WarningParams } from '../../../model/configuration/zooCfg/index.ts';
import { count, grouped, list } from '../format.ts';
import { hasComment, nearestKey, shown } from './zooCfgWords.ts';

type Params = ErrorParams & WarningParams;
type Catalogue = { readonly [Id in keyof Params]: (params: Params[Id]) => string };

const exceptions: Readonly<Record<Params['zooCfg.javaException']['exception'], string>> = {
  ArrayIndexOutOfBoundsException: 'a required part is empty',
  StringIndexOutOfBoundsException: 'a relative path needs at least two characters: write "./"',
};

const COMMENT = 'zoo.cfg has no comments at the end of a line: give the comment a line of its own';
const unlessComment = (value: string, text: string): string => (hasComment(value) ? COMMENT : text);

function notANumber(key: string, value: string): string {
  if (hasComment(value)) return COMMENT;
  const needs = `"${shown(key)}" needs ${key === 'version' ? 'a hexadecimal integer' : 'an integer'}`;
  if (value === '') return `${needs}, but is empty`;
  if (/^[+-]?\d+$/.test(value)) return `${needs}, but ${shown(value)} is too large for Java`;
  return `${needs}, found "${shown(value)}"${/\s$/.test(value) ? ' (remove the space at the end)' : ''}`;
}

export const zooCfgInEnglish = {
  'zooCfg.fileMissing': (p) => `no such file: "${shown(p.path)}"`,
  'zooCfg.malformedEscape': () =>
    'expected four hexadecimal digits after \\u (write two backslashes for one): ZooKeeper rejects the whole file',

  // One value
  'zooCfg.notANumber': (p) => notANumber(p.key, p.value),
  'zooCfg.notANumberInKey': (p) => `the number is missing in "${shown(p.key)}": write it after the dot`,
  'zooCfg.cnxTimeoutNotANumber': (p) => notANumber('cnxTimeout', p.value),
  'zooCfg.notABoolean': (p) =>
    unlessComment(p.value, `"${shown(p.key)}" needs true or false, found "${shown(p.value)}"`),
  'zooCfg.notAnInterval': (p) =>
    unlessComment(
      p.value,
      `"${p.key}" needs an integer, of hours or followed by ms, s, m, h or d, found "${shown(p.value)}"`,
    ),
  'zooCfg.portOutOfRange': (p) => `${p.port} is not a port: expected 0 to 65535`,
  'zooCfg.electionAlg': (p) => `election algorithm ${p.value} no longer exists: use 3`,
  'zooCfg.unknownPeerType': (p) =>
    unlessComment(p.value, `"${shown(p.value)}" is not a role: write participant or observer`),
  'zooCfg.javaException': (p) =>
    `ZooKeeper fails at "${shown(p.value)}" with ${p.exception}: ${exceptions[p.exception]}`,

  // Keys that need each other
  'zooCfg.dataDirNotSet': () => '"dataDir" is missing',
  'zooCfg.addressWithoutPort': (p) => `"${p.key}" needs "${p.needs}", which is missing`,
  'zooCfg.tickTimeNotSet': () => '"tickTime" is 0, which ZooKeeper treats as missing',
  'zooCfg.sessionTimeoutsCross': (p) =>
    `the minimum session timeout (${p.minMs} ms) is longer than the maximum (${p.maxMs} ms)`,
  'zooCfg.saslNeeds': (p) => `"${p.key}" needs "${p.needs}"`,
  'zooCfg.noAuthProvider': (p) =>
    `TLS clients authenticate with "${shown(p.scheme)}", but "authProvider.${shown(p.scheme)}" is missing`,
  'zooCfg.belongsInDynamicFile': (p) =>
    `"${shown(p.key)}" must be in the dynamic file that "dynamicConfigFile" names`,
  'zooCfg.notForDynamicFile': (p) =>
    `"${shown(p.key)}" is not allowed in a dynamic file: it contains only servers, groups and weights`,
  'zooCfg.versionInDynamicFile': () =>
    '"version" is not allowed here: the version of a dynamic file is in its name',

  // server.N
  'zooCfg.serverForm': (p) =>
    unlessComment(
      p.value,
      `"${shown(p.value)}" is not a server: write host:port:port or host:port:port:role, optionally followed by ;port or ;host:port`,
    ),
  'zooCfg.addressUnresolved': (p) =>
    unlessComment(
      p.port,
      /\s/.test(p.port)
        ? `"${shown(p.port)}" is not a port: remove the space`
        : `"${shown(p.port)}" is not a port`,
    ),
  'zooCfg.bracketNotClosed': (p) => `the bracket before "${shown(p.text.slice(1))}" is not closed`,
  'zooCfg.bracketWithoutPort': (p) => `no port follows "${shown(p.text)}"`,
  'zooCfg.samePort': (p) =>
    `server ${p.server} cannot use port ${p.port} both for the quorum and for elections`,
  'zooCfg.multipleAddressesDisabled': (p) =>
    `server ${p.server} has several addresses: start Java with -Dzookeeper.multiAddress.enabled=true (the key "multiAddress.enabled" in this file is read too late)`,
  'zooCfg.rolesDiffer': (p) =>
    `the addresses of server ${p.server} have different roles: this one says ${p.role}`,

  // The servers together
  'zooCfg.noVoters': () => 'no server can vote, and standalone mode is off ("standaloneEnabled=false")',
  'zooCfg.observersWithoutVoters': (p) => `no server can vote: found only ${count(p.observers, 'observer')}`,
  'zooCfg.observersWithoutQuorum': (p) =>
    `with only one participant the server runs in standalone mode, which cannot have observers; found ${p.observers}`,
  'zooCfg.serverInTwoGroups': (p) => `server ${p.server} is in two groups: groups may not overlap`,
  'zooCfg.serverInNoGroup': (p) =>
    `server ${p.server} is in no group: if there are groups or weights, every participant must be in a group`,
  'zooCfg.groupMemberWithoutWeight': (p) =>
    `group ${p.group} contains server ${p.server}, which is not a participant and has no weight: ZooKeeper fails with a NullPointerException`,

  // This server
  'zooCfg.myidNotANumber': (p) =>
    `the first line of myid must be an integer without spaces, ${p.text === '' ? 'found an empty line' : `found "${shown(p.text)}"`}`,
  'zooCfg.myidMissing': () => 'myid is missing: each server of an ensemble needs one',
  'zooCfg.initLimitNotSet': () => '"initLimit" is missing: an ensemble needs it',
  'zooCfg.syncLimitNotSet': () => '"syncLimit" is missing: an ensemble needs it',
  'zooCfg.clientAddressDiffers': (p) =>
    `the client address of server ${p.server} is ${shown(p.own)} here, but ${shown(p.listed)} in its server line`,
  'zooCfg.notInServerList': (p) =>
    `myid is ${p.server}, but there is no server ${p.server} (servers are ${list(p.servers, 'en')})`,
  'zooCfg.idTooLargeForTtl': (p) =>
    `with "extendedTypesEnabled" ids must not exceed ${p.max}, but this server is ${p.server}: it fails when it becomes leader`,

  // Accepted by ZooKeeper, but not by this model
  'zooCfg.outsideModel': (p) =>
    `"${shown(p.key)}" is ${p.value}, but zablab supports only ${grouped(p.min)}${p.min === p.max ? '' : ` to ${grouped(p.max)}`}`,
  'zooCfg.serverTwice': (p) =>
    `server ${p.server} has two lines: ZooKeeper uses either of them at random, so keep one`,
  'zooCfg.groupMemberNotVoter': (p) =>
    `group ${p.group} contains server ${p.server}, which cannot vote: zablab does not support that`,
  'zooCfg.groupTwice': (p) =>
    `group ${p.group} has two lines: ZooKeeper counts two groups but fills only one; zablab does not support that`,
  'zooCfg.groupWithoutMembers': (p) =>
    `group ${p.group} is empty, but ZooKeeper counts it: zablab does not support that`,
  'zooCfg.sameMyid': (p) => `two servers have the myid ${p.server}`,

  // Warnings of ZooKeeper
  'zooCfg.relativePath': (p) =>
    `"${shown(p.path)}" is a relative path: if this is intended, write "./${shown(p.path)}"`,
  'zooCfg.backslashDropped': (p) =>
    `Java drops single backslashes and reads this path as "${shown(p.path)}": write "/" or "\\\\"`,
  'zooCfg.snapRetainCount': (p) =>
    `ZooKeeper keeps at least ${p.used} snapshots, so ${p.value} means ${p.used}`,
  'zooCfg.onlyOneServer': (p) =>
    `server ${p.server} is the only participant: it runs in standalone mode and ignores the list of servers`,
  'zooCfg.runsStandalone': () => 'no other server is listed: this server runs in standalone mode',
  'zooCfg.toleratesNoFailure': (p) =>
    `${count(p.voters, 'participant')}: this ensemble tolerates no failure; use at least 3`,
  'zooCfg.evenVoters': (p) =>
    `${p.voters} participants tolerate no more failures than ${p.voters - 1}: use an odd number`,
  'zooCfg.evenGroups': (p) =>
    p.groups === 2
      ? 'with 2 groups, a quorum needs both: if one group fails, the other cannot continue; add a third group'
      : `${p.groups} groups tolerate the loss of no more groups than ${p.groups - 1}: use an odd number`,
  'zooCfg.neededServers': (p) =>
    `with these groups and weights, the loss of one server can stop all writes: each quorum needs ${p.servers.join(', ')}`,
  'zooCfg.peerTypeDiffers': (p) =>
    `"peerType" is ${p.written}, but the list of servers says ${p.listed}: ZooKeeper uses the list`,
  'zooCfg.noClientPort': () => 'there is no client port: clients cannot connect to this server',
  'zooCfg.valueReplaced': (p) => `"${p.key}" cannot be "${shown(p.value)}": ZooKeeper uses ${p.used}`,

  // Handled silently by ZooKeeper
  'zooCfg.keyOverridden': (p) =>
    `"${shown(p.key)}" is repeated further down: ZooKeeper uses the last one${p.key.startsWith('server.') ? '. Give each server its own id' : ''}`,
  'zooCfg.keyUnknown': (p) => {
    const nearest = nearestKey(p.key);
    return nearest === null
      ? `unknown key "${shown(p.key)}": ZooKeeper ignores it`
      : `unknown key "${shown(p.key)}": did you mean "${nearest}"?`;
  },
  'zooCfg.keyOfLaterRelease': (p) => `"${p.key}" has no effect before ZooKeeper ${p.since}`,
  'zooCfg.keyNamedOtherwise': (p) =>
    `"${shown(p.key)}" has no effect in this file: ZooKeeper reads "${p.name}"`,
  'zooCfg.keyNeedsJvm': (p) => `"${p.key}" has no effect in this file: pass it to Java as -D${p.key}=…`,
  'zooCfg.addressOfReader': (p) =>
    `the other servers cannot connect to server ${p.server}: this address is the local machine of each server that reads it; use its host name`,
  'zooCfg.otherPort': (p) =>
    `server ${p.server} is not at port ${p.listed}: by its own file it listens at ${p.own}`,
  'zooCfg.addressTwice': (p) => `servers ${p.other} and ${p.server} both use ${shown(p.address)}`,

  // Not supported by this model
  'zooCfg.keyIgnored': (p) => `"${shown(p.key)}" has no effect here: zablab does not simulate it`,
  'zooCfg.serverWithoutFiles': (p) =>
    `server ${p.server} is in the list of servers, but its own files are missing`,
} satisfies Catalogue;
