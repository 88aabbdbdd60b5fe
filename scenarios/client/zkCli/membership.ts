/** Commands about the members of the ensemble. Source: `GetConfigCommand`, `ReconfigCommand`, `ConfigUtils.getClientConfigStr`. */
import type { Commands } from './command.ts';
import { CommandError } from '../../story/intervention/zkCli/parse.ts';
import { statLines, textOf } from './format.ts';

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
