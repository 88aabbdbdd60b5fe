/**
 * Which test files run where. `npm test` runs all files but SLOW, CI adds SLOW without NIGHTLY, and `npm run test:full` runs all files.
 * `amount.ts` chooses the cases within a file.
 */

/** `npm test` leaves these to CI. It has other tests of the features of those outside `test/full`. */
export const SLOW = [
  'test/full/**/*.test.ts',
  'test/apps/serve/longRun.test.ts',
  'test/cli/fuzzSteps.test.ts',
  'test/cli/outputOptions.test.ts',
  'test/cli/reasons.test.ts',
  'test/cli/shortReports.test.ts',
  'test/failures/everyCommand.test.ts',
  'test/failures/oneLayout.test.ts',
  'test/invariants/details.test.ts',
  'test/model/properties/excusedWaits.test.ts',
  'test/search/eachFault.test.ts',
  'test/search/reportFacts.test.ts',
  'test/viz/gallery.test.ts',
];

/**
 * CI leaves these to `npm run test:full`. A file belongs here if it takes more than about 8 CPU s, unless it guards the README, the
 * tutorials, stored files, determinism or verdicts, or is CI's only test of real servers, `--exec`, the installation, the queue or the site.
 */
export const NIGHTLY = [
  // They need the packages of `.ci/tools full`.
  'apps/conform/real/changedBuilds',
  'clients',
  'exec',
  'execVerdicts',
  'firefox',
  'nodes',

  // They wait for real servers, sockets or Redis.
  'apps/conform/real/command',
  'apps/conform/real/corrections',
  'apps/conform/real/ownAddress',
  'apps/conform/real/random',
  'apps/conform/real/readme',
  'apps/conform/real/reports',
  'apps/conform/real/stories',
  'load',
  'queue',

  // Most of their time is the browser's, which the table of CPU times does not count.
  'browser/access',
  'browser/article',
  'browser/byHand',
  'browser/causes',
  'browser/failures',
  'browser/layouts',
  'browser/links',
  'browser/longLinks',
  'browser/motions',
  'browser/nothingHidden',
  'browser/oneTab',
  'browser/projected',
  'browser/stories',
  'browser/workbench',

  // They compute for long.
  'apps/diagnose/claims',
  'apps/diagnose/configuration',
  'bench',
  'checks',
  'cli/advice',
  'cli/failureReport',
  'cli/find',
  'cli/fullDisk',
  'cli/fuzzFile',
  'cli/guaranteeTable',
  'cli/idleSteps',
  'cli/oneEnd',
  'cli/oneScreen',
  'cli/knownBugRows',
  'cli/ordinaryEnsemble',
  'cli/procedures',
  'cli/repeat',
  'cli/rolloutJob',
  'cli/teamExample',
  'cli/trueReports',
  'cli/waiting',
  'cli/waits',
  'everyOption',
  'invariants',
  'pipelines',
  'programs',
  'remedies',
  'repo/changedRule',
  'scenarios/longRuns',
  'seams/seams',
  'search/answers',
  'search/blame',
  'search/campaign',
  'search/claims',
  'search/explore/explore',
  'search/fewestFaults',
  'search/longFailure',
  'search/reports',
  'supervision',
  'viz/failures',
  'viz/logState',
  'viz/motions',
  'viz/search',
  'viz/signs',
].map((name) => `test/full/${name}.test.ts`);
