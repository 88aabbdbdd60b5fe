import { type Declaration, flag, valued } from '../../arguments/declaration.ts';
import {
  accept,
  reportOptions,
  serverWords,
  storyOptions,
  faultOptions,
} from '../../arguments/sharedOptions.ts';
import { ENSEMBLE_KINDS } from '../../../scenarios/story/syntax/fileKinds.ts';
import { formsIn } from '../../../scenarios/story/intervention/frontEnds.ts';
import { integer } from '../../arguments/values.ts';

export const interventionRows: readonly (readonly [string, string])[] = formsIn('do').map(
  ({ name, usage, syntax }) =>
    [name, `${usage}${syntax === 'zkCli' ? ' (zkCli)' : ''}`.slice(name.length + 1)] as const,
);

export const runCommand = {
  name: 'run',
  group: 'start',
  title: 'run a story and print what happened, and why',
  argument: {
    usage: '[story, zoo.cfg or program]',
    max: 1,
    takes: [...ENSEMBLE_KINDS, 'program'],
  },
  options: {
    ...storyOptions,
    until: {
      ...storyOptions.until,
      text: 'end the run at this virtual time, such as 90s (default: when the servers stop changing). For a client program, TIME is a limit (default: 2m): the program fails if it has not finished by then',
    },
    do: { ...storyOptions.do, inputs: ['story'] },
    story: valued(
      'FILE',
      'story.yaml',
      'client programs only: run the program under the faults of this story',
      { inputs: ['program'], determines: 'run' },
    ),
    record: valued(
      'FILE',
      'night.ndjson',
      'client programs only: save a recording, which zablab view, run and explain can replay',
      { writes: ['recording'], inputs: ['program'] },
    ),
    long: flag('print all main decisions of the servers, even if the output is longer than a screen', {
      inputs: ['story'],
    }),
    detail: flag('print every message, decision and check, and a remedy if one is found', {
      inputs: ['story'],
    }),
    trace: valued(
      'FILE',
      'run.ndjson',
      'write every event to this file, one JSON object per line; the first line describes the run',
      { writes: ['trace'], inputs: ['story'] },
    ),
    history: valued(
      'FILE',
      'clients.ndjson',
      'save the requests of clients and their replies, for zablab check-history',
      { writes: ['history'] },
    ),
    fuzz: valued('N', '1000', 'client programs only: run the program up to N times with random faults', {
      inputs: ['program'],
      read: integer(1, 1_000_000),
      excludes: ['history'],
    }),
    faults: { ...faultOptions.faults, inputs: ['program'] },
    maxFaults: { ...faultOptions.maxFaults, inputs: ['program'] },
    accept: { ...accept, inputs: ['program'], needs: 'fuzz' },
    ...reportOptions,
  },
  examples: {
    'zablab run': 'three servers elect a leader',
    'zablab run --servers 5 --do "10s partition leader"': 'five servers; the leader is cut off at 10 s',
    'zablab run --do "10s partition leader" --do "12s write leader /a=1"':
      'try to write to a leader that is cut off',
    'zablab run --do "10s kill leader" --do "20s start leader"':
      'kill the leader, and start it again 10 s later',
    'zablab run --servers 5 --do "0s start 1,2" --do "9s start 3"':
      'start only three of five servers, at these times',
    'zablab run --do "9s start 4 members 1,2,4"': 'start a new server whose zoo.cfg lists servers 1, 2 and 4',
    'zablab help partition': 'explain one verb of --do, with an example',
    'zablab list lost write': 'find a built-in story by words',
    'zablab run fresh-five': 'run a built-in story',
    'zablab run fresh-five --seed 2': 'run a story with other random delays',
    'zablab run fresh-five --set start.4=0.5s': 'run a story with server 4 starting at 0.5 s',
    'zablab run my-story.yaml --json': 'run your own story, and print the result as JSON',
    'zablab run fresh-five --trace five.ndjson': 'save every event of the run',
    'zablab run lock.ts': 'run a client program; see docs/reference/programs.md',
    'zablab run lock.ts --fuzz 1000': 'run a client program under random faults until it fails',
  },
  notes: [
    {
      heading: 'Settings of --set',
      rows: {
        'tickTime, syncLimit, forceSync …': 'settings of ZooKeeper, with the names and units of zoo.cfg',
        'readOnlyMode, tcpKeepAlive …': 'switches; the value is true or false',
        'role.4=observer': 'makes server 4 an observer; a new id adds a server',
        'groups=1,2,3|4,5,6  weight.3=0':
          'hierarchical quorums: two groups of servers, and the weight of server 3',
        'zxid.2=1.9  epoch.1=2': 'the initial disks: the last zxid of server 2, and the epoch of server 1',
        'log.2=1.1-1.3,2.1': 'the whole log of server 2',
        'variants=NAME': 'injects the bug NAME; "variants=" removes all injected bugs',
      },
    },
    { heading: 'Servers in --do', rows: serverWords },
    {
      heading: 'Verbs of --do, and their arguments',
      rows: interventionRows,
    },
  ],
  exitCodes: {
    0: 'passed: every step took effect, and nothing failed',
    1: 'failed: an expectation was not met, a property was violated, or the client program failed',
    3: 'no verdict: a step never took effect, or a claim had nothing to check',
  },
} as const satisfies Declaration;
