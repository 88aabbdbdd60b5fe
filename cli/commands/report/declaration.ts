import { type Declaration, flag, valued } from '../../arguments/declaration.ts';
import { reportOptions } from '../../arguments/sharedOptions.ts';

export const reportCommand = {
  name: 'report',
  group: 'find',
  title: 'turn the saved results of "zablab fuzz" into an HTML report',
  argument: {
    usage: '<results …>',
    max: Infinity,
    takes: ['results'],
    missing: { id: 'wrong.resultsForgotten', params: {} },
  },
  options: {
    out: valued(
      'FILE',
      'report.html',
      'the HTML file to write (default: zablab-report.html); it is self-contained and has no scripts',
      { writes: ['report'] },
    ),
    strict: flag(
      'for CI: exit with 0 only if the searches passed, all planned runs are present, and all come from the same build of zablab',
    ),
    ...reportOptions,
  },
  examples: {
    'zablab fuzz --runs 5000 --results night.ndjson': 'save the results of a search',
    'zablab report night.ndjson': 'write the report of that search',
    'zablab report part-*.ndjson --out all.html': 'merge the results of several machines',
  },
  exitCodes: {
    0: 'the report is written. Without --strict, failures in the report do not change the exit code',
    1: 'with --strict: something failed',
    3: 'the report is written, but it has no runs, or some runs or shards are missing. With --strict also: a search has no verdict for another reason',
  },
} as const satisfies Declaration;
