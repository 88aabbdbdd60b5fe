/** Commands about access lists, identities and members. Source: `GetAclCommand`, `SetAclCommand`, `GetConfigCommand`, `ReconfigCommand`. */
import { asRead, membershipText } from '../../../model/configuration/membership.ts';
import { readMembership } from '../../../model/znodes/requests/readMembership.ts';
import { bytesOf } from '../../../model/znodes/wire/utf8.ts';
import { aclLines, readAcl } from '../../../scenarios/story/syntax/aclText.ts';
import { numberOf } from '../../../scenarios/story/intervention/zkCli/arguments.ts';
import type { Commands } from './command.ts';
import { statLines, textOf } from './format.ts';
import { visit } from './znodes.ts';
import { CommandError } from '../../../scenarios/story/intervention/zkCli/parse.ts';

export const accessCommands = {
  getAcl: async (typed, { zooKeeper, print }) => {
    const [path = ''] = typed.arguments;
    const { acl, stat } = await zooKeeper.getAcl(path);
    for (const line of [...aclLines(acl), ...(typed.has('s') ? statLines(stat) : [])]) print(line);
  },
  setAcl: async (typed, { zooKeeper, print, complain }) => {
    const [path = '', text = ''] = typed.arguments;
    const acl = readAcl(text, complain);
    const version = numberOf(typed, 'v', -1);
    if (typed.has('R'))
      return await visit(zooKeeper, path, false, async (below) => {
        await zooKeeper.setAcl(below, acl, version);
      });
    const stat = await zooKeeper.setAcl(path, acl, version);
    for (const line of typed.has('s') ? statLines(stat) : []) print(line);
  },
  addauth: async ({ arguments: [scheme = '', auth] }, { zooKeeper }) =>
    await zooKeeper.addAuth(scheme, auth === undefined ? null : bytesOf(auth)),
  whoami: async (_typed, { zooKeeper, print }) => {
    const users = await zooKeeper.whoAmI();
    print('Auth scheme: User');
    for (const { scheme, user } of users) print(`${scheme}: ${user}`);
  },
} satisfies Partial<Commands>;

export const membershipCommands = {
  config: async (typed, { zooKeeper, print }) => {
    const { data, stat } = await zooKeeper.getConfig(typed.has('w'));
    print(typed.has('c') ? connectStringOf(textOf(data)) : textOf(data));
    for (const line of typed.has('s') ? statLines(stat) : []) print(line);
  },
  reconfig: async (typed, { zooKeeper, print, readText }) => {
    const [listed = null, joining = null, leaving = null] = ['members', 'add', 'remove'].map(
      (option) => typed.valueOf(option)?.toLowerCase() ?? null,
    );
    const file = typed.valueOf('file');
    if ((file ?? listed ?? joining ?? leaving) === null) throw new CommandError(typed.usage);
    if ((file ?? listed) !== null && (joining ?? leaving) !== null)
      throw new CommandError(
        "Can't use -file or -members together with -add or -remove (mixing incremental and non-incremental modes is not allowed)",
      );
    if (file !== null && listed !== null)
      throw new CommandError("Can't use -file and -members together (conflicting non-incremental modes)");
    const members = file === null ? listed : membersIn(readText(file), file);
    const version = typed.valueOf('v') ?? '-1';
    if (!/^(?:-1|[0-9a-f]{1,13})$/i.test(version))
      throw new CommandError('-v must be followed by a long (configuration version)');
    const from = Number.parseInt(version, 16);
    const { data, stat } = await zooKeeper.reconfigure({ joining, leaving, members, from });
    print(`Committed new configuration:\n${textOf(data)}`);
    for (const line of typed.has('s') ? statLines(stat) : []) print(line);
  },
} satisfies Partial<Commands>;

/** zkCli reads a dynamic configuration file itself, and sends what it has read. */
function membersIn(text: string, file: string): string {
  const membership = readMembership(text, 0);
  if (typeof membership === 'string' || membership.servers.length === 0)
    throw new CommandError(`Error processing ${file}: expected only valid server, group and weight lines`);
  return membershipText(asRead(membership));
}

/** @returns `100000000 zk1:2181,zk2:2181`: the version, and where clients connect. */
function connectStringOf(config: string): string {
  const version = /^version=(.*)$/m.exec(config)?.[1] ?? '';
  const addresses = [...config.matchAll(/^server\.\d+=[^;\n]*;(\S+)$/gm)].map(([, address = '']) => address);
  return `${version} ${addresses.join(',')}`;
}
