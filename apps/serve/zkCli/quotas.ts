/** Commands about quotas, which are znodes below `/zookeeper/quota`. Source: `SetQuotaCommand`, `ListQuotaCommand`, `DelQuotaCommand`, `StatsTrack`. */
import type { Bytes } from '../../../model/index.ts';
import { KeeperError, type ZooKeeper } from '../../../clients/session/zooKeeper.ts';
import type { Commands, Shell } from './command.ts';
import { CommandError, type Typed } from '../../../scenarios/story/intervention/zkCli/parse.ts';
import { bytesOf } from '../../../model/znodes/wire/utf8.ts';
import { textOf } from './format.ts';
import { visit } from './znodes.ts';

const ROOT = '/zookeeper/quota';
const LIMITS = 'zookeeper_limits';
const STATS = 'zookeeper_stats';

/** The field that each option limits. */
const fields = { n: 'count', b: 'bytes', N: 'countHardLimit', B: 'byteHardLimit' } as const;
type Option = keyof typeof fields;
const options = Object.keys(fields) as Option[];

type Values = ReadonlyMap<string, number>;

export const quotaCommands = {
  setquota: async (typed, shell) => {
    const [path = ''] = typed.arguments;
    if (path.startsWith(ROOT)) throw new CommandError(`cannot set a quota under the path: ${ROOT}`);
    await setQuota(path, limitsOf(typed), shell);
  },
  listquota: async ({ arguments: [path = ''] }, { zooKeeper, print, complain }) => {
    complain(`absolute path is ${ROOT}${path}/${LIMITS}`);
    const limits = await orNoQuota(path, zooKeeper.getData(`${ROOT}${path}/${LIMITS}`));
    const stats = await orNoQuota(path, zooKeeper.getData(`${ROOT}${path}/${STATS}`));
    print(`Output quota for ${path} ${textOfValues(readValues(limits.data))}`);
    print(`Output stat for ${path} ${textOfValues(readValues(stats.data))}`);
  },
  delquota: async (typed, { zooKeeper, print }) => {
    const [path = ''] = typed.arguments;
    const limits = `${ROOT}${path}/${LIMITS}`;
    if ((await zooKeeper.exists(limits)) === null) return print(`Quota does not exist for ${path}`);
    const lifted = options.filter(typed.has);
    if (lifted.length === 0) return await removeQuota(`${ROOT}${path}`, zooKeeper);
    const { data } = await zooKeeper.getData(limits);
    const left = new Map([...readValues(data), ...lifted.map((option) => [fields[option], -1] as const)]);
    await zooKeeper.setData(limits, bytesOf(textOfValues(left)), -1);
  },
} satisfies Partial<Commands>;

/** @throws CommandError unless exactly one limit is set, to a number that it can have. */
function limitsOf(typed: Typed): Values {
  const [option, ...others] = options.filter(typed.has);
  if (option === undefined || others.length > 0) throw new CommandError('setquota -n|-b|-N|-B val path');
  const value = Number(typed.valueOf(option));
  if (!Number.isSafeInteger(value))
    throw new CommandError('NumberFormatException happens when parsing the option value');
  const isCount = option.toLowerCase() === 'n';
  if (isCount && value <= 0) throw new CommandError('the num quota must be greater than zero');
  if (value < 0) throw new CommandError('the bytes quota must be greater than or equal to zero');
  return new Map([[fields[option], value]]);
}

async function setQuota(path: string, limits: Values, shell: Shell): Promise<void> {
  const { zooKeeper } = shell;
  if ((await zooKeeper.exists(path)) === null) throw new CommandError(`${path} does not exist.`);
  await refuseNested(path, zooKeeper);
  const names = path.split('/').filter((name) => name !== '');
  for (const [index] of names.entries())
    await createMissing(`${ROOT}/${names.slice(0, index + 1).join('/')}`, null, zooKeeper);
  const home = [ROOT, ...names].join('/');
  const stats = async (): Promise<Values> => readValues((await zooKeeper.getData(`${home}/${STATS}`)).data);
  if ((await zooKeeper.exists(`${home}/${LIMITS}`)) === null) {
    const none = options.map((option) => [fields[option], -1] as const);
    const values = new Map([...none, ...limits]);
    await createMissing(`${home}/${LIMITS}`, textOfValues(values), zooKeeper);
    await createMissing(`${home}/${STATS}`, 'count=0,bytes=0', zooKeeper);
    return warn(values, await stats(), shell);
  }
  const values = new Map([...readValues((await zooKeeper.getData(`${home}/${LIMITS}`)).data), ...limits]);
  warn(values, await stats(), shell);
  await zooKeeper.setData(`${home}/${LIMITS}`, bytesOf(textOfValues(values)), -1);
}

/** A path above or below another with a quota cannot have one. */
async function refuseNested(path: string, zooKeeper: ZooKeeper): Promise<void> {
  const home = `${ROOT}${path}`;
  if ((await zooKeeper.exists(home)) !== null)
    await visit(zooKeeper, home, false, (found) => {
      if (found.endsWith(`/${LIMITS}`) && found !== `${home}/${LIMITS}`)
        throw new CommandError(
          `${path} has a child ${found.slice(ROOT.length, -LIMITS.length - 1)} which has a quota`,
        );
    });
  for (let end = path.lastIndexOf('/'); end > 0; end = path.lastIndexOf('/', end - 1)) {
    const above = path.slice(0, end);
    if ((await zooKeeper.exists(`${ROOT}${above}/${LIMITS}`)) !== null)
      throw new CommandError(`${path} has a parent ${above} which has a quota`);
  }
}

async function createMissing(path: string, text: string | null, zooKeeper: ZooKeeper): Promise<void> {
  if ((await zooKeeper.exists(path)) !== null) return;
  const acl = [{ scheme: 'world', id: 'anyone', perms: 31 }];
  const data = text === null ? null : bytesOf(text);
  await zooKeeper.create({ path, data, acl, mode: 'persistent', ttlMs: 0 });
}

function warn(limits: Values, stats: Values, { print }: Shell): void {
  const exceeds = (limit: string, value: string): boolean => {
    const most = limits.get(limit) ?? -1;
    return most > -1 && most < (stats.get(value) ?? -1);
  };
  if (exceeds('count', 'count') || exceeds('countHardLimit', 'count'))
    print(
      `[Warning]: the count quota you create is less than the existing count:${stats.get('count') ?? -1}`,
    );
  if (exceeds('bytes', 'bytes') || exceeds('byteHardLimit', 'bytes'))
    print(
      `[Warning]: the bytes quota you create is less than the existing bytes:${stats.get('bytes') ?? -1}`,
    );
}

/** Deletes the two znodes of a quota, and those above that have no other child. */
async function removeQuota(home: string, zooKeeper: ZooKeeper): Promise<void> {
  for (const name of (await zooKeeper.getChildren(home)).names) await zooKeeper.delete(`${home}/${name}`, -1);
  for (let path = home; path !== ROOT; path = path.slice(0, path.lastIndexOf('/'))) {
    if ((await zooKeeper.getChildren(path)).names.length > 0) return;
    await zooKeeper.delete(path, -1);
  }
}

async function orNoQuota<Answer>(path: string, answer: Promise<Answer>): Promise<Answer> {
  try {
    return await answer;
  } catch (error) {
    if (error instanceof KeeperError && error.code === 'NONODE')
      throw new CommandError(`quota for ${path} does not exist.`);
    throw error;
  }
}

/** `count=5,bytes=-1=;byteHardLimit=-1;countHardLimit=2`: the third sign hides the hard limits from old servers. */
function readValues(data: Bytes | null): Values {
  const parts = (data === null ? '' : textOf(data)).split(/[,;]+/).filter((part) => part !== '');
  return new Map(
    parts.map((part) => {
      const [name = '', value = ''] = part.split('=');
      return [name, value === '' ? -1 : Number(value)] as const;
    }),
  );
}

function textOfValues(values: Values): string {
  const hard = [...values.keys()].filter((name) => name !== 'count' && name !== 'bytes').toSorted();
  const soft = `count=${values.get('count') ?? -1},bytes=${values.get('bytes') ?? -1}`;
  return hard.length === 0
    ? soft
    : `${soft}=${hard.map((name) => `;${name}=${values.get(name) ?? -1}`).join('')}`;
}
