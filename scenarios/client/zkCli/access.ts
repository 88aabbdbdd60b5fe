/** Commands about access lists, identities and members. Source: `GetAclCommand`, `SetAclCommand`, `GetConfigCommand`, `ReconfigCommand`. */
import { bytesOf } from '../../../model/wire/utf8.ts';
import { aclLines, readAcl } from '../../story/syntax/aclText.ts';
import { numberOf } from '../../story/intervention/zkCli/arguments.ts';
import type { Commands } from './command.ts';
import { statLines, textOf } from './format.ts';
import { visit } from './znodes.ts';
import { CommandError } from '../../story/intervention/zkCli/parse.ts';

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
  reconfig: async (typed, { zooKeeper, print }) => {
    const [members = null, joining = null, leaving = null] = ['members', 'add', 'remove'].map(
      (option) => typed.valueOf(option)?.toLowerCase() ?? null,
    );
    if (members === null && joining === null && leaving === null) throw new CommandError(typed.usage);
    if (members !== null && (joining ?? leaving) !== null)
      throw new CommandError(
        "Can't use -members together with -add or -remove (mixing incremental and non-incremental modes is not allowed)",
      );
    const version = typed.valueOf('v') ?? '-1';
    if (!/^(?:-1|[0-9a-f]{1,13})$/i.test(version))
      throw new CommandError('-v must be followed by a long (configuration version)');
    const from = Number.parseInt(version, 16);
    const { data, stat } = await zooKeeper.reconfigure({ joining, leaving, members, from });
    print(`Committed new configuration:\n${textOf(data)}`);
    for (const line of typed.has('s') ? statLines(stat) : []) print(line);
  },
} satisfies Partial<Commands>;

/** @returns `100000000 zk1:2181,zk2:2181`: the version, and where clients connect. */
function connectStringOf(config: string): string {
  const version = /^version=(.*)$/m.exec(config)?.[1] ?? '';
  const addresses = [...config.matchAll(/^server\.\d+=[^;\n]*;(\S+)$/gm)].map(([, address = '']) => address);
  return `${version} ${addresses.join(',')}`;
}
