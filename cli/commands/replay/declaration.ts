import type { Declaration } from '../../arguments/declaration.ts';
import { json, strict } from '../../arguments/sharedOptions.ts';

export const replayCommand = {
  name: 'replay',
  group: 'find',
  title: 'run a saved failure again, and compare the new run with the saved one',
  argument: {
    usage: '<capsule>',
    max: 1,
    takes: ['capsule'],
    missing: { id: 'wrong.fileForgotten', params: { command: 'replay' } },
  },
  options: { strict, json },
  examples: {
    'zablab replay failure.zsim': 'replay a capsule that "fuzz" or "shrink" has saved',
    'zablab replay failure.zsim --json': 'replay a capsule, and print the result as JSON',
  },
  notes: [
    {
      heading: 'Output',
      rows: [
        [
          'fidelity',
          'the percentage of the saved random decisions (such as delays, and data lost in a crash) that the new run could repeat',
        ],
        [
          'differs',
          'the first event that differs from the saved run; this happens if zablab has changed since the capsule was saved',
        ],
      ],
    },
  ],
  exitCodes: [
    ['0, 1, 3', 'with --strict: the run has passed, has failed, or has no verdict'],
    ['0', 'the failure happened again: the same property is violated'],
    ['1', 'the failure did not happen again'],
  ],
} as const satisfies Declaration;
