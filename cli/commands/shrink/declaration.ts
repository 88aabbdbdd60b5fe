import { type Declaration, valued } from '../../arguments/declaration.ts';
import { findOrProperty, json, storyOptions, strict, faultOptions } from '../../arguments/sharedOptions.ts';
import { ENSEMBLE_KINDS } from '../../../scenarios/story/syntax/fileKinds.ts';

export const shrinkCommand = {
  name: 'shrink',
  group: 'find',
  title: 'find the shortest story that still has the same failure',
  argument: {
    usage: '<capsule or story>',
    max: 1,
    takes: ENSEMBLE_KINDS,
    missing: { id: 'wrong.fileForgotten', params: { command: 'shrink' } },
  },
  options: {
    ...storyOptions,
    find: findOrProperty,
    ...faultOptions,
    maxFaults: { ...faultOptions.maxFaults, text: 'add no fault once N steps of the story begin a fault' },
    out: valued('FILE', 'story.yaml', 'output file: a capsule (.zsim) or a story (.yaml, .json)', {
      writes: ['capsule', 'story'],
    }),
    strict,
    json,
  },
  examples: {
    'zablab shrink failure.zsim': 'write the shrunk capsule to failure.short.zsim',
    'zablab shrink failure.zsim --find lost-write':
      'continue the run until it loses a write, then shrink the story',
    'zablab shrink my-story.yaml --out short.yaml': 'write a story that you can edit',
  },
  notes: [
    {
      heading: 'How it works',
      rows: [
        [
          'first',
          'zablab continues the run after the violation until a harm such as a lost write appears; it skips this if --find names a property',
        ],
        [
          'then',
          'zablab tries fewer servers, fewer steps, simpler faults and constant delays. It keeps a change if the same property is still violated',
        ],
      ],
    },
  ],
  exitCodes: [
    ['0, 1, 3', 'with --strict: the run has passed, has failed, or has no verdict'],
    ['0', 'the shrunk story is written'],
    ['2', 'invalid input, or the run has no failure'],
    ['130', 'interrupted; the shortest story so far is written'],
  ],
} as const satisfies Declaration;
