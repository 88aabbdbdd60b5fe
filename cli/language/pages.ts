/** The help pages: English, the original that the translation follows row by row. */
import { checkPage as check } from './checkPage.ts';
import { conformPage as conform } from './conformPage.ts';
import { diagnosePage as diagnose } from './diagnosePage.ts';
import {
  explainPage as explain,
  fuzzPage as fuzz,
  replayPage as replay,
  shrinkPage as shrink,
} from './fuzzPages.ts';
import { historyPage } from './historyPage.ts';
import { interventionRows } from './interventionRows.ts';
import type { Page, PageName } from './page.ts';
import { explorePage as explore } from './explorePage.ts';
import { measurePage as measure } from './measurePage.ts';
import { reportPage as report, workerPage as worker } from './queuePages.ts';
import { servePage as serve } from './servePage.ts';
import { shellPage as shell } from './shellPage.ts';
import { viewPage as view } from './viewPage.ts';

const root: Page = {
  title: 'a laboratory for Apache ZooKeeper',
  sections: [
    {
      heading: 'Usage',
      rows: [
        ['zablab run <story or file> [options]', 'run a story and print what happens'],
        ['zablab diagnose <story or zoo.cfg>', 'explain outages and find the setting that shortens them'],
        ['zablab measure [zoo.cfg] [options]', 'measure outages after each kind of fault'],
        ['zablab view [story or file] [options]', 'view a run in a browser'],
        ['zablab serve [options]', 'serve real ZooKeeper clients, for tests'],
        ['zablab shell [options]', 'type commands as in zkCli, to simulated or real servers'],
        ['zablab check [folder] [options]', 'run all stories and report which fail'],
        ['zablab fuzz [options]', 'search for bugs: many runs with random faults'],
        ['zablab worker --queue <address>', 'run a part of a search on another machine'],
        ['zablab report <results>', 'show the results of a search as a page'],
        ['zablab explore <story or file>', 'try every order of what can happen, within a bound'],
        ['zablab replay <capsule>', 'repeat a recorded failure'],
        ['zablab explain <capsule or story>', 'print the chain of causes of a failure'],
        ['zablab shrink <capsule or story>', 'find a shorter story with the same failure'],
        ['zablab check-history <file>', 'check what clients saw against the guarantees of ZooKeeper'],
        ['zablab conform <file> [--json]', 'compare the model with a recording'],
        ['zablab list', 'list the built-in stories'],
        ['zablab diff <A> <B>', 'find where two runs diverge'],
        ['zablab help [command]', 'print this page, or the page of a command'],
      ],
    },
    {
      heading: 'Examples',
      rows: [
        ['zablab run fresh-five', 'five servers elect a leader'],
        ['zablab run fresh-five --set start.4=0.5s', 'what if server 4 had started earlier?'],
        ['zablab run my-story.yaml --json', 'your own story, with JSON output'],
        ['zablab check stories --junit report.xml', 'all stories in a folder, with a report for CI'],
        ['zablab fuzz --profile split-brain --for 60s', 'one minute of partitions'],
        ['zablab diff fresh-five@1 fresh-five@2', 'compare two seeds'],
      ],
    },
    {
      heading: 'Options of every command',
      rows: [
        ['--lang en|zh-CN', 'language (default: ZABLAB_LANG, then the locale)'],
        ['--help, -h', 'print the help page of the command'],
        ['--version, -V', 'print the version'],
      ],
    },
    {
      heading: 'Exit codes',
      rows: [
        ['0', 'success: everything is as expected'],
        ['1', 'an expectation or a property failed; for diff: the runs differ'],
        ['2', 'invalid input; one line says what is wrong and where'],
        ['70', 'internal error; prints a command that reproduces it'],
        ['130', 'interrupted'],
      ],
    },
  ],
};

const run: Page = {
  title: 'run a story and print what happened, and why',
  sections: [
    { heading: 'Usage', rows: [['zablab run <story or file> [options]', '']] },
    {
      heading: 'Examples',
      rows: [
        ['zablab run fresh-five', 'a built-in story'],
        ['zablab run fresh-five --seed 2', 'the same story with other delays'],
        ['zablab run fresh-five --set start.4=0.5s', 'the same story, but server 4 starts earlier'],
        ["zablab run fresh-five --do '6s kill leader'", 'the same story, but its leader is killed'],
        ['zablab run my-story.yaml --json', 'your own story (YAML or JSON)'],
        ['zablab run fresh-five --trace five.ndjson', 'save every row of the run'],
      ],
    },
    {
      heading: 'Run a program that uses clients',
      rows: [
        ['zablab run lock.ts', 'in virtual time: docs/programs.md'],
        ['zablab run lock.ts --fuzz 1000', 'with different faults each time, until it fails'],
        ['--story FILE', 'with these faults'],
        ['--record FILE', 'write the run, for zablab view, run and explain'],
      ],
    },
    {
      heading: 'Change the story for this run',
      rows: [
        ['--seed S', 'use another seed (1 to 64 characters)'],
        ['--servers N', 'number of servers (1 to 99)'],
        ['--until TIME', 'end of the run in virtual time: 90s, 2m'],
        [
          '--bugs as-released',
          'with the bugs that are open in every release of ZooKeeper; --bugs fixed: without them',
        ],
        [
          '--set KEY=VALUE',
          'override a setting (repeatable): tickTime=500, initLimit=5, syncLimit=2, ' +
            'latency=1ms..20ms, variants=NAME, start.4=0.5s …',
        ],
        [
          "--do 'TIME VERB …'",
          'inject a fault or a request at this time (repeatable); TIME/N means after N events of that time',
        ],
      ],
    },
    {
      heading: 'Verbs of --do',
      rows: [...interventionRows],
    },
    {
      heading: 'Output',
      rows: [
        ['--detail', 'print every message and every decision'],
        ['--json', 'print one JSON document on standard output; the lines go to standard error'],
        [
          '--trace FILE',
          'write every row to a file, one JSON object per line; the first line describes the run',
        ],
        ['--history FILE', 'save the requests of clients and their replies, for zablab check-history'],
        ['--lang en|zh-CN', 'language'],
      ],
    },
    {
      heading: 'See also',
      rows: [
        ['zablab list', 'the built-in stories'],
        ['zablab diff --help', 'compare two runs, or a trace with a run'],
      ],
    },
  ],
};

const list: Page = {
  title: 'list the built-in stories',
  sections: [
    { heading: 'Usage', rows: [['zablab list [--json]', '']] },
    {
      heading: 'Examples',
      rows: [
        ['zablab list', 'print names and titles'],
        ['zablab list --lang zh-CN', 'the same in Chinese'],
        ['zablab list --json', 'print an array of {name, title}'],
      ],
    },
    {
      heading: 'Options',
      rows: [
        ['--json', 'print one JSON document on standard output'],
        ['--lang en|zh-CN', 'language'],
      ],
    },
  ],
};

const diff: Page = {
  title: 'find the first event in which two runs differ, and print both states after it',
  sections: [
    {
      heading: 'Usage',
      rows: [
        ['zablab diff <A> <B>', 'each a trace file, STORY@SEED or STORY'],
        ["zablab diff <A> --do 'TIME VERB …'", 'a run, and the same run with an intervention'],
      ],
    },
    {
      heading: 'Examples',
      rows: [
        ['zablab diff fresh-five@1 fresh-five@2', 'one story with two seeds'],
        ['zablab diff before.ndjson after.ndjson', 'two runs that were saved with --trace'],
        ['zablab diff before.ndjson my-story.yaml@7', 'a saved run and a new one'],
        ["zablab diff fresh-five --do '6s kill leader'", 'what an intervention changes'],
      ],
    },
    {
      heading: 'Options',
      rows: [
        ["--do 'TIME VERB …'", 'applies to B, which is the run of A if left out (see zablab run --help)'],
        ['--lang en|zh-CN', 'language'],
      ],
    },
    {
      heading: 'Exit codes',
      rows: [
        ['0', 'the runs are equal'],
        ['1', 'they differ'],
      ],
    },
  ],
};

export const pagesInEnglish: Readonly<Record<PageName, Page>> = {
  root,
  run,
  diagnose,
  view,
  measure,
  serve,
  shell,
  check,
  fuzz,
  worker,
  report,
  explore,
  replay,
  explain,
  shrink,
  'check-history': historyPage,
  conform,
  list,
  diff,
};
