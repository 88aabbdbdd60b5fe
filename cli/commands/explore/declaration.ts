import { type Declaration, flag, valued } from '../../arguments/declaration.ts';
import { json, storyOptions } from '../../arguments/sharedOptions.ts';
import { STORY_KINDS } from '../../../scenarios/story/syntax/fileKinds.ts';
import { integer } from '../../arguments/values.ts';

export const exploreCommand = {
  name: 'explore',
  group: 'find',
  title: 'try every possible order of the events that can follow a story, up to a bound',
  argument: {
    usage: '<story>',
    max: 1,
    takes: STORY_KINDS,
    missing: { id: 'wrong.storyForgotten', params: {} },
  },
  options: {
    ...storyOptions,
    bound: valued(
      'LIST',
      'crashes=1,writes=1',
      'how many faults and writes to add at most, as in crashes=1,writes=1 (default: writes=1). Faults are practical for two servers; with three, even one crash takes millions of states',
    ),
    until: { ...storyOptions.until, text: 'stop the story at this virtual time, and explore from there' },
    within: valued(
      'TIME',
      '10s',
      'explore at most this much virtual time (default: 10s for stories with znodes; 20s with a partition, a power failure or another fault that keeps servers waiting; otherwise no limit; more if syncLimit × tickTime is above 10s)',
    ),
    states: valued('N', '5000000', 'stop after this many states (default: 1000000)', {
      read: integer(1, 100_000_000),
    }),
    save: valued('FILE', 'search.bin', 'save the progress in this file; if the file exists, resume from it', {
      writes: ['search'],
    }),
    out: valued('FOLDER', 'failures', 'folder for failures (default: zablab-failures)'),
    detail: flag('list each property, and how many times it was checked'),
    json,
  },
  examples: {
    'zablab explore one-write --bound writes=1': 'try every order of the events of one additional write',
    'zablab explore resync-diff --until 2.33s --bound writes=1':
      'try a write at every moment while a follower catches up',
  },
  notes: [
    {
      heading: 'Limits for --bound',
      rows: {
        'crashes=N': 'up to N times, a server is killed',
        'powerFailures=N': 'up to N times, a machine loses power and its unsynced writes',
        'partitions=N': 'up to N times, one server is cut off from the others',
        'writes=N': 'up to N times, a client writes',
      },
    },
  ],
  exitCodes: {
    0: 'every order within the bound was tried, and no property is violated',
    1: 'a property is violated, or the ensemble stays without a leader',
    3: 'no verdict: some orders were not tried, no property had anything to check, or a step of the story never took effect',
  },
} as const satisfies Declaration;
