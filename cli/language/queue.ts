/** Texts about campaigns on several machines: English. */
import { count, grouped, list } from '../../scenarios/index.ts';

const runs = (amount: number): string => `${grouped(amount)} ${amount === 1 ? 'run' : 'runs'}`;

export const queueInEnglish = {
  'wrong.queuePackages': () => '--queue needs two packages: npm install bullmq@6 ioredis@5',
  'wrong.queue': (p: { word: string }) =>
    `--queue: expected the address of a Redis server such as redis://localhost:6379, found "${p.word}"`,
  'wrong.queueForgotten': () =>
    'missing queue: give the address of a Redis server, such as --queue redis://localhost:6379',
  'wrong.queueAbsent': (p: { queue: string; why: string }) =>
    `--queue ${p.queue}: no Redis server answers (${p.why}); start one with "redis-server"`,
  'wrong.queuePassword': (p: { queue: string }) =>
    `--queue ${p.queue}: Redis refuses the password: write redis://:PASSWORD@HOST:PORT`,
  'wrong.queueFull': (p: { queue: string }) =>
    `--queue ${p.queue}: Redis is full (maxmemory); give it more memory and run the command again to resume`,
  'wrong.queueGone': (p: { queue: string }) =>
    `--queue ${p.queue}: Redis has gone away; when it is back, run the command again to resume`,
  'wrong.resultsForgotten': () =>
    'missing results: give a file that "zablab fuzz --results FILE" has written',
  'wrong.noResults': (p: { path: string }) =>
    `${p.path}: expected results of "zablab fuzz --results FILE", found something else`,

  'fuzz.results': (p: { path: string; command: string }) =>
    `All results are in ${p.path}. "${p.command}" shows them as a page.`,
  'fuzz.queue': (p: { command: string }) => `Run "${p.command}" on each machine that takes part.`,
  'worker.waits': (p: { queue: string; workers: number }) =>
    `Waiting for runs from ${p.queue} with ${count(p.workers, 'thread')}. Stop with Ctrl-C.`,
  'worker.ended': (p: { chunks: number }) =>
    `Stopped after ${count(p.chunks, 'chunk')} of runs. Other workers take over the remaining runs.`,

  'report.written': (p: { runs: number; found: number; path: string }) =>
    `${runs(p.runs)}, ${count(p.found, 'violated property', 'violated properties')}: ${p.path}`,
  'report.title': () => 'Random runs of ZooKeeper',
  'report.size': (p: { runs: number; events: number; found: number }) =>
    `${runs(p.runs)}, ${grouped(p.events)} events, ${count(p.found, 'violated property', 'violated properties')}`,
  'report.found': () => 'Violated properties',
  'report.nothing': () => 'No property was violated.',
  'report.runs': (p: { runs: number; first: number }) => `in ${runs(p.runs)}; first in run ${p.first}`,
  'report.saturation': () => 'Different situations seen, by number of runs',
  'report.unseen': (p: { seenOnce: number; runs: number }) =>
    p.seenOnce === 0
      ? 'Each situation was seen in several runs: more runs of this kind are unlikely to find another.'
      : `${count(p.seenOnce, 'situation')} seen in one run only: about 1 in ${grouped(Math.round(p.runs / p.seenOnce))} further runs will show something new.`,
  'report.missing': (p: { names: readonly string[] }) => `Not reached: ${list(p.names, 'en')}`,
  'report.speed': () => 'Runs per second',
  'report.outcomes': () => 'How the runs ended',
  'report.recovered': () => 'a quorum agreed again',
};
