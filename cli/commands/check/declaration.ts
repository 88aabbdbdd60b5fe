import { type Declaration, flag, repeated, valued } from '../../arguments/declaration.ts';
import {
  accept,
  ensembleOptions,
  page,
  programLimit,
  reportOptions,
  workers,
  faultOptions,
} from '../../arguments/sharedOptions.ts';
import { ENSEMBLE_KINDS } from '../../../scenarios/story/syntax/fileKinds.ts';
import { RUNS_MAX } from '../../search/searchOptions.ts';
import { shardOf } from '../../search/shard.ts';
import { wallTime } from '../../arguments/values.ts';
import { InputError } from '../../terminal/errors.ts';
import { checkMessage } from './texts.ts';

export const checkCommand = {
  name: 'check',
  group: 'test',
  title: 'run all stories, client programs and saved failures, and report which fail',
  argument: {
    usage: '[folders and files]',
    max: Infinity,
    takes: [...ENSEMBLE_KINDS, 'program', 'homework'],
  },
  options: {
    ...ensembleOptions,
    exclude: repeated(
      'PATTERN',
      "'*.draft.yaml'",
      'skip the files and folders that match (repeatable): fixtures, *.draft.yaml, old/**',
    ),
    builtIn: flag(
      'also check the built-in stories and, with --fuzz, search generated stories (default without a path)',
      { excludes: ['noBuiltIn'] },
    ),
    noBuiltIn: flag('check only your files (default with a path)'),
    detail: flag('print a line for each built-in story'),
    until: programLimit,
    homework: valued('NAME', '2', 'the homework that you have set (default: the commonest in each list)'),
    fuzz: valued(
      'N|TIME|all',
      '60s',
      'also search with random faults: one search for each story and each program. Each search does N runs, or all searches together take TIME. all: search only your stories, and try each single fault in them, as "fuzz --max-faults 1 --runs all" does',
      { read: budgetOf },
    ),
    faults: { ...faultOptions.faults, needs: 'fuzz' },
    maxFaults: { ...faultOptions.maxFaults, needs: 'fuzz' },
    accept: { ...accept, needs: 'fuzz' },
    shard: valued('I/N', '2/4', 'check only part I of N, so that N machines share the work', {
      read: shardOf,
    }),
    workers: { ...workers, needs: 'fuzz' },
    page,
    ...reportOptions,
  },
  examples: {
    'zablab check': 'check the built-in stories',
    'zablab check stories': 'check every file in stories/',
    'zablab check stories --fuzz 60s': 'check the files, then search with random faults for 60 s',
    'zablab check stories --junit report.xml': 'check the files, and write a JUnit report',
  },
  notes: [
    {
      heading: 'Input',
      rows: [
        [
          'folder',
          'all files in the folder and its subfolders, except hidden files and node_modules. The output names each file that is skipped',
        ],
        ['*.yaml, *.yml, *.json', 'stories: each expectation must be met'],
        [
          '*.mjs, *.ts',
          'client programs, which must finish, and invariants, which must hold. A module needs a default export, or the exports "story" and "claim"',
        ],
        [
          'zoo.cfg',
          "a configuration: zablab simulates its servers and the loss of the leader's machine, and no property may be violated",
        ],
        ['*.zsim', 'capsules: the saved failure must happen again'],
        [
          'homework links',
          'a text file with the links that students have handed in for homework or exercises: zablab marks each row',
        ],
      ],
    },
    {
      heading: 'GitHub Actions',
      rows: { '': 'zablab annotates the lines of the files that fail, and writes the summary of the job' },
    },
    {
      heading: 'What the options change',
      rows: {
        '--servers, --release, --bugs, --set':
          'these options apply to your stories, your programs and the random runs. They never change a capsule. They change the built-in stories only if you check nothing else, that is, if you give neither a path nor --fuzz',
        '--seed':
          'without --fuzz, the seed applies to the same runs as --servers does. With --fuzz, it is the seed of the search and of nothing else',
      },
    },
  ],
  exitCodes: {
    0: 'all checks passed',
    1: 'at least one check failed',
    2: 'a file is invalid; all other files were checked',
    3: 'nothing failed, but at least one check has no verdict, or nothing was checked',
    130: 'interrupted',
  },
} as const satisfies Declaration;

/** `--fuzz 500`, `--fuzz 60s` or `--fuzz all`. */
function budgetOf(word: string): { readonly runs: number } | { readonly ms: number } | 'all' {
  if (word === 'all') return word;
  const [runs, ms] = [/^\d{1,10}$/.test(word) ? Number(word) : 0, wallTime(word)];
  if (runs >= 1 && runs <= RUNS_MAX) return { runs };
  if (ms === null) throw new InputError(checkMessage('wrong.budget', { word }));
  return { ms };
}
