import { type Declaration, repeated, valued } from '../../arguments/declaration.ts';
import { json, reportOptions, storyOptions } from '../../arguments/sharedOptions.ts';

export const conformCommand = {
  name: 'conform',
  group: 'find',
  title: 'run stories on real ZooKeeper servers, and compare the servers with the simulation',
  argument: {
    usage: '<story …|capture>',
    max: Number.POSITIVE_INFINITY,
    takes: ['realRecording', 'story', 'capsule'],
    missing: { id: 'wrong.recordingForgotten', params: {} },
  },
  options: {
    real: valued(
      'PATH',
      '/usr/share/java/zookeeper.jar',
      'the folder in which ZooKeeper is installed, or a class path; needs Linux, Java and a C compiler',
    ),
    java: repeated(
      'OPTION',
      '-ea',
      'pass this option to the JVM of each real server (repeatable), as in --java=-ea',
    ),
    out: valued(
      'FOLDER',
      'played',
      'write a bug report for each story into this folder, with the packets, logs and data directories',
    ),
    ...storyOptions,
    release: {
      ...storyOptions.release,
      text: 'release of ZooKeeper to simulate (default: the release of the real servers)',
    },
    bugs: {
      ...storyOptions.bugs,
      text: '"as-released" (default) simulates the open bugs of ZooKeeper. "fixed" simulates fixes for them',
    },
    ...reportOptions,
    json: {
      ...json,
      text: "print one JSON document. For stories: {release, counts, stories}. For a capture of an ensemble: {cases, agreeing, differences}. For a capture of one server's replies: {sequences, steps, agreeing, differences}",
    },
  },
  examples: {
    'zablab conform one-write --real /usr/share/java/zookeeper.jar': "use the ZooKeeper of Debian's package",
    'zablab conform ack-outlives-log --real /opt/zookeeper --out played':
      'confirm a bug on real servers, and save a bug report',
    'zablab conform failure.zsim --real /opt/zookeeper': 'check a capsule on real servers',
    'zablab conform one-write --real /opt/zookeeper --json': 'print the result as JSON',
  },
  notes: [
    {
      heading: 'When the simulation agrees with the real servers',
      rows: [
        [
          'a story',
          'in one run, every vote, packet, reply and fsync is equal. At the end, the roles, epochs, logs, znodes and harms are equal',
        ],
        [
          'a capture',
          'a capture is a file of what real servers did; the repository has some, and the package has none. A captured case agrees if one of the seeds 0 to 255 reproduces all its leaders, states, zxids, epoch files, synchronisation modes and znodes',
        ],
        [
          'captured starts',
          'for a captured case about the order in which servers start, the simulation must give the captured leader, zxids and synchronisation modes with every seed that zablab tries',
        ],
        [
          'captured replies',
          'a simulated standalone server must give the same reply as the real server, except for the ctime and mtime of znodes. If the request goes through a simulated follower instead, the zxids may differ too',
        ],
        [
          'captured sessions',
          'the simulated servers must expire each session at the captured time, allowing for message delays of up to 100 ms. Cases that have only a description, and no steps, are not compared',
        ],
      ],
    },
  ],
  exitCodes: {
    0: 'everything agrees',
    1: 'something differs: the first different field of each case or step is printed',
    3: 'no verdict: a story needs a step or an order of threads that zablab cannot force on real servers',
  },
} as const satisfies Declaration;
