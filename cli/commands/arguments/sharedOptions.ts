/** Options of several commands. `changes.ts` applies those that change a story. */
import { flag, repeated, valued } from './declaration.ts';

export const globalOptions = {
  lang: valued('en|zh-CN', 'zh-CN', 'language (default: ZABLAB_LANG, then the locale)'),
};

/** Of every command that simulates an ensemble. */
export const ensembleOptions = {
  servers: valued('N', '7', 'number of servers (default: as in the story, or 3)'),
  release: valued(
    'R',
    '3.8.0',
    'release of ZooKeeper (default: as in the story, or the newest); ~3.4.8 takes the nearest modelled one of its line',
  ),
  bugs: valued(
    'MODE',
    'as-released',
    'as-released: with the bugs that are open in every release; fixed: without them',
  ),
  seed: valued('S', '2', 'seed of all random decisions (1 to 64 characters)'),
  set: repeated(
    'KEY=VALUE',
    'tickTime=500',
    'change a setting (repeatable): tickTime=500, syncLimit=2, latency=1ms..20ms, variants=NAME …',
  ),
};

/** Of commands that run one story to its end. */
export const storyOptions = {
  ...ensembleOptions,
  until: valued('TIME', '90s', 'end of the run in virtual time: 90s, 2m'),
  do: repeated(
    '"TIME VERB …"',
    '"1.24s kill 3"',
    'inject a fault or a request at this time (repeatable); "zablab help VERB" has an example. TIME/N means after N events of that time',
  ),
};

/** How a verb names servers. */
export const serverWords = {
  '3   1,2   all': 'by id',
  'leader, follower, observer': 'by their role at that time; two followers are two different ones',
  rest: 'those that the step does not name; alone, those that the last fault spared',
} as const;

/** Of commands whose ensemble runs until it is stopped. */
export const liveOptions = {
  ...ensembleOptions,
  story: valued('FILE', 'story.yaml', 'run this story meanwhile, or use this zoo.cfg'),
  record: valued('FILE', 'night.ndjson', 'write a recording for zablab run, view and explain'),
};

export const json = flag('print only one JSON document on standard output');

/** Of every command that only informs. */
export const strict = flag('for CI: exit 1 if something bad was seen, and 3 if there is no verdict');

/** Of every command that checks something. `Reports` writes them. */
export const reportOptions = {
  junit: valued('FILE', 'report.xml', 'write a JUnit report; its times are virtual'),
  sarif: valued('FILE', 'report.sarif', 'write a SARIF report, for code hosts'),
  summary: valued('FILE', 'summary.md', 'write a summary in Markdown'),
  json,
};

export const page = valued(
  'URL',
  'https://example.org/zablab/',
  'address of the page for links (default: ZABLAB_PAGE)',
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
  'programs only: a program that still waits at this virtual time has failed (default: 2m)',
);

export const workers = valued(
  'N',
  '2',
  'worker threads (default: as many as shorten the wait, up to one per core); results do not depend on it',
);

/** The story that `npm start` runs and `zablab view` shows by default. */
export const DEFAULT_STORY = 'fresh-five';
