/** Commands from the outside, each in a new process. If `ZABLAB_BENCH_AGAINST` names the `main.cjs` of another build, the two take turns. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { ratios } from '../measure.ts';
import { atMost, type Row, row } from '../row.ts';
import { scaled } from '../scale.ts';
import { extras as comparisons, files as stories } from '../workloads/extras.ts';
import { program } from '../workloads/servers.ts';
import { CHECKED_WRITES, files, type Wait, waits as all } from '../workloads/waits.ts';

/** The time of a process includes that of its threads. */
const METER = `if (require('node:worker_threads').isMainThread)
  process.on('exit', () => require('node:fs').writeSync(3, JSON.stringify(process.cpuUsage())));`;

interface Seconds {
  readonly cpu: number;
  readonly clock: number;
}

function measured(main: string, command: string, cwd: string): Seconds {
  const beganMs = performance.now();
  const { status, output } = spawnSync(
    process.execPath,
    ['-r', join(cwd, 'meter.cjs'), main, ...command.split(' ')],
    {
      cwd,
      stdio: ['ignore', 'ignore', 'pipe', 'pipe'],
      encoding: 'utf8',
    },
  );
  if (status === null || ![0, 1, 3].includes(status)) throw new Error(`${command}: ${output[2]}`);
  const { user, system } = JSON.parse(output[3] ?? '') as NodeJS.CpuUsage;
  return { cpu: (user + system) / 1_000_000, clock: (performance.now() - beganMs) / 1_000 };
}

function rowsOf({ what, commands, target }: Wait, programs: readonly string[], cwd: string): readonly Row[] {
  const rounds = commands.map((command) => programs.map((main) => measured(main, command, cwd)));
  const of = (index: number, kind: keyof Seconds) => rounds.map((round) => round[index]?.[kind] ?? 0);
  const own = [row(what, 'CPU s', of(0, 'cpu')), row('  by the clock', 's', of(0, 'clock'))];
  if (programs.length === 1) return own;
  return [
    ...own,
    row(
      '  against the other build',
      '×',
      ratios(of(0, 'cpu'), of(1, 'cpu')),
      target === null ? null : atMost(target),
    ),
    row(
      '  the same by the clock',
      '×',
      ratios(of(0, 'clock'), of(1, 'clock')),
      target === null ? null : atMost(1),
    ),
  ];
}

function redCheckRow(writes: number, cwd: string): Row {
  const cpuOf = (colour: string): number => measured(program, `check ${colour}-${writes}.yaml`, cwd).cpu;
  const rounds = Array.from({ length: 3 }, () => cpuOf('red') / cpuOf('green'));
  return row(
    `a red check of ${writes.toLocaleString('en')} writes, against the green one`,
    '×',
    rounds,
    atMost(4),
  );
}

function inFolder(texts: typeof files, work: (folder: string) => readonly Row[]): readonly Row[] {
  const folder = mkdtempSync(join(tmpdir(), 'zablab-waits-'));
  try {
    for (const [name, text] of Object.entries({ ...texts, 'meter.cjs': METER }))
      writeFileSync(join(folder, name), text);
    return work(folder);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

export function waits(): readonly Row[] {
  const other = process.env['ZABLAB_BENCH_AGAINST'];
  const programs = other === undefined ? [program] : [program, resolve(other)];
  return inFolder(files, (folder) => {
    // The first start writes the cache of compiled code.
    for (const main of programs) measured(main, 'run fresh-five', folder);
    return [
      ...all.flatMap((wait) => rowsOf(wait, programs, folder)),
      ...CHECKED_WRITES.map((writes) => redCheckRow(writes, folder)),
    ];
  });
}

export const extras = (): readonly Row[] =>
  inFolder(stories, (folder) => {
    const cpuOf = (command: string): number => measured(program, command, folder).cpu;
    cpuOf('run fresh-five');
    return comparisons.map(({ what, command, run, target }) => {
      const rounds = Array.from({ length: scaled(3) }, () => {
        const ofRun = cpuOf(run);
        return cpuOf(command) / ofRun;
      });
      return row(what, '×', rounds, atMost(target));
    });
  });
