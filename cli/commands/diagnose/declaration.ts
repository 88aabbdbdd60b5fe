import { type Declaration, valued } from '../arguments/declaration.ts';
import { json, storyOptions, strict } from '../arguments/sharedOptions.ts';
import { ENSEMBLE_KINDS } from '../../../scenarios/story/syntax/fileKinds.ts';

export const diagnoseCommand = {
  name: 'diagnose',
  group: 'operate',
  title: 'explain outages from a story, a configuration, logs or data directories, and say what to do',
  argument: {
    usage: '<story, zoo.cfg…, log… or directory…>',
    max: Number.POSITIVE_INFINITY,
    takes: [...ENSEMBLE_KINDS, 'log'],
    missing: { id: 'wrong.fileForgotten', params: { command: 'diagnose' } },
  },
  options: {
    ...storyOptions,
    out: valued(
      'FILE',
      'story.yaml',
      'write the story with the remedy, or the story of logs or disks (.yaml, .json)',
    ),
    strict,
    json,
  },
  examples: {
    'zablab diagnose paused-leader': 'a built-in story',
    'zablab diagnose incident.yaml': 'your own story',
    'zablab diagnose zoo.cfg': 'is it sound? Also Compose files and ConfigMaps',
    'zablab diagnose zk1.log zk2.log zk3.log': 'what happened? "-" reads standard input',
    'zablab diagnose zk1/ zk2/ zk3/': 'in which order is it safe to start them?',
    'zablab diagnose incident.yaml --out fixed.yaml': 'write the story with the remedy',
  },
  notes: [
    {
      heading: 'Output',
      rows: [
        ['outages', 'when no write could succeed, and servers that served late'],
        ['cause', 'the fault or the mistake behind them'],
        ['remedy', 'a setting or an action that helps and loses nothing, with its price'],
      ],
    },
  ],
  exitCodes: {
    0: 'diagnosed; with --strict: and no problem was found',
    1: 'with --strict: a problem was seen; a risk is only advice',
    3: 'with --strict: the input shows too little',
  },
} as const satisfies Declaration;
