/** The help page of `zablab check`: English. */
import type { Page } from './page.ts';

export const checkPage: Page = {
  title: 'run all stories, client programs and recorded failures, and report which fail',
  sections: [
    { heading: 'Usage', rows: [['zablab check [folder] [options]', '']] },
    {
      heading: 'Examples',
      rows: [
        ['zablab check', 'the built-in stories'],
        ['zablab check stories', 'also every file in stories/'],
        ['zablab check stories --fuzz 60s', 'then search for failures with random faults'],
        ['zablab check stories --junit report.xml', 'with a report for CI'],
      ],
    },
    {
      heading: 'Input',
      rows: [
        ['folder', 'the files in it and its subfolders, except hidden ones and node_modules; or one file'],
        ['*.yaml, *.yml, *.json', 'stories: each expectation must be met'],
        [
          '*.mjs, *.ts',
          'client programs, which begin with "export default async function (client": must finish. Other files are not run',
        ],
        ['*.zsim', 'capsules: the recorded failure must happen again'],
      ],
    },
    {
      heading: 'Options',
      rows: [
        [
          '--fuzz N|TIME',
          'search with random faults: N runs of each program and of the model, or for this time',
        ],
        ['--seed S', 'seed of this search (default: 1)'],
        ['--shard I/N', 'check only part I of N, so that N machines share the work'],
        ['--junit FILE', 'write a JUnit report; its times are virtual'],
        ['--sarif FILE', 'write a SARIF report, for code hosts'],
        ['--summary FILE', 'write a summary in Markdown'],
        ['--page URL', 'address of the page for links (default: ZABLAB_PAGE)'],
        ['--json', 'print one JSON document on standard output; the lines go to standard error'],
        ['--lang en|zh-CN', 'language'],
      ],
    },
    {
      heading: 'GitHub Actions',
      rows: [['', 'failures are shown beside the lines of the files, and the job gets the summary']],
    },
    {
      heading: 'Exit codes',
      rows: [
        ['0', 'all passed'],
        ['1', 'at least one failed'],
        ['2', 'a file is invalid; all others have run'],
        ['130', 'interrupted; no report is written'],
      ],
    },
  ],
};
