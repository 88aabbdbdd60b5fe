/** Texts about programs that `zablab run` runs: English. */
import { count } from '../../../scenarios/index.ts';

type SessionState = 'Disconnected' | 'SyncConnected' | 'Expired' | 'AuthFailed';

const sessionStates: Readonly<Record<SessionState, string>> = {
  Disconnected: 'has lost its connection',
  SyncConnected: 'is connected again',
  Expired: 'learns that its session has expired',
  AuthFailed: 'learns that the servers refuse its identity',
};

export const programInEnglish = {
  'wrong.programLoad': (p: { path: string; why: string }) => `${p.path}: cannot load this program: ${p.why}`,
  'wrong.programExport': (p: { path: string }) =>
    `${p.path}: expected a program with "export default async function (client) { … }"`,
  'wrong.invariantExport': (p: { path: string }) =>
    `${p.path}: expected an invariant with "export default { story, always: (ensemble) => … }"`,
  'wrong.invariant': (p: { path: string; place: string | null; why: string }) =>
    `${p.path}${p.place === null ? '' : `:${p.place}`}: error in the invariant: ${p.why}`,
  'wrong.fuzzStory': (p: { option: string; word: string }) =>
    `${p.option}: expected a program such as lock.ts, found the story ${p.word} ("zablab fuzz ${p.word}" searches a story)`,
  'program.outside': (p: { path: string; place: string }) =>
    `${p.path}:${p.place}: the program uses a timer, a file or the network: use the methods of its clients, such as client.sleep`,
  'program.outsideAwait': (p: { path: string; place: string | null }) =>
    `${p.path}${p.place === null ? '' : `:${p.place}`}: the program waits for something other than its clients: expected only their methods after "await"`,
  'program.finished': (p: { at: string }) => `finished at ${p.at} of virtual time`,
  'program.endless': (p: { at: string }) => `is still waiting at ${p.at}`,
  'program.failed': (p: { at: string; why: string; place: string | null }) =>
    `failed at ${p.at}${p.place === null ? '' : `, line ${p.place}`}: ${p.why}`,
  'program.progress': (p: { done: number; runs: number }) => `${p.done} of ${count(p.runs, 'run')}`,
  'program.survived': (p: { runs: number }) => `${count(p.runs, 'run')} with faults, none failed`,
  'program.found': (p: { run: number; runs: number }) => `run ${p.run} of ${p.runs} failed`,
  'program.needs': (p: { needed: number; all: number }) =>
    p.needed === 0
      ? 'it fails without any fault, too'
      : `it needs ${p.needed} of the ${count(p.all, 'fault')}`,
  'program.paused': (p: { client: number; for: string }) => `client ${p.client} is paused for ${p.for}`,
  'program.session': (p: { client: number; state: SessionState }) =>
    `client ${p.client} ${sessionStates[p.state]}`,
  'program.expired': (p: { client: number; silentMs: number }) =>
    `the session of client ${p.client} has expired: nothing heard for ${p.silentMs / 1_000} s`,
  'program.process': (p: { server: number; isUp: boolean }) =>
    `server ${p.server} ${p.isUp ? 'runs again' : 'is down'}`,
  'program.again': () => 'the same run again',
  'program.whole': () => 'with all faults of that run',
  'program.view': () => 'what the servers did, in a browser',
  'program.link': () => 'the same, as a link',
};
