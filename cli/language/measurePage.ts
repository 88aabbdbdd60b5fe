/** The help page of `zablab measure`: English. */
import type { Page } from './page.ts';

export const measurePage: Page = {
  title: 'measure how long an ensemble takes no writes after each kind of fault',
  sections: [
    { heading: 'Usage', rows: [['zablab measure [zoo.cfg or story] [options]', '']] },
    {
      heading: 'Examples',
      rows: [
        ['zablab measure', 'three servers with default settings'],
        ['zablab measure zoo.cfg --set tickTime=500', 'compare your settings with a different tickTime'],
        ['zablab measure zoo.cfg --max leader-killed=1s', 'for CI: exit code 1 if an outage lasts longer'],
      ],
    },
    {
      heading: 'Options',
      rows: [
        ['--set KEY=VALUE', 'compare with this setting; repeatable'],
        ['--servers N', 'number of servers (default: as in the file, or 3)'],
        ['--release R', 'release of ZooKeeper (default: as in the file, or 3.9.5)'],
        ['--runs N', 'runs of each fault (default: 50)'],
        ['--seed S', 'seed of the first run; the others follow from it (default: 1)'],
        ['--max [KIND=]TIME', 'the longest outage that is allowed; repeatable'],
        ['--max-rounds N', 'the most rounds of election that are allowed'],
        ['--picture FILE', 'draw the times as an SVG picture, two settings side by side'],
        ['--out FILE', 'write the run with the longest outage as a story'],
        ['--json', 'print one JSON document'],
      ],
    },
    {
      heading: 'Kinds of outages',
      rows: [
        ['start', 'from the start of a quorum to the first leader'],
        ['leader-killed', 'the process of the leader ends, and its connections close'],
        ['leader-lost', 'the leader falls silent: its machine or network fails, or it is paused'],
        ['rolling-restart', 'each server restarts, 30 s apart, the leader last'],
      ],
    },
    {
      heading: 'Exit codes',
      rows: [
        ['0', 'measured'],
        ['1', 'a limit is exceeded'],
        ['2', 'invalid input'],
      ],
    },
  ],
};
