import { type Declaration, valued } from '../../arguments/declaration.ts';
import { json, storyOptions, strict } from '../../arguments/sharedOptions.ts';
import { ENSEMBLE_KINDS } from '../../../scenarios/story/syntax/fileKinds.ts';

export const diagnoseCommand = {
  name: 'diagnose',
  group: 'operate',
  title: 'explain outages from a story, a configuration, logs or data directories, and say what to do',
  argument: {
    usage: '<story, zoo.cfg…, log… or directory…>',
    max: Number.POSITIVE_INFINITY,
    takes: [...ENSEMBLE_KINDS, 'log'],
    withSteps: 'election',
    missing: { id: 'wrong.fileForgotten', params: { command: 'diagnose' } },
  },
  options: {
    ...storyOptions,
    out: valued(
      'FILE',
      'story.yaml',
      'write a story (.yaml, .json): your story with the remedy applied, or a story reconstructed from the logs or data directories',
      { writes: ['story'] },
    ),
    strict,
    json,
  },
  examples: {
    'zablab diagnose paused-leader': 'explain the outages of a built-in story',
    'zablab diagnose incident.yaml': 'explain the outages of your own story',
    'zablab diagnose zoo.cfg': 'check a configuration; Compose files and ConfigMaps work, too',
    'zablab diagnose zk1.log zk2.log zk3.log':
      'reconstruct what happened from server logs; "-" reads standard input',
    'zablab diagnose zk1/ zk2/ zk3/': 'read data directories, and find a safe order to start their servers',
    'zablab diagnose incident.yaml --out fixed.yaml': 'save the story with the remedy applied',
  },
  notes: [
    {
      heading: 'Output',
      rows: [
        ['outages', 'the times in which no write could succeed, and the servers that began to serve late'],
        ['cause', 'the fault, bug or wrong setting behind an outage'],
        ['remedy', 'a setting or an action that helps without losing data, and its drawback'],
      ],
    },
  ],
  exitCodes: {
    0: 'the diagnosis is printed; with --strict, 0 also means that no problem was found',
    1: 'with --strict: a problem was found, such as data on no volume. Other risks do not count',
    3: 'with --strict: the input has too little information for a verdict',
  },
} as const satisfies Declaration;
