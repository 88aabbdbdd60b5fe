/** The help page of `zablab explore`: English. */
import type { Page } from './page.ts';

export const explorePage: Page = {
  title: 'explore every order of events after the end of a story',
  sections: [
    { heading: 'Usage', rows: [['zablab explore <story or file> [options]', '']] },
    {
      heading: 'Examples',
      rows: [
        ['zablab explore one-write --bound writes=1', 'every order of the events of one more write'],
        ['zablab explore resync-diff --until 3.1s --bound writes=1', 'a write while a follower comes back'],
      ],
    },
    {
      heading: 'Options',
      rows: [
        ['--bound LIST', 'maximum number of faults and writes (default: writes=1)'],
        ['--until TIME', 'where the story ends and the search begins'],
        ['--set KEY=VALUE', 'change a setting of the story; repeatable'],
        ['--within TIME', 'maximum virtual time (default: 10s for stories with znodes, otherwise none)'],
        ['--states N', 'maximum number of states (default: 1000000)'],
        ['--save FILE', 'resume from this file, and save progress to it'],
        ['--out FOLDER', 'folder for failures (default: zablab-failures)'],
        ['--json', 'print one JSON document'],
      ],
    },
    {
      heading: 'What can happen',
      rows: [
        ['crashes=N', 'a server is killed'],
        ['powerFailures=N', 'a machine loses power and its unsynced writes'],
        ['partitions=N', 'one server is cut off from the others'],
        ['writes=N', 'a client writes'],
      ],
    },
    {
      heading: 'Exit codes',
      rows: [
        ['0', 'complete for this bound, and no property is violated'],
        ['1', 'a property is violated'],
        ['2', 'invalid input'],
        ['3', 'not complete'],
        ['130', 'interrupted'],
      ],
    },
  ],
};
