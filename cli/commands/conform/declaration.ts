import type { Declaration } from '../arguments/declaration.ts';
import { json } from '../arguments/sharedOptions.ts';

export const conformCommand = {
  name: 'conform',
  group: 'find',
  title: 'compare recordings of a real ZooKeeper with the model',
  argument: {
    usage: '<file>',
    max: 1,
    takes: ['realRecording'],
    missing: { id: 'wrong.recordingForgotten', params: {} },
  },
  options: {
    json: {
      ...json,
      text: 'print one JSON document: {cases, agreeing, differences}, or for the answers of a server {sequences, steps, agreeing, differences}',
    },
  },
  examples: {
    'zablab conform elections.ndjson.gz': 'check every case of a recording (one JSON object per line)',
    'zablab conform tree.ndjson.gz': 'compare every answer and event that the clients of one server received',
    'zablab conform sessions.ndjson.gz': 'compare how long sessions outlived their clients',
    'zablab conform elections.ndjson --json': 'the same as JSON',
  },
  notes: [
    {
      heading: 'When a case agrees',
      rows: [
        [
          'most cases',
          'at least one of the seeds 0 to 255 gives every recorded leader, state, zxid, epoch file, sync mode and node',
        ],
        ['start orders', 'in addition, every seed gives the recorded leader, zxids and sync modes'],
        [
          'answers of a server',
          'every field is equal on a standalone server and, except zxids, through a follower; times are not compared',
        ],
        [
          'sessions',
          'the simulated servers give each expiry, with delays of up to 100 ms; cases that were only described have no steps',
        ],
      ],
    },
  ],
  exitCodes: {
    0: 'everything agrees',
    1: 'something differs: the first different field of each case or step is printed',
  },
} as const satisfies Declaration;
