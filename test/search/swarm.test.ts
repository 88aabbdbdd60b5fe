/** Configurations of runs: drawn from a seed, fixed, described. */
import { describe, expect, it } from 'vitest';
import { seedOfCase } from '../../api/index.ts';
import { say } from '../../api/message.ts';
import { describeSwarm } from '../../search/fuzz/describeSwarm.ts';
import { drawSwarm, type Swarm } from '../../search/fuzz/swarm.ts';
import { type ProfileName, profileNames } from '../../search/fuzz/swarmSettings.ts';

const swarmsOf = (profile: ProfileName, count: number): readonly Swarm[] =>
  Array.from({ length: count }, (_, index) => drawSwarm({ profile }, seedOfCase('swarms', index)));

const isFrozen = (value: unknown): boolean =>
  typeof value !== 'object' ||
  value === null ||
  (Object.isFrozen(value) && Object.values(value).every(isFrozen));

describe('a swarm', () => {
  it('of the profile all sometimes begins shortly before epoch 256 or 65,536', () => {
    const epochs = swarmsOf('all', 600).flatMap(({ ensemble }) => {
      const [first] = typeof ensemble?.servers === 'object' ? ensemble.servers : [];
      return typeof first === 'object' ? (first.currentEpoch ?? []) : [];
    });
    for (const limit of [256, 65_536])
      expect(epochs.some((epoch) => epoch < limit && epoch >= limit - 5)).toBe(true);
    expect(epochs.length).toBeLessThan(150);
  });

  it('depends only on its seed, and is frozen', () => {
    const [one, again, other] = ['a/1', 'a/1', 'a/2'].map((seed) =>
      drawSwarm({ profile: 'everything' }, seed),
    );
    expect(again).toEqual(one);
    expect(other).not.toEqual(one);
    expect(isFrozen(one)).toBe(true);
    expect(JSON.parse(JSON.stringify(one))).toEqual(one);
  });

  it('has the servers, release and variants that are asked for; the rest is drawn as usual', () => {
    const asked = { servers: 5, release: '3.8.0', variants: ['ZOOKEEPER-2845'] } as const;
    for (let index = 0; index < 20; index++)
      expect(drawSwarm({ profile: 'recovery', ...asked }, `s/${index}`)).toMatchObject(asked);
  });

  it.each(profileNames.filter((name) => name !== 'all' && name !== 'reconfig'))(
    'of %s has few kinds of disturbances, which differ between runs',
    (profile) => {
      const swarms = swarmsOf(profile, 150);
      for (const { kinds } of swarms) expect(kinds.length).toBeLessThanOrEqual(6);
      // The runs that have only faults of disks keep the number that was drawn for other kinds.
      const mixed = swarms.filter(({ kinds }) => kinds.join() !== 'failDisk,fillDisk,slowDisk');
      for (const { kinds, disturbances } of mixed) expect(disturbances).toBeGreaterThanOrEqual(kinds.length);
      expect(new Set(swarms.map(({ kinds }) => kinds.toSorted().join())).size).toBeGreaterThan(30);
    },
  );

  it('has any size, observers, weights, small snapshots and small epochs in some runs', () => {
    const swarms = swarmsOf('everything', 200);
    expect([...new Set(swarms.map(({ servers }) => servers))].toSorted((a, b) => a - b)).toEqual([
      3, 4, 5, 7,
    ]);
    for (const isSeen of [
      ({ observers }: Swarm) => observers > 0,
      ({ groups }: Swarm) => groups !== null,
      ({ weights }: Swarm) => weights !== null,
      ({ snapCount }: Swarm) => snapCount !== null,
      ({ counterMax }: Swarm) => counterMax !== null,
      ({ core, servers }: Swarm) => core.length < servers,
    ]) {
      expect(swarms.some(isSeen)).toBe(true);
      expect(swarms.every(isSeen)).toBe(false);
    }
  });

  it('is described in both languages', () => {
    const lines = describeSwarm(drawSwarm({ profile: 'split-brain', servers: 3 }, 'told/1'));
    expect(lines.map((line) => say(line, 'en'))).toMatchInlineSnapshot(`
      [
        "3 servers and 1 observer",
        "tickTime 800 ms, initLimit 5, syncLimit 3",
        "a snapshot every 19 transactions",
        "messages take 500us..2ms, a disk sync 500us..2ms, a hand-over between threads 1us..500us",
        "1 client, 5 bursts of writes and one write every 1000 ms",
        "12 faults (ring of majorities), 30 % of them right after an event",
        "after 60 s the faults of 2, 3 and 4 end",
      ]
    `);
    expect(lines.map((line) => say(line, 'zh-CN'))).toMatchInlineSnapshot(`
      [
        "3 台服务器、1 台观察者",
        "tickTime 800 毫秒，initLimit 5，syncLimit 3",
        "每 19 个事务一份快照",
        "消息延迟 500us..2ms，落盘 500us..2ms，线程间交接 1us..500us",
        "1 个客户端，5 批写入，外加每 1000 毫秒一次",
        "12 次故障（多数派之环），其中 30% 紧随某个事件",
        "60 秒后 2、3 和 4 的故障结束",
      ]
    `);
  });
});
