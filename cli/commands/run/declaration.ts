import { type Declaration, flag, valued } from '../arguments/declaration.ts';
import { reportOptions, serverWords, storyOptions } from '../arguments/sharedOptions.ts';
import { STORY_KINDS } from '../../../scenarios/story/syntax/fileKinds.ts';
import { formsIn } from '../../../scenarios/story/intervention/frontEnds.ts';

export const interventionRows: readonly (readonly [string, string])[] = formsIn('do').map(
  ({ name, usage, syntax }) =>
    [name, `${usage}${syntax === 'zkCli' ? ' (zkCli)' : ''}`.slice(name.length + 1)] as const,
);

export const runCommand = {
  name: 'run',
  group: 'start',
  title: 'run a story and print what happened, and why',
  argument: {
    usage: '[story or program]',
    max: 1,
    takes: [...STORY_KINDS, 'program'],
  },
  options: {
    ...storyOptions,
    until: {
      ...storyOptions.until,
      text: 'end of the run in virtual time: 90s, 2m (default: when the servers are steady). A program that still waits then has failed (default: 2m)',
    },
    story: valued('FILE', 'story.yaml', 'programs only: use the faults of this story'),
    record: valued('FILE', 'night.ndjson', 'programs only: write the run, for zablab view, run and explain'),
    long: flag('print each decision, not only those that fit on a screen'),
    detail: flag('print every message, decision and check, and a remedy if one is found'),
    trace: valued(
      'FILE',
      'run.ndjson',
      'write every row to a file, one JSON object per line; the first line describes the run',
    ),
    history: valued(
      'FILE',
      'clients.ndjson',
      'save the requests of clients and their replies, for zablab check-history',
    ),
    fuzz: valued('N', '1000', 'programs only: up to N runs with random faults'),
    ...reportOptions,
  },
  examples: {
    'zablab run': 'three servers elect a leader',
    'zablab run --servers 5 --do "10s partition leader"': 'five servers, and what happens to them',
    'zablab run --do "10s partition leader" --do "12s write leader /a=1"': 'a write to the minority',
    'zablab run --do "10s kill leader" --do "20s start leader"': 'the old leader returns',
    'zablab run --servers 5 --do "0s start 1,2" --do "9s start 3"':
      'only these servers start, at these times',
    'zablab run --do "9s start 4 members 1,2,4"': 'a new server, with this list in its zoo.cfg',
    'zablab help partition': 'one verb of --do, with an example',
    'zablab list lost write': 'find a built-in story by words',
    'zablab run fresh-five': 'a built-in story',
    'zablab run fresh-five --seed 2': 'the same story with other delays',
    'zablab run fresh-five --set start.4=0.5s': 'the same story, but server 4 starts earlier',
    'zablab run my-story.yaml --json': 'your own story (YAML or JSON)',
    'zablab run fresh-five --trace five.ndjson': 'save every row of the run',
    'zablab run lock.ts': 'in virtual time: docs/reference/programs.md',
    'zablab run lock.ts --fuzz 1000': 'with different faults each time, until it fails',
  },
  notes: [
    {
      heading: 'Settings of --set',
      rows: {
        'tickTime, syncLimit, forceSync …': 'as in zoo.cfg',
        'readOnlyMode, tcpKeepAlive …': 'true or false',
        'role.4=observer': 'adds an observer, or makes a server one',
        'groups=1,2,3|4,5,6  weight.3=0': 'hierarchical quorums',
        'zxid.2=1.9  epoch.1=2': 'what a server has on its disk at first',
        'variants=NAME': 'switches a bug on; "variants=" switches it off',
      },
    },
    { heading: 'Servers in --do', rows: serverWords },
    {
      heading: 'Verbs of --do',
      rows: interventionRows,
    },
  ],
  exitCodes: {
    0: 'all that was asked for happened, and nothing failed',
    1: 'an expectation, a property or the program failed',
    3: 'no verdict: a step never happened, or a claim had nothing to judge',
  },
} as const satisfies Declaration;
