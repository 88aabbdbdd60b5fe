/** The options of `zablab fuzz`. The subject of a search gets each one that determines the run, under its key. */
import { type Bug, bugNamed, bugNames, DEFAULT_RELEASE } from '../../model/index.ts';
import { suggest } from '../../scenarios/text/suggest.ts';
import { profileNames, searchNames } from '../../search/fuzz/swarmSettings.ts';
import { flag, repeated, valued } from '../arguments/declaration.ts';
import {
  accept,
  ensembleOptions,
  find,
  page,
  programLimit,
  reportOptions,
  storyOptions,
  workers,
  faultOptions,
} from '../arguments/sharedOptions.ts';
import { guaranteeNames } from '../../search/guarantees/guarantee.ts';
import { integer, milliseconds, oneOf } from '../arguments/values.ts';
import { acceptedBugs } from './acceptOption.ts';
import { shardOf } from './shard.ts';
import { InputError } from '../terminal/errors.ts';

export const RUNS_MAX = 1_000_000_000;
/** A run's seed is the campaign's seed, a slash and up to ten digits, and must fit into 64 characters. */
const SEED_CHARACTERS_MAX = 53;

const OF_EXEC = { needs: 'exec', determines: 'search' } as const;
const NOT_OF_EXEC = { inputs: ['model', 'clients', 'story', 'program'] } as const;

/** A run of a search of each single fault has many faults, and may meet several known bugs. */
function chosenRun(word: string, option: string): { readonly run: number; readonly bug: string | undefined } {
  const [, run = word, name] = /^(\d+):(.+)$/.exec(word) ?? [];
  return { run: integer(0, RUNS_MAX)(run, option), bug: name && acceptedBugs([name], option)[0] };
}

/** Printed commands have them in this order. */
export const searchOptions = {
  profile: valued(
    'NAME',
    'split-brain',
    'generate only one kind of run: split-brain, elections, recovery, disk, network, sessions, clients, reconfig or writes (default: all)',
    { read: oneOf([...profileNames, 'clients']), inputs: ['model', 'clients'], determines: 'run' },
  ),
  find: {
    ...find,
    text: `${find.text}; or two-lock-holders or stale-read. The search ends when it finds that`,
    read: oneOf(guaranteeNames),
    inputs: ['model', 'story'],
    determines: 'run',
  },
  faults: {
    ...faultOptions.faults,
    text: `${faultOptions.faults.text}. With --exec the kinds are loseReply, commitLate, staleRead, loseRequest, disconnect, isolate, lostLeader, expire and allDown`,
  },
  maxFaults: {
    ...faultOptions.maxFaults,
    text: `${faultOptions.maxFaults.text}. With --find, other violations under added faults are only listed`,
  },
  servers: {
    ...ensembleOptions.servers,
    text: 'number of voting servers, 1 to 9 (default: as in the story or zoo.cfg; without one, random in each run)',
  },
  bug: valued(
    'ID',
    'ZOOKEEPER-4643',
    'inject this bug and search for it: a name such as no-trunc, or a JIRA id such as 4643',
    { ...NOT_OF_EXEC, read: bugOf, determines: 'run' },
  ),
  release: {
    ...ensembleOptions.release,
    text: `release of ZooKeeper to simulate, such as 3.5.9 (default: as in the story, or ${DEFAULT_RELEASE}; with --bug, a release that has the bug)`,
  },
  bugs: ensembleOptions.bugs,
  full: flag(
    'continue each run to the end of its story; by default a run stops once all faults are over and all servers agree. Not for client programs',
    { inputs: ['model', 'story'], determines: 'run' },
  ),
  until: programLimit,
  search: valued(
    'NAME',
    'phases',
    'how faults are generated: swarm (the default), phases (of a recovery), priorities or random',
    { read: oneOf(searchNames), inputs: ['model'], isUnlisted: true, determines: 'run' },
  ),
  set: ensembleOptions.set,
  do: {
    ...storyOptions.do,
    text: 'add a fault or a request to each run (repeatable), as in "10s kill leader"; see "zablab help run". Without a file, the steps follow the start of the servers. Not for client programs. With --exec, they replace the search, and TIME is optional',
    inputs: ['story', 'command'],
  },
  seed: {
    ...ensembleOptions.seed,
    text: 'seed of the search (default: 1); run K uses the seed S/K',
    read: seedOf,
  },
  runs: valued(
    'N|all',
    '1000',
    'number of runs (default: 1000; for a file, enough for its table; with --find 5000, 50 for two-lock-holders or stale-read, or 200 if the story cannot have the split brain; --bug stops when it finds the bug). all: with a file and --max-faults 1, try each single fault',
    { read: runsOf, excludes: ['for'], determines: 'search' },
  ),
  for: valued('TIME', '60s', 'search for this long instead of a number of runs: 60s, 5m, 2h', {
    read: milliseconds,
    excludes: ['only'],
    determines: 'search',
  }),
  only: valued('K', '17', 'repeat only run number K of the search; K:BUG shows that known bug in it', {
    ...NOT_OF_EXEC,
    read: chosenRun,
    excludes: ['shard'],
    determines: 'search',
  }),
  shard: valued(
    'I/N',
    '2/4',
    'run only part I of N; the N parts together have the same runs as the whole search',
    { ...NOT_OF_EXEC, read: shardOf, determines: 'search' },
  ),
  queue: valued(
    'URL',
    'redis://localhost:6379',
    'distribute the runs to "zablab worker" on other machines, through the Redis server at this URL (default: ZABLAB_QUEUE)',
    NOT_OF_EXEC,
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
    { writes: ['results'] },
  ),
  detail: flag('list each property, and how many times it was checked', NOT_OF_EXEC),
  exec: valued(
    'COMMAND',
    '"pytest test_lock.py"',
    'test this command, which reads its connect string from the environment variable ZOOKEEPER. zablab runs the command many times, to try each kind of fault at each request that the command sends; --runs or --for adds random combinations of faults. The runs are sequential unless you give --workers',
  ),
  under: repeated(
    'PATH',
    '/locks',
    'with --exec: inject faults only at requests for this znode or its descendants (repeatable)',
    OF_EXEC,
  ),
  client: repeated(
    'N',
    '2',
    'with --exec: inject faults only for the Nth client that connects (repeatable)',
    { ...OF_EXEC, read: integer(1, 999_999) },
  ),
  tolerate: flag(
    'with --exec: do not count it as a failure if the command ends with a connection error',
    OF_EXEC,
  ),
  accept: {
    ...accept,
    text: `${accept.text}. With --exec, also a file that lists the known failures`,
    determines: 'search',
  },
  strict: flag('with --exec: also count failures that follow the expiry of a session', OF_EXEC),
  timeout: valued(
    'TIME',
    '30s',
    'with --exec: time limit of one run (default: three times the duration of a run without faults, plus 10 s)',
    { needs: 'exec', read: milliseconds, determines: 'run' },
  ),
  workers,
  page: { ...page, ...NOT_OF_EXEC },
  ...reportOptions,
} as const;

function runsOf(word: string, option: string): number | 'all' {
  return word === 'all' ? word : integer(1, RUNS_MAX)(word, option);
}

function bugOf(word: string): Bug {
  const bug = bugNamed(word);
  if (bug !== null) return bug;
  throw new InputError({ id: 'wrong.bug', params: { word, suggestion: suggest(word, bugNames) } });
}

function seedOf(word: string): string {
  const found = Array.from(word).length;
  if (found >= 1 && found <= SEED_CHARACTERS_MAX) return word;
  throw new InputError({ id: 'wrong.campaignSeed', params: { found, max: SEED_CHARACTERS_MAX } });
}
