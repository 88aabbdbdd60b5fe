/** Commands about permissions and identities. Source: `GetAclCommand`, `SetAclCommand`, `AddAuthCommand`, `WhoAmICommand`. */
import { bytesOf } from '../../../model/wire/utf8.ts';
import { aclLines, readAcl } from '../../story/syntax/aclText.ts';
import { numberOf } from '../../story/intervention/zkCli/arguments.ts';
import type { Commands } from './command.ts';
import { statLines } from './format.ts';
import { visit } from './znodes.ts';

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
