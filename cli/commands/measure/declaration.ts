import { type Declaration, repeated, valued } from '../arguments/declaration.ts';
import { ensembleOptions, json, strict } from '../arguments/sharedOptions.ts';
import { ENSEMBLE_KINDS } from '../../../scenarios/story/syntax/fileKinds.ts';

export const measureCommand = {
  name: 'measure',
  group: 'operate',
  title: 'measure how long an ensemble takes no writes after each kind of fault',
  argument: {
    usage: '[zoo.cfg… or story]',
    max: Number.POSITIVE_INFINITY,
    takes: ENSEMBLE_KINDS,
  },
  options: {
    ...ensembleOptions,
    set: { ...ensembleOptions.set, text: 'compare with this setting; repeatable' },
    runs: valued('N', '1000', 'runs of each fault (default: 50)'),
    seed: { ...ensembleOptions.seed, text: 'seed of the first run; the others follow from it (default: 1)' },
    max: repeated('[KIND=]TIME', 'leader-killed=5s', 'the longest outage that is allowed; repeatable'),
    maxRounds: valued('N', '3', 'the most rounds of election that are allowed'),
    picture: valued('FILE', 'outages.svg', 'draw the times as an SVG picture, two settings side by side'),
    out: valued('FILE', 'story.yaml', 'write the run with the longest outage as a story'),
    strict,
    json,
  },
  examples: {
    'zablab measure': 'three servers with default settings',
    'zablab measure zoo.cfg --set tickTime=500': 'compare your settings with a different tickTime',
    'zablab measure zoo.cfg --max leader-killed=1s': 'for CI: exit code 1 if an outage lasts longer',
  },
  notes: [
    {
      heading: 'Kinds of outages',
      rows: {
        start: 'from the start of a quorum to the first leader',
        'leader-killed': 'the process of the leader ends, and its connections close',
        'leader-lost': 'the leader falls silent: its machine or network fails, or it is paused',
        'rolling-restart': 'each server restarts, 30 s apart, the leader last',
      },
    },
  ],
  exitCodes: {
    0: 'measured',
    1: 'a limit is exceeded; with --strict also: a quorum elects no leader, a property is violated, or the zoo.cfg fails',
  },
} as const satisfies Declaration;
