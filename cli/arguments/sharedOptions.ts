/** Options of several commands. `changes.ts` applies those that change a story. */
import { DEFAULT_RELEASE } from '../../model/release.ts';
import { flag, repeated, valued } from './declaration.ts';
import { integer } from './values.ts';

export const globalOptions = {
  lang: valued('en|zh-CN', 'zh-CN', 'language of the output (default: ZABLAB_LANG, then the locale)'),
};

/** Of every command that simulates an ensemble. */
export const ensembleOptions = {
  servers: valued('N', '7', 'number of servers (default: as in the story, or 3)', { determines: 'run' }),
  release: valued(
    'R',
    '3.8.0',
    `release of ZooKeeper to simulate, from 3.4 on (default: as in the story, or ${DEFAULT_RELEASE}). For a release that zablab does not know, put ~ before it`,
    { determines: 'run' },
  ),
  bugs: valued(
    'MODE',
    'fixed',
    `"fixed" adds zablab's fixes of the open bugs to the release; "as-released" does not (default: as in the story, or as-released)`,
    { determines: 'run' },
  ),
  seed: valued('S', '2', 'seed of all random decisions (1 to 64 characters)', { determines: 'run' }),
  set: repeated(
    'KEY=VALUE',
    'tickTime=500',
    'change a setting (repeatable), such as tickTime=500, syncLimit=2 or latency=1ms..20ms; variants=NAME injects a bug',
    { determines: 'run' },
  ),
};

/** Of commands that run one story to its end. */
export const storyOptions = {
  ...ensembleOptions,
  until: valued('TIME', '90s', 'end the run at this virtual time, such as 90s or 2m', { determines: 'run' }),
  do: repeated(
    '"TIME VERB …"',
    '"1.24s kill 3"',
    'add a fault or a request at this time (repeatable), as in "10s kill leader"; see "zablab help VERB". If several events happen at 6 s, the time 6s/2 puts your step after the first two of them',
    { determines: 'run' },
  ),
};

/** How a verb names servers. */
export const serverWords = {
  '3   1,2   all': 'one server id, several ids, or all servers',
  'leader, follower, observer':
    'a server that has this role at that time; "follower,follower" selects two different followers',
  rest: 'all servers that the step does not name, as in "cut leader rest". If the step names no other server, as in "kill rest": the servers that the last fault did not hit',
} as const;

/** Of commands whose ensemble runs until it is stopped. */
export const liveOptions = {
  ...ensembleOptions,
  story: valued(
    'FILE',
    'story.yaml',
    'take the servers from this zoo.cfg or story; the steps of a story run in the background',
  ),
  record: valued(
    'FILE',
    'night.ndjson',
    'record what clients send in this file, which zablab run, view and explain can replay',
    { writes: ['recording'] },
  ),
};

export const json = flag('print only one JSON document on standard output');

/** Of every command that only informs. */
export const strict = flag('for CI: exit with 1 if a failure was found, and with 3 if there is no verdict');

/** Of every command that checks something. `Reports` writes them. */
export const reportOptions = {
  junit: valued('FILE', 'report.xml', 'write a JUnit report; its durations are virtual time', {
    writes: ['junit'],
  }),
  sarif: valued('FILE', 'report.sarif', 'write a SARIF report, for example for GitHub code scanning', {
    writes: ['sarif'],
  }),
  summary: valued('FILE', 'summary.md', 'write a summary in Markdown', { writes: ['summary'] }),
  json,
};

export const page = valued(
  'URL',
  'https://example.org/zablab/',
  "URL of zablab's web page, for the links in reports (default: ZABLAB_PAGE)",
);

/** `findOption.ts` reads its word. */
export const find = valued(
  'HARM',
  'split-brain',
  'the harm to look for: split-brain, lost-write, different-data or outage',
);

export const findOrProperty = { ...find, text: `${find.text}; or the name of a property` };

export const programLimit = valued(
  'TIME',
  '10m',
  'client programs only: a program fails if it has not finished at this virtual time (default: 2m)',
  { inputs: ['program'], determines: 'run' },
);

export const workers = valued(
  'N',
  '2',
  'number of threads (default: as many as speed up the work, at most one per core); the results are the same for any number',
  { read: integer(1, 256) },
);

/** The story that `npm start` runs and `zablab view` shows by default. */
export const DEFAULT_STORY = 'fresh-five';

export const accept = valued(
  'BUG,…',
  'ZOOKEEPER-4394,ZOOKEEPER-4712',
  'do not count failures that go away with these bugs fixed; "all" stands for each known bug of the release',
);

/** `faultLimitsOf` reads them. */
export const faultOptions = {
  faults: valued('KIND,…', 'restart,partition', 'add only these kinds of faults, such as restart,partition', {
    determines: 'run',
  }),
  maxFaults: valued(
    'N',
    '2',
    'add at most N faults to a run. Each added step that begins a fault counts once, however many servers it names. The end of a fault, requests and your own steps do not count',
    { read: integer(1, 1_000), determines: 'run' },
  ),
};
