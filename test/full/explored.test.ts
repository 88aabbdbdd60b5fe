/** `zablab explore` finds known bugs, and its capsule repeats them. */
import { resolve } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { folderWith, zablab } from '../cli/terminal.ts';
import { isFull, oneIn } from '../support/amount.ts';

const folder = folderWith({
  'writing.yaml': `zablab: 3
ensemble: { servers: 2 }
network: { latency: 1ms }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 1s, write: { through: 2, path: /x, value: "1" } }
until: 1.002s
`,
});
afterAll(() => folder.remove());
const here = { directory: folder.path };

it.each(
  oneIn(2, [
    ['zookeeper-4685', '1.051s', 'writes=0', 'no protocol violation'],
    [
      resolve('test/search/releases/zookeeper-4712-in-3-8.yaml'),
      '0.9s',
      'writes=1,crashes=1',
      'history consistency',
    ],
  ]),
)('%s from %s with %s violates %s', async (story, until, bound, property) => {
  const found = await zablab(
    ['explore', story, '--until', until, '--bound', bound, '--states', '15000', '--json'],
    here,
  );
  expect(found.code).toBe(1);
  const { capsule } = JSON.parse(found.out) as { capsule: string };
  expect((await zablab(['explain', capsule], here)).out).toContain(property);
});

const searches = [
  ['4394', 'resync-diff', '2.33s', 'writes=1', 'release=3.8.5', 43, 11_750],
  ['3023', 'resync-diff', '2.33s', 'writes=1', 'variants=ZOOKEEPER-3023', 35, 11_750],
  [
    '4685',
    resolve('scenarios/stories/fixedBugs/zookeeper-4685.yaml'),
    '1.051s',
    'writes=0',
    'release=3.8.0',
    54,
    300,
  ],
  ['4712', 'writing.yaml', '1.002s', 'crashes=1', 'variants=ZOOKEEPER-4712', 35, 599_241],
] as const;

// The last takes over a minute.
it.each(isFull ? searches : searches.slice(0, -1))(
  'finds the shortest way to ZOOKEEPER-%s, and is complete without it',
  async (_bug, story, until, bound, setting, length, states) => {
    const explored = async (set: string) =>
      JSON.parse(
        (await zablab(['explore', story, '--until', until, '--bound', bound, '--set', set, '--json'], here))
          .out,
      ) as unknown;
    expect(await explored(setting)).toMatchObject({
      length,
      shortest: true,
      capsule: expect.any(String) as string,
    });
    expect(await explored('release=3.9.5')).toMatchObject({ complete: true, states });
  },
);
