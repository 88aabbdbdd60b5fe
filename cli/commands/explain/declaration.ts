import type { Declaration } from '../arguments/declaration.ts';
import { findOrProperty, json, storyOptions, strict } from '../arguments/sharedOptions.ts';
import { STORY_KINDS } from '../../../scenarios/story/syntax/fileKinds.ts';

export const explainCommand = {
  name: 'explain',
  group: 'find',
  title: 'print the harm of a failure, its bug, and the shortest chain of causes',
  argument: {
    usage: '<capsule or story>',
    max: 1,
    takes: STORY_KINDS,
    missing: { id: 'wrong.fileForgotten', params: { command: 'explain' } },
  },
  options: { ...storyOptions, find: findOrProperty, strict, json },
  examples: {
    'zablab explain ack-outlives-log': 'a built-in story with a failure',
    'zablab explain failure.zsim': 'a capsule written by "fuzz"',
    'zablab explain my-story.yaml': 'your own story',
    'zablab explain my-story.yaml --find lost-write': 'the causes of that harm',
  },
  notes: [
    {
      heading: 'How to read it',
      rows: [
        ['a chain', 'each line caused the next, or prevented something expected'],
        ['a transaction', 'if the failure is about one, its lines are included'],
        ['▶', 'the bug acts here: a fix would have prevented the harm until this event'],
        ['Violated', 'the property, and the values that violate it'],
      ],
    },
  ],
  exitCodes: [
    ['0, 1, 3', 'with --strict: the run has passed, has failed, or has no verdict'],
    ['0', 'the failure is explained'],
    ['2', 'invalid input, or the run has no failure, or not the one of --find'],
  ],
} as const satisfies Declaration;
