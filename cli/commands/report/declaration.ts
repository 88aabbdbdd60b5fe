import { type Declaration, flag, valued } from '../arguments/declaration.ts';
import { reportOptions } from '../arguments/sharedOptions.ts';

export const reportCommand = {
  name: 'report',
  group: 'find',
  title: 'show the results of campaigns as a page',
  argument: {
    usage: '<results …>',
    max: Infinity,
    takes: ['results'],
    missing: { id: 'wrong.resultsForgotten', params: {} },
  },
  options: {
    out: valued('FILE', 'report.html', 'the page (default: zablab-report.html): one file, without scripts'),
    strict: flag(
      'for CI: exit 0 only if nothing failed, nothing was missed, and one build has done all planned runs',
    ),
    ...reportOptions,
  },
  examples: {
    'zablab fuzz --runs 5000 --results night.ndjson': 'write results',
    'zablab report night.ndjson': 'show them',
    'zablab report part-*.ndjson --out all.html': 'merge those of several machines',
  },
  exitCodes: {
    0: 'the page is written; without --strict, whatever it shows',
    1: 'with --strict: something failed',
    3: 'the page is written, but there are no runs, or runs or shards are missing; with --strict, also any other lack of a verdict',
  },
} as const satisfies Declaration;
