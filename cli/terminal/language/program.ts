/** Texts about programs that `zablab run` runs: English. */
import { count, grouped } from '../../../scenarios/text/format.ts';

type SessionState = 'Disconnected' | 'SyncConnected' | 'ConnectedReadOnly' | 'Expired' | 'AuthFailed';

const sessionStates: Readonly<Record<SessionState, string>> = {
  Disconnected: 'has lost its connection',
  SyncConnected: 'is connected again',
  ConnectedReadOnly: 'is connected to a read-only server',
  Expired: 'learns that its session has expired',
  AuthFailed: 'learns that the servers refuse its identity',
};

type End = {
  readonly at: string;
  readonly place: string | null;
};

type Faults = {
  readonly faults: number;
  readonly runsWithFaults: number;
};

const atPlace = ({ at, place }: End): string =>
  place === null ? at : `${at}, ${/^[\d:]+$/.test(place) ? 'line ' : ''}${place}`;

const faultsOfRuns = ({ faults, runsWithFaults }: Faults): string =>
  faults === 0
    ? 'no fault happened in any run'
    : `${grouped(faults)} ${faults === 1 ? 'fault' : 'faults'} happened, in ${grouped(runsWithFaults)} of the runs`;

export const programInEnglish = {
  'wrong.programLoad': (p: { path: string; why: string }) => `${p.path}: cannot load this program: ${p.why}`,
  'wrong.programExport': (p: { path: string }) =>
    `${p.path}: expected a program with "export default async function (client) { … }"`,
  'wrong.invariant': (p: { place: string; why: { en: string; 'zh-CN': string } }) =>
    `${p.place}: error in the invariant: ${p.why.en}`,
  'wrong.fuzzStory': (p: { option: string; word: string }) =>
    `${p.option}: expected a program such as lock.ts, found the story ${p.word} ("zablab fuzz ${p.word}" searches a story)`,
  'program.outside': (p: { place: string }) =>
    `${p.place}: the program uses a file, the network or another thread, which do not follow virtual time: expected only its clients and timers`,
  'program.outsideAwait': (p: { place: string }) =>
    `${p.place}: the program waits for something other than its clients and timers`,
  'program.finished': (p: End) => `finished at ${p.at} of virtual time`,
  'program.endless': (p: End) => `is still waiting at ${atPlace(p)} (--until raises this limit)`,
  'program.loop': (p: End) => `failed at ${atPlace(p)}: endless loop in which no virtual time passes`,
  'program.stuck': (p: End) =>
    `failed at ${atPlace(p)}: endless loop that never waits, ended after 5 s of real time`,
  'program.failed': (p: End & { why: string }) => `failed at ${atPlace(p)}: ${p.why}`,
  'program.progress': (p: { done: number; runs: number }) => `${p.done} of ${count(p.runs, 'run')}`,
  'program.faults': (p: { faults: number }) => `${count(p.faults, 'fault')} happened`,
  'program.faultsOfRuns': faultsOfRuns,
  'program.survived': (p: { runs: number } & Faults) =>
    `${count(p.runs, 'run')}, none failed; ${faultsOfRuns(p)}`,
  'program.partlyJudged': () =>
    'the expectations of the story were checked only in every second run, because the other runs have added faults',
  'program.notRecorded': (p: { path: string }) =>
    `${p.path} is not written: only a run that fails is recorded`,
  'program.found': (p: { run: number; runs: number; seed: string }) =>
    `run ${p.run} of ${p.runs} failed (seed ${p.seed})`,
  'program.needs': (p: { needed: number; all: number; isShrunk: boolean; isInStory: boolean }) =>
    p.needed === 0
      ? `it fails without any ${p.isInStory ? 'added ' : ''}fault, too`
      : p.isShrunk
        ? `it needs ${p.needed} of the ${count(p.all, 'fault')}`
        : `its story has ${count(p.all, 'fault')}, and was not shrunk`,
  'program.paused': (p: { client: number; for: string }) => `client ${p.client} is paused for ${p.for}`,
  'program.session': (p: { client: number; state: SessionState }) =>
    `client ${p.client} ${sessionStates[p.state]}`,
  'program.expired': (p: { client: number; silentMs: number }) =>
    `the session of client ${p.client} has expired: nothing heard for ${p.silentMs / 1_000} s`,
  'program.process': (p: { server: number; isUp: boolean }) =>
    `server ${p.server} ${p.isUp ? 'runs again' : 'is down'}`,
};
