import type { Declaration } from '../../arguments/declaration.ts';
import { ENSEMBLE_KINDS } from '../../../scenarios/story/syntax/fileKinds.ts';
import { bugNames, DEFAULT_RELEASE } from '../../../model/index.ts';
import { searchOptions } from '../../search/searchOptions.ts';

const JIRA = 'ZOOKEEPER-';

/** Numbers of JIRA ids, ascending. */
export const bugsOfZooKeeper: string = bugNames
  .filter((name) => name.startsWith(JIRA))
  .map((name) => Number(name.slice(JIRA.length)))
  .sort((a, b) => a - b)
  .join(', ');

/** Bugs with a name of their own: invented ones, and some of ZooKeeper. */
export const inventedBugs: string = bugNames.filter((name) => !name.startsWith(JIRA)).join(', ');

export const fuzzCommand = {
  name: 'fuzz',
  group: 'find',
  title: 'search for bugs: many runs with random faults, each checked against all properties',
  argument: {
    usage: '[story, zoo.cfg or program]',
    max: 1,
    takes: [...ENSEMBLE_KINDS, 'program'],
  },
  options: searchOptions,
  examples: {
    'zablab fuzz': 'do 1000 runs with all kinds of faults',
    'zablab fuzz zoo.cfg': 'find the fewest faults that break each guarantee of your ensemble',
    'zablab fuzz upgrade.yaml': 'add random faults to your story',
    'zablab fuzz --do "10s pause leader for 60s"': 'add random faults to this step',
    'zablab fuzz lock.ts': 'fuzz your client program or invariant',
    'zablab fuzz --exec "pytest test_lock.py"': 'test client code in any language',
    'zablab fuzz --find split-brain': `find a split brain that ZooKeeper ${DEFAULT_RELEASE} allows`,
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
    1: 'a property was violated, a row of the table has ✗, or the command of --exec failed under a fault',
    2: 'invalid input, or the command of --exec fails without faults',
    3: 'no verdict: a step or fault that you asked for took effect in no run, or there was nothing to check',
    130: 'interrupted; zablab reports the results so far and keeps their capsules. A second Ctrl-C stops it at once',
  },
} as const satisfies Declaration;
