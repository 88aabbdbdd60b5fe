import type { Declaration } from '../../arguments/declaration.ts';
import { findOrProperty, json, storyOptions, strict } from '../../arguments/sharedOptions.ts';
import { ENSEMBLE_KINDS } from '../../../scenarios/story/syntax/fileKinds.ts';

export const explainCommand = {
  name: 'explain',
  group: 'find',
  title: 'say why a run failed, or why each of its leaders won',
  argument: {
    usage: '[capsule or story]',
    max: 1,
    takes: ENSEMBLE_KINDS,
  },
  options: { ...storyOptions, find: findOrProperty, strict, json },
  examples: {
    'zablab explain ack-outlives-log': 'explain a built-in story that fails',
    'zablab explain fresh-five': 'say which field decided each election of a run that passes',
    'zablab explain failure.zsim': 'explain a capsule that "zablab fuzz" has saved',
    'zablab explain my-story.yaml': 'explain the failure of your own story',
    'zablab explain my-story.yaml --find lost-write': 'explain how your story loses a write',
  },
  notes: [
    {
      heading: 'How to read the output',
      rows: [
        [
          'why',
          "the steps of ZAB's safety argument that held (✓), the one that did not (✗), and where its values came from (←)",
        ],
        [
          'a chain',
          'the event on each line caused the event on the next line, or prevented an expected event',
        ],
        [
          'a transaction',
          'if the failure concerns one transaction, the events of that transaction are listed, too',
        ],
        [
          '▶',
          'marks the event at which the bug acts: the last moment at which a fix would have prevented the harm',
        ],
        ['property', 'the line with this label names the violated property, and the time of the violation'],
      ],
    },
  ],
  exitCodes: [
    ['0, 1, 3', 'with --strict: the run has passed, has failed, or has no verdict'],
    ['0', 'the run is explained'],
    [
      '2',
      'invalid input, a capsule that no longer fails, only an unmet expectation, or no such failure as --find names',
    ],
  ],
} as const satisfies Declaration;
