/** Clients that make the requests that no story can: access lists, identities, quotas, the removal of watches, and rare reads. */
import { bytesOf } from '../../model/znodes/wire/utf8.ts';
import type { RandomChoices } from '../../scenarios/run/randomChoices.ts';
import type { Session } from '../session/session.ts';
import type { ProgramClient } from './programClient.ts';
import { ProgramZooKeeper } from './programZooKeeper.ts';

type Asked = Parameters<Session['ask']>[0];

const CLIENTS = 3;
const REQUESTS = 30;
const PATHS = ['/a', '/a', '/a/a', '/a/b'] as const;
const OPEN = [{ perms: 31, scheme: 'world', id: 'anyone' }] as const;
const QUOTA = [
  ['/zookeeper/quota', ''],
  ['/zookeeper/quota/a', ''],
  ['/zookeeper/quota/a/zookeeper_limits', 'count=2,bytes=-1=;countHardLimit=2'],
  ['/zookeeper/quota/a/zookeeper_stats', 'count=0,bytes=0'],
] as const;

const create = (path: string, data: string, flags = 0): Asked => ({
  type: 'create',
  path,
  data: bytesOf(data),
  acl: OPEN,
  flags,
});

export async function rareRequests(client: ProgramClient, choices: RandomChoices): Promise<void> {
  const work = async (_: unknown, index: number): Promise<void> => {
    const zk = await client.connect({ timeout: 20_000 });
    const session = ProgramZooKeeper.sessionOf(zk);
    if (index > 0)
      await session.ask({ type: 'auth', scheme: 'digest', auth: bytesOf(`user${index}:secret`) });
    else if (choices.chance(40)) for (const [path, data] of QUOTA) await session.ask(create(path, data));
    for (let count = 0; count < REQUESTS; count++) {
      await session.ask(drawRequest(choices));
      if (choices.chance(20)) await zk.sleep(choices.below(300));
    }
  };
  await Promise.all(Array.from({ length: CLIENTS }, work));
}

function drawRequest(choices: RandomChoices): Asked {
  const path = choices.pick(PATHS);
  const data = 'x'.repeat(choices.below(4));
  const version = choices.pick([-1, -1, 0, 1]);
  const [scheme, id] = choices.pick([
    ['world', 'anyone'],
    ['auth', ''],
    ['ip', '127.0.0.0/8'],
  ] as const);
  const acl = [
    { perms: choices.pick([31, 31, 17, 30]), scheme, id },
    ...(choices.chance(50) ? [{ ...OPEN[0], perms: 7 }] : []),
  ];
  return choices.pick<Asked>([
    create(path, data),
    create(path, data, path === '/a' ? 0 : 1),
    { type: 'delete', path, version },
    { type: 'setData', path, data: bytesOf(data), version },
    { type: 'setACL', path, acl, version },
    { type: 'getACL', path },
    { type: 'getAllChildrenNumber', path: version === 1 ? '/' : path },
    { type: 'getEphemerals', prefix: path },
    {
      type: 'multiRead',
      parts: [
        { type: 'getData', path },
        { type: 'getChildren', path: '/a' },
      ],
    },
    { type: choices.pick(['exists', 'getData', 'getChildren2'] as const), path, watch: true },
    { type: 'addWatch', path, mode: choices.below(2) },
    { type: choices.pick(['checkWatches', 'removeWatches'] as const), path, kind: choices.between(1, 5) },
    { type: 'whoAmI' },
  ]);
}
