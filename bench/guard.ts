/**
 * `npm run bench:guard`: a short part of the benchmark, compared with recorded values. CI prints the table. It fails for no timing: machines
 * and neighbours differ, so a row that is much slower is a reason to run `npm run bench`, and no proof.
 */
import pc from 'picocolors';
import { fuzzCase, seedOfCase } from '../scenarios/index.ts';
import { measureInTurns, ratios, spreadOf, type Subject } from './measure.ts';
import { busyRun, ensembleRun, leadingProcess } from './workloads/ensemble.ts';
import { passingLatency, passingWorld } from './workloads/passing.ts';
import { yardstick } from './yardstick.ts';

/**
 * How many events of a bare heap loop take as long as one of each, as this program printed it on an Intel Xeon. Write new
 * values here when a change is meant to move them.
 */
const RECORDED = {
  kernel: 2.6,
  broadcast: 10.9,
  idle: 57,
  leaderReplaced: 2_900,
  randomRuns: 82_000,
};

type Name = keyof typeof RECORDED;

const TITLES: Readonly<Record<Name, string>> = {
  kernel: 'an event of the kernel',
  broadcast: 'an event of a broadcast, all properties watched',
  idle: 'a virtual second of five idle servers',
  leaderReplaced: 'from the crash of a leader to the next one',
  randomRuns: 'a random run of the profile everything',
};

/** From this multiple of the recorded value on a row is marked. Rounds on a busy machine differ by a fifth. */
const SLOW = 1.5;
/** Rounds that only warm up, beside the first. Until then the compiler's threads add to the CPU time of each row. */
const COLD_ROUNDS = 8;
const ROUNDS = 17;
const PENDING = 100;
const WIDTH = 10;

const steps = (count: number, newRun: () => { step(): boolean }): Subject => ({
  count,
  prepare() {
    const run = newRun();
    return () => {
      for (let event = 0; event < count; event++) run.step();
    };
  },
});

function idle(): Subject {
  const run = ensembleRun({ servers: 5, windows: [] });
  run.advance(1_000_000);
  return { count: 5_000, prepare: () => () => run.advance(run.world.nowUs + 5_000_000_000) };
}

function leaderReplaced(): Subject {
  const run = ensembleRun({ servers: 5, windows: [] });
  run.advance(1_000_000);
  const replace = (): void => {
    const fork = run.fork();
    fork.inject({ kind: 'kill', process: leadingProcess(fork) ?? 0 });
    while (leadingProcess(fork) === null) fork.step();
  };
  return {
    count: 200,
    prepare: () => () => {
      for (let crash = 0; crash < 200; crash++) replace();
    },
  };
}

const randomRuns: Subject = {
  count: 20,
  prepare: () => () => {
    for (let index = 0; index < 20; index++) fuzzCase({ profile: 'everything' }, seedOfCase('guard', index));
  },
};

const rates = measureInTurns(
  {
    bare: yardstick(200_000, PENDING, passingLatency),
    kernel: steps(200_000, () => passingWorld(5, PENDING)),
    broadcast: steps(50_000, () => busyRun({ servers: 5, windows: [20, 20, 20, 20, 20] })),
    idle: idle(),
    leaderReplaced: leaderReplaced(),
    randomRuns,
  },
  ROUNDS,
);

console.log(pc.bold('Speed: how many events of a bare loop take as long'));
console.log(`${'now'.padStart(WIDTH)}${'recorded'.padStart(WIDTH)}`);
for (const [name, title] of Object.entries(TITLES) as [Name, string][]) {
  const { median } = spreadOf(ratios(rates.bare, rates[name]).slice(COLD_ROUNDS));
  const recorded = RECORDED[name];
  const note = median > SLOW * recorded ? pc.yellow('  slower: see npm run bench') : '';
  console.log(`${text(median)}${text(recorded)}  ${title}${note}`);
}

function text(events: number): string {
  const shown = events < 100 ? events.toFixed(1) : Math.round(events).toLocaleString('en');
  return shown.padStart(WIDTH);
}
