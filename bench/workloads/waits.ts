/** The commands that users wait for, and their files. */
import { bugRecords } from '../../model/index.ts';
import { SCALE, scaled } from '../scale.ts';

/** It ends with ZOOKEEPER-4882. */
const failingStory = (writes: number): string => `zablab: 3
ensemble: { servers: 3, tickTime: 500 }
bugs: as-released
network: { latency: 1ms }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 1s, write: { path: /n, value: v, count: ${writes}, window: 100, through: 3 } }
  - { at: 11s, write: { through: 3, path: /a, value: '1', session: kept } }
  - { at: 11.5s, slowDisk: 1, latency: 20ms, operations: [append], for: 600ms }
  - { at: 12s, fillDisk: 1, for: 50ms }
  - { at: 12s, write: { through: 3, path: /x, value: '1', session: kept } }
  - { at: 12.01s, write: { through: 3, path: /y, value: '1', session: kept } }
  - { at: 13s, write: { through: 3, path: /b, value: '1', session: kept } }
  - { at: 14s, restart: 1 }
until: 15s
`;

/** With the bugs of its release, it loses /x. */
const lateLoss = (writes: number, bugs: string): string => `zablab: 3
ensemble: { servers: 3, release: 3.9.5 }
bugs: ${bugs}
steps:
  - { at: 0s, start: all }
  - { at: 1s, write: { through: 3, path: /bulk, value: a, count: ${scaled(writes)}, window: 1 } }
  - { at: 202s, write: { through: 3, path: /a, value: '1' } }
  - { at: 203s, restart: 1 }
  - { at: 205s, fillDisk: 1, for: 1s }
  - { at: 205s, write: { through: 3, path: /b, value: '1' } }
  - { at: 208s, kill: 2 }
  - { at: 209s, write: { through: 3, path: /x, value: '1' } }
  - { at: 210s, powerOff: [1, 3] }
  - { at: 211s, start: [1, 2] }
  - { at: 213s, start: 3 }
until: 216s
`;

/** Of the stories `red-N.yaml` and `green-N.yaml`. */
export const CHECKED_WRITES = [2_000, 16_000];

export const files: Readonly<Record<string, string>> = {
  ...Object.fromEntries(
    CHECKED_WRITES.flatMap((writes) => [
      [`red-${writes}.yaml`, lateLoss(writes, 'as-released')],
      [`green-${writes}.yaml`, lateLoss(writes, 'fixed')],
    ]),
  ),
  'failing.yaml': failingStory(scaled(6_000)),
  'durable.mjs': `import { always } from 'zablab/test';
export default {
  story: 'one-write',
  claim: always(({ servers, answered }) =>
    answered.every((write) => servers.every((server) => server.zxid < write.zxid || server.has(write)))),
};
`,
};

export interface Wait {
  readonly what: string;
  /** One for each round. */
  readonly commands: readonly string[];
  /** Of the CPU time of 0fdc2829. */
  readonly target: number | null;
}

const each = (count: number, command: (round: number) => string): readonly string[] =>
  Array.from({ length: scaled(count) }, (_, index) => command(index + 1));

/** At a smaller scale, a search also ends sooner. */
const limit = SCALE === 1 ? '' : ` --runs ${scaled(1_000)}`;

const bugs = bugRecords.filter(({ variants, never }) => variants.length > 0 && !never);
const BUGS = 9;

export const waits: readonly Wait[] = [
  { what: 'run fresh-five', commands: each(5, () => 'run fresh-five'), target: null },
  { what: 'a failing run of 6,000 writes', commands: each(3, () => 'run failing.yaml'), target: 0.3 },
  {
    what: 'the search for a split brain',
    commands: each(10, (round) => `fuzz --find split-brain --seed wait${round}${limit}`),
    target: 0.5,
  },
  {
    what: 'check of an invariant',
    commands: each(5, () => `check durable.mjs --fuzz ${scaled(200)}`),
    target: 0.7,
  },
  { what: 'the default fuzz', commands: each(3, (round) => `fuzz --seed ${round}${limit}`), target: 1 },
  {
    what: 'a known bug, found and explained',
    commands: each(
      BUGS,
      (round) => `fuzz --bug ${bugs[Math.floor(((round - 0.5) * bugs.length) / BUGS)]?.name}${limit}`,
    ),
    target: 0.6,
  },
];
