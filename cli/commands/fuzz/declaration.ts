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
    'with --exec: inject only these kinds of faults. The kinds are loseReply, commitLate, staleRead, loseRequest, disconnect, isolate, lostLeader, expire and allDown',
  ),
  under: repeated(
    'PATH',
    '/locks',
    'with --exec: inject faults only at requests for this znode or its descendants (repeatable)',
  ),
  client: repeated('N', '2', 'with --exec: inject faults only for the Nth client that connects (repeatable)'),
  tolerate: flag('with --exec: do not count it as a failure if the command ends with a connection error'),
  accept: valued(
    'FILE',
    'accepted.yaml',
    'with --exec: do not count the known failures that this file lists',
  ),
  strict: flag('with --exec: also count failures that follow the expiry of a session'),
  timeout: valued(
    'TIME',
    '30s',
    'with --exec: time limit of one run (default: three times the duration of a run without faults, plus 10 s)',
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
      'generate only one kind of run: split-brain, elections, recovery, disk, network, sessions, clients, reconfig or writes (default: all)',
    ),
    find: { ...find, text: `${find.text}. The search ends when it first finds that harm` },
    search: unlisted(
      valued(
        'NAME',
        'phases',
        'how faults are generated: swarm (the default), phases (of a recovery), priorities or random',
      ),
    ),
    servers: {
      ...ensembleOptions.servers,
      text: 'number of voting servers, 1 to 9 (default: random in each run)',
    },
    bug: valued(
      'ID',
      'ZOOKEEPER-4643',
      'inject this bug and search for it: a name such as no-trunc, or a JIRA id such as 4643',
    ),
    release: {
      ...ensembleOptions.release,
      text: 'release of ZooKeeper to simulate, such as 3.5.9 (default: the newest; with --bug, a release that has the bug)',
    },
    bugs: {
      ...ensembleOptions.bugs,
      text: 'as-released: simulate the bugs that no release of ZooKeeper has fixed; fixed (default): simulate fixes for them',
    },
    runs: valued(
      'N',
      '1000',
      'number of runs (default: 1000, or 5000 with --find). If the protocol rules out a split brain in your story, --find split-brain does 200 runs by default. If you give --bug without --runs, the search ends as soon as it finds the bug',
    ),
    for: valued('TIME', '60s', 'search for this long instead of a number of runs: 60s, 5m, 2h'),
    only: valued('K', '17', 'repeat only run number K of the search'),
    full: flag(
      'continue each run to the end of its story; by default a run stops once all faults are over and all servers agree. Not for client programs',
    ),
    until: programLimit,
    shard: valued(
      'I/N',
      '2/4',
      'run only part I of N; the N parts together have the same runs as the whole search',
    ),
    seed: { ...ensembleOptions.seed, text: 'seed of the search (default: 1); run K uses the seed S/K' },
    queue: valued(
      'URL',
      'redis://localhost:6379',
      'distribute the runs to "zablab worker" on other machines, through the Redis server at this URL (default: ZABLAB_QUEUE)',
    ),
    out: valued(
      'FOLDER',
      'failures',
      'folder for the capsules that reproduce failures (default: zablab-failures); existing files are kept',
    ),
    results: valued(
      'FILE',
      'results.ndjson',
      'append the results to this file, for "zablab report". If the file already has results, the search resumes after them. A search with --exec does not resume, but starts from the beginning',
    ),
    detail: flag('list each property, and how many times it was checked'),
    exec: valued(
      'COMMAND',
      '"pytest test_lock.py"',
      'test this command, which reads its connect string from the environment variable ZOOKEEPER. zablab runs the command many times, to try each kind of fault at each request that the command sends; --runs or --for adds random combinations of faults. The runs are sequential unless you give --workers',
    ),
    ...execOptions,
    workers,
    page,
    ...reportOptions,
  },
  examples: {
    'zablab fuzz': 'do 1000 runs with all kinds of faults',
    'zablab fuzz zoo.cfg': 'fuzz the ensemble that your zoo.cfg describes',
    'zablab fuzz upgrade.yaml': 'add random faults to your story',
    'zablab fuzz lock.ts': 'fuzz your client program or invariant',
    'zablab fuzz --exec "pytest test_lock.py"': 'test client code in any language',
    'zablab fuzz --find split-brain --bugs as-released':
      'find a split brain that the newest ZooKeeper allows',
    'zablab fuzz --profile split-brain --for 60s': 'fuzz with network partitions for one minute',
    'zablab fuzz --bug ZOOKEEPER-4643': 'find a known bug, in a release that has it',
    'zablab fuzz --release 3.5.9': 'search an old release',
    'zablab fuzz --seed nightly --only 17': 'repeat run 17 of the search with this seed',
  },
  notes: [
    {
      heading: 'How it works',
      rows: [
        [
          'first part of a run',
          'zablab injects random faults while clients write; no safety property may be violated',
        ],
        [
          'second part of a run',
          'after the random faults, zablab picks a quorum of servers and ends all their faults; these servers must then have a leader and apply a write before a deadline',
        ],
        [
          'coverage-guided runs',
          'some runs resume from rarely seen states of earlier runs, and add faults there',
        ],
        [
          'a failure',
          'for each violated property, zablab continues the first failing run to see whether it does harm, such as a lost write. Then zablab shrinks the run, explains it, and saves it as a capsule',
        ],
        [
          'coverage',
          'coverage goals are states that a good search reaches, such as a truncated log; a search that misses many of them proves little',
        ],
      ],
    },
    {
      heading: 'Bugs for --bug',
      rows: [
        ['ZOOKEEPER-', bugsOfZooKeeper],
        ['by name', inventedBugs],
      ],
    },
  ],
  exitCodes: {
    0: 'passed: something was checked, and nothing failed',
    1: 'a property was violated, or the command of --exec failed under a fault',
    2: 'invalid input, or the command of --exec fails without faults',
    3: 'no verdict: a step or fault that you asked for took effect in no run, or there was nothing to check',
    130: 'interrupted; zablab reports the results so far and keeps their capsules. A second Ctrl-C stops it at once',
  },
} as const satisfies Declaration;
