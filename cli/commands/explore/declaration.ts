import { type Declaration, flag, valued } from '../arguments/declaration.ts';
import { json, storyOptions } from '../arguments/sharedOptions.ts';
import { STORY_KINDS } from '../../../scenarios/story/syntax/fileKinds.ts';

export const exploreCommand = {
  name: 'explore',
  group: 'find',
  title: 'explore every order of events after the end of a story',
  argument: {
    usage: '<story>',
    max: 1,
    takes: STORY_KINDS,
    missing: { id: 'wrong.storyForgotten', params: {} },
  },
  options: {
    ...storyOptions,
    bound: valued('LIST', 'crashes=1,writes=1', 'maximum number of faults and writes (default: writes=1)'),
    until: { ...storyOptions.until, text: 'where the story ends and the search begins' },
    within: valued(
      'TIME',
      '10s',
      'maximum virtual time (default: 10s for stories with znodes, otherwise none)',
    ),
    states: valued('N', '5000000', 'maximum number of states (default: 1000000)'),
    save: valued('FILE', 'search.bin', 'resume from this file, and save progress to it'),
    out: valued('FOLDER', 'failures', 'folder for failures (default: zablab-failures)'),
    detail: flag('list each property with its number of cases'),
    json,
  },
  examples: {
    'zablab explore one-write --bound writes=1': 'every order of the events of one more write',
    'zablab explore resync-diff --until 3.1s --bound writes=1': 'a write while a follower comes back',
  },
  notes: [
    {
      heading: 'What can happen',
      rows: {
        'crashes=N': 'a server is killed',
        'powerFailures=N': 'a machine loses power and its unsynced writes',
        'partitions=N': 'one server is cut off from the others',
        'writes=N': 'a client writes',
      },
    },
  ],
  exitCodes: {
    0: 'complete for this bound, and no property is violated',
    1: 'a property is violated, or the ensemble stays without a leader',
    3: 'no verdict: not complete, no property had a case, or a step of the story never happened',
  },
} as const satisfies Declaration;
