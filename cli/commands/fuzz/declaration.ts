import { type Declaration, flag, repeated, unlisted, valued } from '../arguments/declaration.ts';
import {
  ensembleOptions,
  find,
  page,
  programLimit,
  reportOptions,
  workers,
} from '../arguments/sharedOptions.ts';
import { ENSEMBLE_KINDS } from '../../../scenarios/story/syntax/fileKinds.ts';
import { bugNames } from '../../../model/index.ts';

const JIRA = 'ZOOKEEPER-';

/** Numbers of JIRA ids, ascending. */
export const bugsOfZooKeeper: string = bugNames
  .filter((name) => name.startsWith(JIRA))
  .map((name) => Number(name.slice(JIRA.length)))
  .sort((a, b) => a - b)
  .join(', ');

/** Invented bugs: no one has reported them in ZooKeeper, but the properties must find them. */
export const inventedBugs: string = bugNames.filter((name) => !name.startsWith(JIRA)).join(', ');

/** Only `--exec` takes these. */
export const execOptions = {
  faults: valued(
    'KIND,…',
    'loseReply,commitLate',
    'with --exec: only these of loseReply, commitLate, staleRead, loseRequest, disconnect, isolate, lostLeader, expire and outage',
  ),
  under: repeated(
    'PATH',
    '/locks',
    'with --exec: faults only at requests for this znode or below (repeatable)',
  ),
  client: repeated('N', '2', 'with --exec: faults only for the client that connects as the Nth (repeatable)'),
  tolerate: flag('with --exec: a connection error that reaches the caller is not a failure'),
  accept: valued(
    'FILE',
    'accepted.yaml',
    'with --exec: the failures that this file lists are known, and do not count',
  ),
  strict: flag('with --exec: failures after the expiry of a session count, too'),
  timeout: valued(
    'TIME',
    '30s',
    'with --exec: time limit of a run (default: 10 s more than three times a run without faults)',
  ),
  do: repeated(
    '"VERB …"',
    '"on 2nd create: loseReply"',
    'with --exec: run with these faults instead of searching (repeatable)',
  ),
};

export const fuzzCommand = {
  name: 'fuzz',
  group: 'find',
  title: 'search for bugs: many runs with random faults, each checked against all properties',
  argument: {
    usage: '[story, zoo.cfg or program]',
    max: 1,
    takes: [...ENSEMBLE_KINDS, 'program'],
  },
  options: {
    ...ensembleOptions,
    profile: valued(
      'NAME',
      'split-brain',
      'only one kind of run: split-brain, elections, recovery, disk, network, sessions, clients, reconfig or writes (default: all)',
    ),
    find: { ...find, text: `${find.text}. The search ends at the first` },
    search: unlisted(
      valued(
        'NAME',
        'phases',
        'how faults are drawn: swarm (the default), phases (of a recovery), priorities or random',
      ),
    ),
    servers: {
      ...ensembleOptions.servers,
      text: 'number of voting servers, 1 to 9 (default: random in each run)',
    },
    bug: valued('ID', 'ZOOKEEPER-4643', 'turn a bug on: a variant of the model, or a JIRA id such as 4643'),
    release: {
      ...ensembleOptions.release,
      text: 'a release such as 3.5.9 (default: that of the bug, or the newest)',
    },
    bugs: {
      ...ensembleOptions.bugs,
      text: 'with the bugs that are open in every release of ZooKeeper; fixed by default',
    },
    runs: valued(
      'N',
      '1000',
      'number of runs (default: 1000; with --find 5000, or 200 if all quorums meet). Without it, --bug ends when the bug is found',
    ),
    for: valued('TIME', '60s', 'run for this time instead: 60s, 5m, 2h'),
    only: valued('K', '17', 'run only the run with this number'),
    full: flag(
      'run each story to its end, not only until all faults are over and all servers agree; not for programs',
    ),
    until: programLimit,
    shard: valued('I/N', '2/4', 'run only part I of N; together the parts are the same runs'),
    seed: { ...ensembleOptions.seed, text: 'seed of the search (default: 1); run K uses the seed S/K' },
    queue: valued(
      'URL',
      'redis://localhost:6379',
      'let "zablab worker" on other machines do the runs; URL of Redis (default: ZABLAB_QUEUE)',
    ),
    out: valued(
      'FOLDER',
      'failures',
      'folder for capsules (default: zablab-failures); existing files are kept',
    ),
    results: valued(
      'FILE',
      'results.ndjson',
      'append all results to this file, and continue if it has some already (--exec begins again)',
    ),
    detail: flag('list each property, and how many cases it has judged'),
    exec: valued(
      'COMMAND',
      '"pytest test_lock.py"',
      'test a command in any language, which finds its servers in the variable ZOOKEEPER: each single fault at each request, then combinations for --runs or --for; one run at a time unless --workers is given',
    ),
    ...execOptions,
    workers,
    page,
    ...reportOptions,
  },
  examples: {
    'zablab fuzz': '1000 runs with all kinds of faults',
    'zablab fuzz zoo.cfg': 'is your ensemble safe?',
    'zablab fuzz upgrade.yaml': 'your steps, with faults between them',
    'zablab fuzz lock.ts': 'your client program or invariant',
    'zablab fuzz --exec "pytest test_lock.py"': 'your client code, in any language',
    'zablab fuzz --find split-brain --bugs as-released': 'a split brain that ZooKeeper still has',
    'zablab fuzz --profile split-brain --for 60s': 'one minute of partitions',
    'zablab fuzz --bug ZOOKEEPER-4643': 'a known bug of ZooKeeper, in a release that has it',
    'zablab fuzz --release 3.5.9': 'search an old release',
    'zablab fuzz --seed nightly --only 17': 'repeat one run',
  },
  notes: [
    {
      heading: 'How it works',
      rows: [
        ['first part', 'random faults and writes; no safety property may be violated'],
        ['second part', 'the faults of a quorum end; it must recover in time'],
        ['guided runs', 'some runs continue the rare states of those before them'],
        [
          'a failure',
          'the first one of each property is continued until it harms, minimised, explained and saved as a capsule',
        ],
        ['probes', 'situations a good search reaches; if it misses them, it proves little'],
      ],
    },
    {
      heading: 'Bugs for --bug',
      rows: [
        ['ZOOKEEPER-', bugsOfZooKeeper],
        ['variants', inventedBugs],
      ],
    },
  ],
  exitCodes: {
    0: 'something was checked, and nothing failed',
    1: 'a property was violated, or the command of --exec failed under a fault',
    2: 'invalid input, or the command of --exec fails without faults',
    3: 'no verdict: something that was asked for happened in no run, or nothing was judged',
    130: 'interrupted; results so far are reported and capsules kept. Interrupt again to stop at once',
  },
} as const satisfies Declaration;
