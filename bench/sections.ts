/** The sections of the report. Each runs in a process of its own, so that none is slowed by what another taught the compiler. */
import type { Row } from './row.ts';

export interface Section {
  readonly name: string;
  readonly title: string;
  /** @returns What measures it. A process loads only the code of its section. */
  load(): Promise<() => readonly Row[] | Promise<readonly Row[]>>;
}

export const sections: readonly Section[] = [
  {
    name: 'kernel',
    title: 'Kernel: five processes passing messages, 100 pending, digest on; headless',
    load: async () => (await import('./sections/kernel.ts')).kernelHeadless,
  },
  {
    name: 'recorded',
    title: 'The same, recorded',
    load: async () => (await import('./sections/kernel.ts')).kernelRecorded,
  },
  {
    name: 'traced',
    title: 'The same, recorded with its trace',
    load: async () => (await import('./sections/kernel.ts')).kernelTraced,
  },
  {
    name: 'copying',
    title: 'The same, with the state before each event',
    load: async () => (await import('./sections/kernel.ts')).kernelCopying,
  },
  {
    name: 'local',
    title: 'Inside processes: five processes, headless',
    load: async () => (await import('./sections/local.ts')).local,
  },
  {
    name: 'elections',
    title: 'Elections: five fresh servers, all properties watched',
    load: async () => (await import('./sections/elections.ts')).elections,
  },
  {
    name: 'broadcast',
    title: 'Broadcast: five servers, 100 writes under way, all properties watched, digest on; headless',
    load: async () => (await import('./sections/broadcast.ts')).broadcastHeadless,
  },
  {
    name: 'broadcast-recorded',
    title: 'The same, recorded',
    load: async () => (await import('./sections/broadcast.ts')).broadcastRecorded,
  },
  {
    name: 'replacing',
    title: 'Another leader: five servers, all properties watched',
    load: async () => (await import('./sections/ensemble.ts')).replacing,
  },
  {
    name: 'idle',
    title: 'An idle ensemble: five servers, all properties watched',
    load: async () => (await import('./sections/ensemble.ts')).idle,
  },
  { name: 'fork', title: 'Fork', load: async () => (await import('./sections/fork.ts')).fork },
  {
    name: 'fork-ensemble',
    title: 'Fork: five servers that broadcast, all properties watched',
    load: async () => (await import('./sections/fork.ts')).forkOfEnsemble,
  },
  {
    name: 'seek',
    title: 'Seek: snapshots every 1,024 events',
    load: async () => (await import('./sections/seek.ts')).seek,
  },
  {
    name: 'memory',
    title: 'Kept in memory',
    load: async () => (await import('./sections/memory.ts')).memory,
  },
  {
    name: 'memory-ensemble',
    title: 'Kept in memory: a million events of a broadcast, all properties watched',
    load: async () => (await import('./sections/memory.ts')).memoryOfEnsemble,
  },
  {
    name: 'growth',
    title: 'Growth: headless',
    load: async () => (await import('./sections/growth.ts')).growth,
  },
  {
    name: 'growth-ensemble',
    title: 'Growth of a broadcast: headless, all properties watched',
    load: async () => (await import('./sections/growthOfEnsemble.ts')).growthOfEnsemble,
  },
  {
    name: 'growth-stories',
    title: 'Growth of stories, all properties watched',
    load: async () => (await import('./sections/longRuns.ts')).growthOfStories,
  },
  {
    name: 'claims',
    title: 'Claims of the manual, in one long run',
    load: async () => (await import('./sections/claims.ts')).costOfClaims,
  },
  {
    name: 'memory-stories',
    title: 'Kept in memory: a long story, all properties watched',
    load: async () => (await import('./sections/longRuns.ts')).memoryOfStories,
  },
  {
    name: 'fuzz',
    title: 'A campaign: split-brain, five servers, 60 simulated seconds, all properties watched',
    load: async () => (await import('./sections/fuzz.ts')).fuzz,
  },
  {
    name: 'fuzz-workers',
    title: 'The same as a command, by the clock',
    load: async () => (await import('./sections/fuzz.ts')).workers,
  },
  {
    name: 'fuzz-everything',
    title: 'A campaign of everything, with runs that end early',
    load: async () => (await import('./sections/fuzz.ts')).fuzzEverything,
  },
  {
    name: 'fuzz-memory',
    title: 'Kept in memory: a campaign of everything',
    load: async () => (await import('./sections/fuzz.ts')).memoryOfCampaign,
  },
  {
    name: 'shrink',
    title: 'Shrinking a failure of a split-brain',
    load: async () => (await import('./sections/fuzz.ts')).shrinking,
  },
  {
    name: 'waits',
    title: 'Commands that users wait for, each in a new process',
    load: async () => (await import('./sections/waits.ts')).waits,
  },
  {
    name: 'extras',
    title: 'Commands that do more than run a story: their CPU time, divided by that of the run',
    load: async () => (await import('./sections/waits.ts')).extras,
  },
  {
    name: 'explore',
    title: 'Every order: three servers, distinct states',
    load: async () => (await import('./sections/explore.ts')).explore,
  },
  {
    name: 'view',
    title: 'The page in a browser, by the clock',
    load: async () => (await import('./sections/view.ts')).view,
  },
  {
    name: 'serve',
    title: '`zablab serve --servers 1`, by the clock',
    load: async () => (await import('./sections/serve.ts')).serve,
  },
  {
    name: 'fixture',
    title: 'Twenty JUnit tests with Curator, in processor time',
    load: async () => (await import('./sections/fixture.ts')).fixture,
  },
  {
    name: 'incident',
    title: 'The leader of three servers freezes, by the clock',
    load: async () => (await import('./sections/incident.ts')).incident,
  },
  {
    name: 'znodes',
    title: 'Clients of a server with 10 and with 100,000 znodes',
    load: async () => (await import('./sections/znodes.ts')).znodes,
  },
  {
    name: 'znodes-follower',
    title: 'Synchronisation by snapshot',
    load: async () => (await import('./sections/znodes.ts')).znodesToFollower,
  },
  {
    name: 'trees',
    title: 'The data tree alone: one znode with many children',
    load: async () => (await import('./sections/znodes.ts')).trees,
  },
  {
    name: 'clients',
    title: 'Operations of 50 clients of five servers, nine reads for each write, all properties watched',
    load: async () => (await import('./sections/clients.ts')).clients,
  },
  {
    name: 'history',
    title: 'Checking a history of clients: ten keys, reads and writes',
    load: async () => (await import('./sections/history.ts')).history,
  },
];
