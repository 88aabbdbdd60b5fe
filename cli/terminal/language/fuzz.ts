/** Texts of `fuzz`, `replay`, `explain` and `shrink`: English. */
import { alternatives, count, grouped, list } from '../../../scenarios/text/format.ts';

const meant = (suggestion: string | null, otherwise: string): string =>
  suggestion === null ? otherwise : `: did you mean "${suggestion}"?`;

const runs = (amount: number): string => `${grouped(amount)} ${amount === 1 ? 'run' : 'runs'}`;

const notShrunk: Readonly<Record<'interrupted' | 'late' | 'notAgain' | 'stuck' | 'long', string>> = {
  interrupted: 'no: interrupted',
  late: 'no: nothing shorter was found in time',
  stuck: 'no: each such run takes seconds, so the search has ended with this one',
  long: 'no: the run is too long to be repeated many times',
  notAgain:
    'no: the run did not fail when it was repeated, so its code depends on something besides the seed',
};

/** With one decimal where the number is small: `0.4`, not `0`. */
export const rate = (perSecond: number): string =>
  perSecond < 10 ? String(Math.round(perSecond * 10) / 10) : grouped(Math.round(perSecond));

export const fuzzInEnglish = {
  // Wrong arguments
  'wrong.word': (p: { option: string; word: string; suggestion: string | null; known: readonly string[] }) =>
    p.suggestion === null
      ? `${p.option}: expected ${alternatives(p.known, 'en')}, found "${p.word}"`
      : `${p.option}: unknown word "${p.word}": did you mean "${p.suggestion}"?`,
  'wrong.needs': (p: { option: string; needed: string }) => `${p.option} needs ${p.needed}`,
  'wrong.onlyOfPrograms': (p: { option: string }) =>
    `${p.option} applies to a client program, and there is none`,
  'wrong.number': (p: { option: string; word: string; min: number; max: number }) =>
    `${p.option}: expected an integer from ${p.min} to ${grouped(p.max)}, found "${p.word}"`,
  'wrong.wallTime': (p: { option: string; word: string }) =>
    `${p.option}: expected a real time such as 60s, 5m or 2h, found "${p.word}"`,
  'wrong.together': (p: { one: string; other: string }) => `${p.one} and ${p.other} cannot be combined`,
  'wrong.bug': (p: { word: string; suggestion: string | null }) =>
    `--bug: unknown bug "${p.word}"${meant(p.suggestion, ' (expected the name of a bug or a JIRA id; "zablab fuzz --help" lists them)')}`,
  'wrong.accept': (p: { option: string; word: string; suggestion: string | null }) =>
    `${p.option}: unknown bug "${p.word}"${meant(p.suggestion, ' (expected "all", or names as a report prints them, such as ZOOKEEPER-4394)')}`,
  'wrong.campaignSeed': (p: { found: number; max: number }) =>
    `--seed: expected 1 to ${p.max} characters, found ${p.found}`,
  'wrong.fuzzRecording': (p: { path: string }) =>
    `${p.path}: expected a story, a zoo.cfg or a program, found a recorded run, whose requests depend on its replies`,
  'wrong.otherCode': (p: { path: string }) =>
    `${p.path}: this file is missing, or it or a file that it uses has another content than the search began with`,
  'wrong.page': (p: { option: string; word: string }) =>
    `${p.option}: expected an address such as https://…, found "${p.word}"`,
  'wrong.outFile': (p: { option: string; path: string }) =>
    `${p.option} ${p.path}: expected a directory, found a file`,
  'wrong.outDirectory': (p: { option: string; path: string; code: string }) =>
    `${p.option} ${p.path}: cannot write to this directory (${p.code})`,
  'wrong.fileForgotten': (p: { command: string }) =>
    p.command === 'replay'
      ? 'missing capsule: give one, such as zablab-failures/….zsim'
      : `missing input: give a capsule or a story, such as zablab ${p.command} ack-outlives-log`,
  'wrong.nothingBreaks': (p: { word: string }) =>
    `${p.word}: no property is violated in this run, so there is nothing to explain or shrink`,

  // A campaign
  'fuzz.profile': (p: { profile: string }) => `profile ${p.profile}`,
  'fuzz.bug': (p: { name: string }) => `bug ${p.name}`,
  'fuzz.servers': (p: { servers: number }) => count(p.servers, 'server'),
  'fuzz.seed': (p: { seed: string }) => `seed ${p.seed}`,
  'fuzz.workers': (p: { workers: number; savesThreads: boolean }) =>
    (p.savesThreads && p.workers > 1 ? 'up to ' : '') + count(p.workers, 'worker'),
  'fuzz.alsoInNewest': (p: { release: string }) =>
    `That release has other bugs, too, so half of the runs use ${p.release} with only this bug.`,
  'fuzz.added': () => 'Each run adds requests, and faults that ZooKeeper is meant to survive.',
  'fuzz.notJudged': () => 'The expectations of the story are not checked: an option has changed the story.',
  'fuzz.progress': (p: {
    runs: number;
    of: number | null;
    runsPerSecond: number;
    eventsPerSecond: number;
    probes: number;
    allProbes: number;
    broken: number;
    left: string | null;
  }) =>
    [
      p.of === null ? runs(p.runs) : `${grouped(p.runs)} of ${runs(p.of)}`,
      `${rate(p.runsPerSecond)}/s`,
      `${rate(p.eventsPerSecond)} events/s`,
      ...(p.allProbes === 0 ? [] : [`${p.probes} of ${p.allProbes} coverage goals`]),
      ...(p.broken === 0 ? [] : [`${count(p.broken, 'property', 'properties')} violated`]),
      ...(p.left === null ? [] : [`${p.left} left`]),
    ].join(' · '),
  'fuzz.shrinking': (p: { property: string; number: number; of: number }) =>
    `shrinking ${p.number} of ${p.of}: ${p.property}`,
  'fuzz.group': (p: {
    property: string;
    isOfProgram: boolean;
    runs: number;
    first: number;
    seed: string;
    others: readonly number[];
  }) => {
    const more = p.runs - 1 - p.others.length;
    const also =
      p.others.length === 0
        ? ''
        : `, also in ${list([...p.others, ...(more > 0 ? [`${grouped(more)} more`] : [])], 'en')}`;
    return `${p.property}: ${p.isOfProgram ? 'failed' : 'violated'} in run ${p.first}${p.isOfProgram ? ` (seed ${p.seed})` : ''}${also}`;
  },
  'fuzz.swarm': () => 'setup',
  'fuzz.shrunk': () => 'shrunk',
  'fuzz.shrunkTo': (p: {
    before: number;
    after: number;
    events: number;
    isDone: boolean;
    isOutOfTime: boolean;
  }) =>
    `${p.before > p.after ? `from ${count(p.before, 'step')} to ${p.after}` : `to ${p.after} step${p.after === 1 ? '' : 's'}`}, ${grouped(p.events)} events${p.isOutOfTime ? ' (stopped at its time limit; a faster machine may find a shorter story)' : p.isDone ? '' : ' (stopped at the limit of attempts)'}`,
  'fuzz.notShrunk': (p: { why: 'interrupted' | 'late' | 'notAgain' | 'stuck' | 'long' }) => notShrunk[p.why],
  'fuzz.shrinkError': (p: { error: string }) => `no: an error has ended the shrinking: ${p.error}`,
  'fuzz.noKnownBug': (p: { release: string }) =>
    `no known bug explains this: no fix made after ${p.release} prevents all of it`,
  'fuzz.program': () => 'clients',
  'fuzz.programApart': (p: { name: string }) =>
    `the program "${p.name}"; its requests and the ensemble are in the capsule, and not among the steps below`,
  'fuzz.requests': (p: { requests: number }) => `client programs made ${grouped(p.requests)} requests`,
  'fuzz.replay': () => 'replay',
  'fuzz.runs': () => 'runs',
  'fuzz.size': (p: {
    runs: number;
    events: number;
    elapsed: string;
    runsPerSecond: number;
    eventsPerSecond: number;
  }) =>
    `${grouped(p.runs)} with ${grouped(p.events)} events in ${p.elapsed} (${rate(p.runsPerSecond)} runs/s, ${rate(p.eventsPerSecond)} events/s)`,
  'fuzz.perCpuMinute': (p: { runsPerCpuMinute: number; failuresPerCpuMinute: number }) =>
    `rate per CPU minute: ${rate(p.runsPerCpuMinute)} runs, ${rate(p.failuresPerCpuMinute)} of them failures`,
  'fuzz.verdicts': () => 'recovery',
  'fuzz.tickTime': (p: { tickTime: number }) => `tickTime ${p.tickTime} ms`,
  'fuzz.recoverable': (p: {
    runs: number;
    slowest: string;
    tickTime?: number | undefined;
    run?: number | undefined;
  }) =>
    `${runs(p.runs)} recovered${p.runs === 0 ? '' : `, the slowest in ${p.slowest}`}${p.tickTime === undefined ? '' : ` with tickTime\u00a0${p.tickTime}\u00a0ms`}${p.run === undefined ? '' : ` (--only ${p.run})`}`,
  'fuzz.unrecoverable': (p: { runs: number; first: number | null; because: string }) =>
    `${runs(p.runs)} could not recover: ${p.because}${p.first === null ? '' : ` (${p.runs === 1 ? '' : 'first in '}run\u00a0${p.first})`}`,
  'fuzz.reused': (p: { runs: number }) =>
    `${grouped(p.runs)} read from the file of results, and not run again`,
  'fuzz.undecided': (p: { runs: number }) => `${runs(p.runs)} failed before recovery was checked`,
  'fuzz.stoppedProcedures': (p: { runs: number; resumed: number }) =>
    `in ${runs(p.runs)} the procedure stopped, because a wait reached its time limit${p.resumed === 0 ? '' : `; in ${p.resumed} of them, all servers serve again if you go on with the next step all the same`}`,
  'fuzz.cutShort': (p: { runs: number }) => `${runs(p.runs)} stopped early: too many events`,
  'fuzz.probes': () => 'coverage',
  'fuzz.reached': (p: { reached: number; all: number }) =>
    p.reached === p.all ? `all ${p.all} goals reached` : `${p.reached} of ${p.all} goals reached`,
  'fuzz.notReached': (p: { names: string }) => `not reached: ${p.names}`,
  'fuzz.properties': () => 'properties',
  'fuzz.brokenProperties': (p: { broken: number }) => `${p.broken} violated`,
  'fuzz.digest': () => 'digest',
  'fuzz.interrupted': (p: { runs: number }) => `Interrupted after ${runs(p.runs)}. Results so far:`,
  'capsule.holds': (p: { property: string; objection: string | null }) =>
    `no longer violated: the property "${p.property}"${p.objection === null ? '' : `. An assertion of the model failed first: ${p.objection}`}`,
  'capsule.gone': (p: { path: string; by: string; own: string; property: string | null }) =>
    `${p.path}: warning: zablab ${p.by} recorded this failure. In ${p.own} the story runs differently, and ${p.property === null ? 'does not repeat it' : `no longer violates "${p.property}"`}`,
  'capsule.ownChanged': (p: { property: string }) =>
    `the run has changed, and only the test that states this property can check it: ${p.property}`,

  // Shrinking
  'shrink.progress': (p: { attempts: number; steps: number; events: number }) =>
    `${grouped(p.attempts)} attempts · ${count(p.steps, 'step')} · ${grouped(p.events)} events`,
  'progress.cause': () => 'looking for the cause of the failure',
  'progress.harms': (p: { text: string }) => `the run leads to: ${p.text}`,
  'progress.again': () => 'running the story again, to see which bugs matter',
  'progress.file': (p: { name: string; number: number; of: number }) =>
    `checking ${p.name} (${p.number} of ${p.of})`,
  'progress.files': (p: { names: string }) => `working on ${p.names}`,
  'progress.trying': () => 'injecting faults, and trying remedies',
  'shrink.explain': () => 'explain',
};
