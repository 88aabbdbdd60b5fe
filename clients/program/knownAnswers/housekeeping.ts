/** What servers do by themselves: they count below quotas, delete containers and outlived znodes, and keep watches. */
import { bytesOf } from '../../../model/znodes/wire/utf8.ts';
import {
  create,
  createTtl,
  type Examination,
  getData,
  remove,
  requireEqual,
  setData,
} from './examination.ts';

const withData = (path: string, data: string) => ({ ...create(path), data: bytesOf(data) });

/** Needs `enforceQuota`. Source: `DataTree.updateQuotaStat`, `ZooKeeperServer.checkQuota`. */
export async function quotas(exam: Examination): Promise<void> {
  const { root } = exam;
  const [limits, stats] = [
    `/zookeeper/quota${root}/zookeeper_limits`,
    `/zookeeper/quota${root}/zookeeper_stats`,
  ];
  const expectCounts = async (count: number, bytes: number): Promise<void> => {
    const body = await exam.expect(getData(stats));
    requireEqual(
      'the counts of a quota',
      body?.type === 'data' && body.data,
      `count=${count},bytes=${bytes}`,
    );
  };
  await exam.expect(withData(`${root}/a`, 'abc'));
  await exam.expect(create(`/zookeeper/quota${root}`));
  await exam.expect(withData(limits, 'count=-1,bytes=-1=;byteHardLimit=9;countHardLimit=4'));
  await exam.expect(withData(stats, 'count=0,bytes=0'));
  await expectCounts(2, 3);
  await exam.expect(withData(`${root}/a/a`, '1234567'), 'QUOTAEXCEEDED');
  await exam.expect(withData(`${root}/a/a`, '12'));
  await exam.expect(setData(`${root}/a`, '12345678'), 'QUOTAEXCEEDED');
  await exam.expect(setData(`${root}/a`, '1234567'));
  await exam.expect(create(`${root}/b`));
  await exam.expect(create(`${root}/c`), 'QUOTAEXCEEDED');
  await exam.expect(withData(`${root}-beside`, '0123456789'));
  await expectCounts(4, 9);
  await exam.expect(remove(`${root}/a/a`));
  await expectCounts(3, 7);
  await exam.expect(remove(limits));
  await exam.expect(withData(`${root}/c`, '0123456789'));
  await expectCounts(3, 7);
}

export const CONTAINER_CHECK_MS = 200;

/** Faults of a program are over long before these waits are. */
const WAITS = 8;

/** Needs `CONTAINER_CHECK_MS`. Source: `ContainerManager.getCandidates`. */
export async function lifetimes(exam: Examination): Promise<void> {
  const at = (name: string): string => `${exam.root}/${name}`;
  const emptied = (name: string, flags: number) => [
    create(at(name), flags),
    create(at(`${name}/a`)),
    remove(at(`${name}/a`)),
  ];
  const parts = [
    ...emptied('emptied', 4),
    createTtl(at('outlived'), 5, 1),
    create(at('unused'), 4),
    create(at('full'), 4),
    create(at('full/a')),
    createTtl(at('parent'), 5, 1),
    create(at('parent/a')),
    createTtl(at('young'), 5, 3_600_000),
    create(at('replaced'), 4),
    remove(at('replaced')),
    ...emptied('replaced', 0),
  ];
  await exam.expect({ type: 'multi', parts });
  const staying = ['full', 'parent', 'replaced', 'unused', 'young'];
  let names: readonly string[] = [];
  for (let wait = 0; wait < WAITS && names.length !== staying.length; wait++) {
    await exam.sleep((2 * CONTAINER_CHECK_MS) << wait);
    const body = await exam.expect({ type: 'getChildren', path: exam.root, watch: false });
    names = body?.type === 'children' ? body.children.toSorted() : [];
  }
  requireEqual('the znodes that stay', names, staying);
}

/** By the kind of `checkWatches`: children, data, any, persistent, recursive. Source: `DataTree.containsWatcher`, `removeWatch`. */
export async function watches(exam: Examination): Promise<void> {
  const path = exam.root;
  const expectKinds = async (...kinds: readonly number[]): Promise<void> => {
    for (const kind of [1, 2, 3, 4, 5])
      await exam.expect({ type: 'checkWatches', path, kind }, kinds.includes(kind) ? 'OK' : 'NOWATCHER');
  };
  await exam.expect({ type: 'removeWatches', path, kind: 3 }, 'NOWATCHER');
  await exam.expect({ type: 'getChildren', path, watch: true });
  await expectKinds(1, 3);
  await exam.expect({ type: 'exists', path, watch: true });
  await exam.expect({ type: 'addWatch', path, mode: 0 });
  await exam.expect({ type: 'removeWatches', path, kind: 1 });
  await expectKinds(2, 3, 4);
  await exam.expect({ type: 'addWatch', path, mode: 1 });
  await exam.expect({ type: 'removeWatches', path, kind: 4 });
  await exam.expect(setData(path));
  await expectKinds(3, 5);
  await exam.expect({ type: 'removeWatches', path, kind: 3 });
  await expectKinds();
  for (const type of ['checkWatches', 'removeWatches'] as const)
    await exam.expect({ type, path, kind: 6 }, 'MARSHALLINGERROR');
}
