import type { Declaration } from '../arguments/declaration.ts';
import { json, strict } from '../arguments/sharedOptions.ts';

export const replayCommand = {
  name: 'replay',
  group: 'find',
  title: 'repeat a recorded failure and compare it with the recording',
  argument: {
    usage: '<capsule>',
    max: 1,
    takes: ['capsule'],
    missing: { id: 'wrong.fileForgotten', params: { command: 'replay' } },
  },
  options: { strict, json },
  examples: {
    'zablab replay failure.zsim': 'a capsule written by "fuzz" or "shrink"',
    'zablab replay failure.zsim --json': 'the same as JSON',
  },
  notes: [
    {
      heading: 'Output',
      rows: [
        ['fidelity', 'share of the recorded decisions (delays, losses in a crash) that could be repeated'],
        ['differs', 'the first event that differs from the recording, if zablab has changed since'],
      ],
    },
  ],
  exitCodes: [
    ['0, 1, 3', 'with --strict: the run has passed, has failed, or has no verdict'],
    ['0', 'the same property is violated'],
    ['1', 'it is not'],
  ],
} as const satisfies Declaration;
