/** Texts that only `zablab report` prints. */
import { count, grouped, list } from '../../../scenarios/text/format.ts';
import { messagesOf } from '../../terminal/language/message.ts';
import type { Coverage } from './coverage.ts';
import { chinese } from './zh-CN/texts.ts';

const runs = (amount: number): string => `${grouped(amount)} ${amount === 1 ? 'run' : 'runs'}`;

export interface Violations {
  readonly found: number;
  readonly knownBugs: number;
  readonly hasFailed: boolean;
}

function violations({ found, knownBugs, hasFailed }: Violations): string {
  const violated = count(found, 'violated property', 'violated properties');
  if (knownBugs === 0) return violated;
  const known = `${count(knownBugs, 'known bug')} of the release occurred`;
  if (found > 0) return `${violated}; ${known}`;
  return hasFailed ? known : `no new failure; ${known}`;
}

export const english = {
  'report.written': (p: Violations & { runs: number; path: string | null; isComplete: boolean }) =>
    (p.runs === 0
      ? 'no runs, so nothing was checked'
      : `${p.isComplete ? '' : 'incomplete: '}${runs(p.runs)}, ${violations(p)}`) +
    (p.path === null ? '' : `: ${p.path}`),
  'report.incomplete': (p: Coverage & { command: string }) =>
    `${p.planned === null ? 'Runs' : `${grouped(p.missing)} of ${runs(p.planned)}`} of "${p.command}" are missing${
      p.missingShards.length === 0
        ? ''
        : `, in ${p.missingShards.length === 1 ? 'shard' : 'shards'} ${list(p.missingShards, 'en')}`
    }.`,
  'report.unplanned': (p: Coverage & { command: string }) =>
    `The results of "${p.command}" do not record how many runs were planned, so some may be missing.`,
  'report.builds': (p: { builds: readonly { build: string | null; runs: number }[] }) =>
    `These results come from different builds of the model: ${p.builds.map((one) => `${runs(one.runs)} of ${one.build ?? 'an unrecorded build'}`).join(', ')}.`,
  'report.otherBuild': (p: { build: string | null; own: string }) =>
    `These results come from another build of the model (${p.build ?? 'not recorded'}; this is ${p.own}), so their commands may give other runs.`,
  'report.damaged': (p: { lines: number }) => `${count(p.lines, 'damaged line')} could not be read.`,
  'report.countedTwice': (p: { countedTwice: number }) =>
    `The results overlap in ${runs(p.countedTwice)}. The numbers of runs and failures are exact; the other sums, such as events and recoveries, count the overlap twice.`,
  'report.known': () => 'Known failures, which --accept has accepted:',
  'report.knownEntry': (p: { file: string; line: number; text: string; runs: number }) =>
    `${p.file}:${p.line}: ${p.text} · ${runs(p.runs)}`,
  'report.noRuns': () => 'There are no runs, so nothing was checked.',
  'report.title': () => 'Random runs of ZooKeeper',
  'report.size': (p: Violations & { runs: number; events: number }) =>
    `${runs(p.runs)}, ${grouped(p.events)} events, ${violations(p)}`,
  'report.found': () => 'Violated properties',
  'report.nothing': () => 'No property was violated.',
  'report.nothingNew': () => 'No new failure: a known bug explains each violation.',
  'report.unless': (p: { text: string; file: string }) => `${p.text}, unless ${p.file} said otherwise`,
  'report.needsPage': () => 'These links open while "zablab view" runs on this machine.',
  'report.failure': (p: { name: string; times: string; isOfProgram: boolean }) =>
    `${p.name}: ${p.isOfProgram ? 'failed' : 'violated'} ${p.times}`,
  'report.fact': (p: { what: string; text: string }) => `${p.what}: ${p.text}`,
  'report.runs': (p: { runs: number; first: number }) => `in ${runs(p.runs)}; first in run ${p.first}`,
  'report.saturation': () => 'Different findings so far, by number of runs',
  'report.unseen': (p: { seenOnce: number; runs: number }) =>
    p.seenOnce === 0
      ? 'Each finding (a coverage goal, a violation, or a reason for no recovery) was seen in several runs. That does not rule out a rare violation.'
      : `${count(p.seenOnce, 'finding')} (coverage goals, violations, or reasons for no recovery) seen in one run only: about 1 in ${grouped(Math.ceil(p.runs / p.seenOnce))} further runs will show something new.`,
  'report.missing': (p: { names: readonly string[] }) => `Coverage goals not reached: ${list(p.names, 'en')}`,
  'report.properties': () => 'Properties',
  'report.speed': () => 'Runs per second',
  'report.outcomes': () => 'How the runs ended',
  'report.guided': () => 'coverage-guided: each continuation was checked by itself',
  'report.recovered': () => 'recovered: a quorum agreed again',
};

export const reportMessage = messagesOf(english, chinese);
