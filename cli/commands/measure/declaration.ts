import { type Declaration, repeated, valued } from '../../arguments/declaration.ts';
import { ensembleOptions, json, strict } from '../../arguments/sharedOptions.ts';
import { ENSEMBLE_KINDS } from '../../../scenarios/story/syntax/fileKinds.ts';
import { integer } from '../../arguments/values.ts';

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
    set: {
      ...ensembleOptions.set,
      text: 'also measure with this setting; several values, such as tickTime=200,500, give a row each (repeatable)',
    },
    // This option also takes 1e3.
    runs: valued('N', '1000', 'number of runs for each kind of outage (default: 50)', {
      read: (word: string, option: string) => integer(1, 10_000)(String(Number(word) || word), option),
    }),
    seed: {
      ...ensembleOptions.seed,
      text: 'seed from which the seeds of the runs are derived (default: 1)',
    },
    max: repeated(
      '[KIND=]TIME',
      'leader-killed=5s',
      'exit with 1 if an outage, or an outage of this kind, lasts longer (repeatable)',
    ),
    maxRounds: valued('N', '3', 'exit with 1 if an election takes more rounds', { read: integer(0, 10_000) }),
    picture: valued(
      'FILE',
      'outages.svg',
      'plot the outages in an SVG file; with --set, the settings side by side',
      { writes: ['picture'] },
    ),
    out: valued('FILE', 'story.yaml', 'write the run with the longest outage as a story', {
      writes: ['story'],
    }),
    strict,
    json,
  },
  examples: {
    'zablab measure': 'measure three servers with default settings',
    'zablab measure zoo.cfg --set tickTime=200,500':
      'compare your settings with two other values of tickTime',
    'zablab measure zoo.cfg --max leader-killed=1s':
      'for CI: exit with 1 if killing the leader stops writes for more than 1 s',
  },
  notes: [
    {
      heading: 'Kinds of outages',
      rows: {
        start: 'the time from the start of a quorum of servers to their first leader',
        'leader-killed': 'the process of the leader ends, and its connections close',
        'leader-lost': 'the leader falls silent: its machine or network fails, or it is paused',
        'rolling-restart': 'each server restarts, 30 s apart, the leader last',
      },
    },
  ],
  exitCodes: {
    0: 'the outages were measured, and no limit is exceeded',
    1: '--max or --max-rounds is exceeded. With --strict also: a quorum elects no leader, a property is violated, or the zoo.cfg fails its checks',
  },
} as const satisfies Declaration;
