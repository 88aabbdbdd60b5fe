/** What a search says about its guided runs, and about the harm that it aims at. */
import { duration, grouped, list } from '../../scenarios/text/format.ts';
import type { GuaranteeName } from '../../search/guarantees/guarantee.ts';
import type { GuidedCounts, Level, Listed } from '../../search/subject.ts';
import { messagesOf } from '../terminal/language/message.ts';
import { chinese } from './zh-CN/guidedTexts.ts';
import type { FaultLimits } from '../../search/faultLimits.ts';

const counted = (amount: number, one: string, many = `${one}s`): string =>
  `${grouped(amount)} ${amount === 1 ? one : many}`;

const harms: Readonly<Record<GuaranteeName, string>> = {
  'split-brain': 'No split brain was found',
  'lost-write': 'No lost write was found',
  'different-data': 'No servers that keep serving different data were found',
  outage: 'No outage that outlasts its faults was found',
  'two-lock-holders': 'No two holders of one lock were found',
  'stale-read': 'No stale read after sync was found',
};

const limitsText = ({ verbs, maxFaults }: FaultLimits): string =>
  `${maxFaults ? `at most ${counted(maxFaults, 'added fault')} in a run, on any number of servers` : 'added faults'}${verbs ? `: only ${verbs.join(', ')}` : ''}`;

export const english = {
  'limits.said': limitsText,
  'limits.none': (p: FaultLimits) =>
    `no run had a fault within the limits (${limitsText(p)}); allow other kinds, or do more runs`,
  'limits.unused': (p: { kind: string }) => `no run had an added fault of the kind ${p.kind}`,
  'limits.kind': (p: { word: string; known: readonly string[] }) =>
    `--faults: unknown kind "${p.word}"; the kinds are ${p.known.join(', ')}`,
  'each.needsStory': () =>
    '--runs all needs a story or a zoo.cfg, such as: zablab fuzz restart.yaml --max-faults 1 --runs all',
  'each.needsOne': () => 'only single faults can all be tried: give --max-faults 1, or a number of runs',
  'each.absence': (p: { fault: string; servers: readonly number[]; bugs: readonly string[] }) =>
    `${p.servers.length === 1 ? 'Server' : 'Servers'} ${list(p.servers, 'en')} never ${p.servers.length === 1 ? 'serves' : 'serve'} again after ${p.fault}${p.bugs.length === 0 ? '' : `: ${list(p.bugs, 'en')}`}.`,
  'each.stop': (p: { fault: string; faults: number }) =>
    `The procedure stops at a wait after ${counted(p.faults, 'fault')}, of which the mildest is ${p.fault}.`,
  'each.outage': (p: { fault: string; time: string }) =>
    `The longest outage lasts ${p.time}, after ${p.fault}.`,
  'each.varied': (p: Listed & { accept: readonly string[]; loops: number }) =>
    `Varied: ${counted(p.kinds.length, 'kind')}, ${counted(p.servers.length, 'server')}, ${counted(p.moments, 'moment')}${
      p.lengthsMs.length === 0
        ? ''
        : `, ${counted(p.lengthsMs.length, 'length')} up to ${duration(Math.max(...p.lengthsMs) * 1_000)}`
    }.${p.loops === 0 ? '' : ` After ${counted(p.loops, 'fault')}, the servers were in a loop, and the end is not known.`}${p.accept.length === 0 ? '' : ` The accepted bugs were fixed in these runs: ${p.accept.join(', ')}.`}`,
  'guided.runs': (p: GuidedCounts) =>
    `${counted(p.runs, 'coverage-guided run')}, with ${counted(p.branches, 'continuation')} from rare states${
      p.loops === 0
        ? ''
        : `; ${counted(p.loops, 'continuation')} ended in a loop, before recovery was checked`
    }`,
  'guided.levels': () => 'tried first',
  'guided.level': (p: Level) =>
    `${counted(p.faults, 'fault')}: ${p.harmed > 0 ? 'found after' : 'none in'} ${counted(p.tried, 'try', 'tries')}${p.planned > p.tried ? `, of ${counted(p.planned, 'candidate')}` : ''}`,
  'guided.heading': (p: { harm: GuaranteeName }) => `find ${p.harm}`,
  'guided.notFound': (p: { harm: GuaranteeName; runs: number }) =>
    `${harms[p.harm]} in ${counted(p.runs, 'run')}.`,
  'guided.notRecovered': (p: { runs: number; of: number }) =>
    `${p.of === 1 ? 'The run' : `${grouped(p.runs)} of ${counted(p.of, 'run')}`} did not recover:`,
  'guided.reason': (p: { runs: number; because: string }) => `${counted(p.runs, 'run')}: ${p.because}`,
  'guided.storyOfRun': (p: { leftOut: number }) =>
    `The story of this run${p.leftOut === 0 ? '' : `, without ${counted(p.leftOut, 'added step')} of clients`}:`,
  'guided.otherBug': (p: { asked: string; found: string }) =>
    `This is ${p.found}, and not ${p.asked}, which you asked for with --bug.`,
  'guided.alsoBug': (p: { bug: string }) =>
    `The search counts this run under ${p.bug}: with that fix, its violation does not occur.`,
  'guided.otherSeed': () =>
    'The search ended at this harm. With another --seed it may find a harm that the requested bug causes.',
  'guided.endedAtBug': () =>
    'The search ended at the first failure that this bug causes, and reports only that one. For all failures, add --runs 1000.',
  'guided.harmNow': (p: { text: string; run: number }) => `run ${p.run} leads to: ${p.text}`,
  'guided.search': () => 'search',
  'guided.brief': (p: { runs: number; elapsed: string; faults: number; digest: string | null }) =>
    `${counted(p.runs, 'run')} in ${p.elapsed}, with ${counted(p.faults, 'fault')}${p.digest === null ? '' : `; digest ${p.digest}`}`,
  'guided.recovery': (p: { recovered: number; checked: number }) =>
    `${grouped(p.recovered)} of ${counted(p.checked, 'checked run')} recovered; --detail says more`,
  'guided.asWritten': () => 'Your story fails as it is written',
  'guided.others': (p: { properties: number }) =>
    `${counted(p.properties, 'property was', 'properties were')} violated, and no known bug of the release excuses that. No harm that is sought followed. To repeat the first such run:`,
  'guided.other': (p: { property: string; runs: number; first: number }) =>
    `${p.property}: ${p.runs === 1 ? `run ${p.first}` : `${counted(p.runs, 'run')}, first ${p.first}`}`,
};

export const guidedMessage = messagesOf(english, chinese);
