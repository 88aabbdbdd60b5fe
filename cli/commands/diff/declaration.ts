import type { Declaration } from '../../arguments/declaration.ts';
import { json, storyOptions } from '../../arguments/sharedOptions.ts';
import { STORY_KINDS } from '../../../scenarios/story/syntax/fileKinds.ts';

export const diffCommand = {
  name: 'diff',
  group: 'learn',
  title: 'find the first event in which two runs differ, and print both states after it',
  argument: {
    usage: '<A> [B]',
    max: 2,
    takes: [...STORY_KINDS, 'trace'],
    missing: { id: 'wrong.sidesForgotten', params: {} },
  },
  options: { ...storyOptions, json },
  examples: {
    'zablab diff fresh-five@1 fresh-five@2': 'compare two seeds of one story',
    'zablab diff before.ndjson after.ndjson': 'compare two runs that were saved with --trace',
    'zablab diff before.ndjson my-story.yaml@7': 'compare a saved run with a new run',
    'zablab diff fresh-five --do "6s kill leader"': 'show what an added fault changes',
    'zablab diff one-write --release 3.4.14': 'show what an older release does differently',
  },
  notes: [
    {
      heading: 'Runs',
      rows: {
        'A, B': 'the two runs; each is a trace file, STORY@SEED or STORY',
        B: 'options such as --do change only run B; without B, both runs use the story of A',
      },
    },
  ],
  exitCodes: {
    0: 'the runs are equal',
    1: 'the runs differ',
  },
} as const satisfies Declaration;
