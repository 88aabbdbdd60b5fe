/** The help pages of `zablab worker` and `zablab report`: English. */
import type { Page } from './page.ts';

export const workerPage: Page = {
  title: 'run what "zablab fuzz --queue" distributes to several machines',
  sections: [
    { heading: 'Usage', rows: [['zablab worker --queue redis://HOST:PORT [--workers N]', '']] },
    {
      heading: 'Examples',
      rows: [
        ['redis-server', 'start Redis, once'],
        ['zablab worker --queue redis://10.0.0.5:6379', 'on each machine'],
        ['zablab fuzz --queue redis://10.0.0.5:6379 --runs 1000000', 'on one machine'],
      ],
    },
    {
      heading: 'Options',
      rows: [
        ['--queue URL', 'address of Redis, with a password if it has one: redis://:PASSWORD@HOST:PORT'],
        ['--workers N', 'worker threads (default: one per core)'],
        ['--lang en|zh-CN', 'language'],
      ],
    },
    {
      heading: 'Exit codes',
      rows: [
        ['0', 'stopped with Ctrl-C; other workers take over the remaining runs'],
        ['2', 'Redis does not answer, or refuses'],
      ],
    },
  ],
};

export const reportPage: Page = {
  title: 'show the results of campaigns as a page',
  sections: [
    { heading: 'Usage', rows: [['zablab report <results>... [--out FILE]', '']] },
    {
      heading: 'Examples',
      rows: [
        ['zablab fuzz --runs 5000 --results night.ndjson', 'write results'],
        ['zablab report night.ndjson', 'show them'],
        ['zablab report part-*.ndjson --out all.html', 'merge those of several machines'],
      ],
    },
    {
      heading: 'Options',
      rows: [
        ['--out FILE', 'the page (default: zablab-report.html): one file, without scripts'],
        ['--lang en|zh-CN', 'language'],
      ],
    },
  ],
};
