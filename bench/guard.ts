/**
 * `npm run bench:guard`: a short part of the benchmark, compared with recorded values. The nightly run prints the table. It fails for no timing:
 * machines and neighbours differ, so a row that is much slower is a reason to run `npm run bench`, and no proof.
 */
import { styleText } from 'node:util';
import { fuzzCase } from '../api/library.ts';
import { seedOfCase } from '../search/fuzz/fuzzCase.ts';
import { measureInTurns, type Subject } from './measure.ts';
import { busyRun, ensembleRun, leadingProcess } from './workloads/ensemble.ts';
import { passingLatency, passingWorld } from './workloads/passing.ts';
import { yardstick } from './yardstick.ts';

/**
 * How many events of a bare heap loop take as long as one of each, as this program printed it on an AMD EPYC with Node 26. Write new
 * values here when a change is meant to move them.
 */
const RECORDED = {
  kernel: 3.8,
  broadcast: 25,
  idle: 105,
  leaderReplaced: 7_000,
  randomRuns: 176_000,
};

type Name = keyof typeof RECORDED;

const TITLES: Readonly<Record<Name, string>> = {
  kernel: 'an event of the kernel',
  broadcast: 'an event of a broadcast, all properties watched',
  idle: 'a virtual second of five idle servers',
  leaderReplaced: 'from the crash of a leader to the next one',
  randomRuns: 'a random run of the profile everything',
};

/** From this multiple of the recorded value on a row is marked. Runs differ by up to a tenth, and a loss of a fifth must show. */
const SLOW = 1.12;
/** The fastest round counts: neighbours and the compiler only ever add time, and to the bare loop less than to the others. */
const ROUNDS = 50;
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
    for (let index = 0; index < 20; index++)
      fuzzCase({ profile: 'everything', bugs: 'fixed' }, seedOfCase('guard', index));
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

console.log(styleText('bold', 'Speed: how many events of a bare loop take as long'));
console.log(`${'now'.padStart(WIDTH)}${'recorded'.padStart(WIDTH)}`);
for (const [name, title] of Object.entries(TITLES) as [Name, string][]) {
  const now = Math.max(...rates.bare) / Math.max(...rates[name]);
  const recorded = RECORDED[name];
  const note = now > SLOW * recorded ? styleText('yellow', '  slower: see npm run bench') : '';
  console.log(`${text(now)}${text(recorded)}  ${title}${note}`);
}

function text(events: number): string {
  const shown = events < 100 ? events.toFixed(1) : Math.round(events).toLocaleString('en');
  return shown.padStart(WIDTH);
}
