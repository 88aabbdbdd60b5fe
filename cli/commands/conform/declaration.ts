import { type Declaration, repeated, valued } from '../arguments/declaration.ts';
import { json, reportOptions, storyOptions } from '../arguments/sharedOptions.ts';

export const conformCommand = {
  name: 'conform',
  group: 'find',
  title: 'play stories on real ZooKeeper servers, and compare them with the model',
  argument: {
    usage: '<story …|recording>',
    max: Number.POSITIVE_INFINITY,
    takes: ['realRecording', 'story', 'capsule'],
    missing: { id: 'wrong.recordingForgotten', params: {} },
  },
  options: {
    real: valued(
      'PATH',
      '/usr/share/java/zookeeper.jar',
      'an installation of ZooKeeper, or a class path; needs Linux, Java and a C compiler',
    ),
    java: repeated('OPTION', '-ea', 'an option of Java for each real server (repeatable), as in --java=-ea'),
    out: valued('FOLDER', 'played', 'keep a bug report for each story here, with packets, logs and disks'),
    ...storyOptions,
    release: { ...storyOptions.release, text: 'release of the model (default: that of the real servers)' },
    bugs: {
      ...storyOptions.bugs,
      text: 'as-released (default): with the bugs that are open in every release; fixed: without them',
    },
    ...reportOptions,
    json: {
      ...json,
      text: 'print one JSON document: {release, counts, stories}; for a recording {cases, agreeing, differences}, or for the answers of a server {sequences, steps, agreeing, differences}',
    },
  },
  examples: {
    'zablab conform one-write --real /usr/share/java/zookeeper.jar': "on Debian's servers",
    'zablab conform ack-outlives-log --real /opt/zookeeper --out played':
      'confirm a bug, and keep what a maintainer needs',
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
          'a story',
          'each vote, packet, reply and sync is equal, and at the end each role, epoch, log, znode and harm; there is one seed',
        ],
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
    3: 'a story has a step, or needs an order of threads, that real servers cannot be given',
  },
} as const satisfies Declaration;
