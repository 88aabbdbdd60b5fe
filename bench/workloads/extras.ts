/** Commands that do more than run a story, each beside the run of that story. */
import { scaled } from '../scale.ts';

/** With the limits of ZooKeeper's sample file, which are zablab's defaults. */
export const failover = `zablab: 3
ensemble: { servers: 3, release: 3.8.0 }
steps:
  - { at: 0s, start: all }
  - { at: 1s, write: { path: /before, value: x } }
  - { at: 2s, pause: leader }
  - { at: 14s, write: { path: /after, value: x, through: 1 } }
expect: [{ answered: all }]
`;

/** Nine servers that are quiet between three faults. @param quietS - A sixth of its length. */
const quietStory = (quietS: number): string => `zablab: 3
ensemble: { servers: 9, observers: [8, 9] }
steps:
  - { at: 0s, start: all }
  - { at: 5s, write: { path: /a, value: x, count: ${Math.ceil(quietS / 2)}, window: 10 } }
  - { at: ${quietS}s, kill: leader, for: ${Math.ceil(quietS / 10)}s }
  - { at: ${3 * quietS}s, partition: [[1, 2, 3], [4, 5, 6, 7, 8, 9]], for: ${Math.ceil(quietS / 5)}s }
  - { at: ${5 * quietS}s, pause: leader, for: 15s }
until: ${6 * quietS}s
`;

export const files: Readonly<Record<string, string>> = {
  'failover.yaml': failover,
  'hour.yaml': quietStory(Math.max(20, scaled(600))),
};

interface Extra {
  readonly what: string;
  readonly command: string;
  /** It is run first, so it can write a file for the command. */
  readonly run: string;
  readonly target: number;
}

export const extras: readonly Extra[] = [
  { what: 'diagnose of an hour', command: 'diagnose hour.yaml', run: 'run hour.yaml', target: 2 },
  {
    what: 'a failover with the search for a setting',
    command: 'run failover.yaml --json',
    run: 'run failover.yaml',
    target: 1.7,
  },
  {
    what: 'diff of the trace of an hour and its story',
    command: 'diff hour.ndjson hour.yaml',
    run: 'run hour.yaml --trace hour.ndjson',
    target: 1.2,
  },
];
