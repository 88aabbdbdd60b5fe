/** Texts of `zablab fuzz --exec`. */
import type { WriteOutcome } from '../../../scenarios/run/requestLog.ts';
import { type FaultKind, shownFault } from '../../../search/exec/sweep.ts';
import { count, ordinal } from '../../../scenarios/text/format.ts';
import { messagesOf } from '../../terminal/language/message.ts';
import { chinese } from './zh-CN/execTexts.ts';

export type FindingKind =
  'wrongResult' | 'hang' | 'connectionError' | 'twice' | 'orphan' | 'strayError' | 'violation';

/** Why a search says nothing about the command. */
export type Unchecked = 'noConnection' | 'noRequest' | 'allSpared' | 'noneFired' | 'nonePassed';

/** What a client did about a write without a reply: it was applied again, or its repetition failed. */
export type Sequel = 'created' | 'wrote' | { readonly error: string } | null;

export interface FaultParams {
  readonly kind: FaultKind;
  readonly nth: number;
  /** Only successful requests are counted. */
  readonly isSuccessful: boolean;
  readonly operation: string;
  readonly path: string | null;
  /** Null: the command has one client. */
  readonly client: number | null;
  readonly sequel: Sequel;
  /** How long it lasted. */
  readonly seconds: number;
}

function faultInEnglish(fault: FaultParams): string {
  const { kind, nth, isSuccessful, operation, path, client, sequel, seconds: down } = fault;
  const who = client === null ? 'the client' : `client ${client}`;
  const request = `the ${ordinal(nth)}${isSuccessful ? ' successful' : ''} ${operation === 'children' ? 'getChildren' : operation}${path === null ? '' : ` of ${path}`}`;
  const whose = client === null ? request : `${request} (${who})`;
  const happened = {
    loseReply: `the reply to ${whose} was lost`,
    loseRequest: `${whose} was lost`,
    commitLate: `${whose} was committed late, after the client had moved to another server`,
    staleRead: `the servers of the other clients lagged behind ${whose}`,
    disconnect: `${who} lost its connection after ${request}`,
    isolate: `${who} was cut off after ${request}`,
    expire: `${who} was cut off after ${request}, and its session expired`,
    lostLeader: `the leader crashed at ${whose}`,
    outage: `all servers were down for ${down} s after ${whose}`,
  }[kind];
  if (sequel === null) return happened;
  return `${happened}; the client ${typeof sequel === 'string' ? `${sequel} it again` : `sent it again and got ${sequel.error}`}`;
}

const seconds = (value: number): string => (value < 10 ? value.toFixed(1) : value.toFixed(0));
const listed = (parts: readonly (readonly [number, string])[], comma: string): string =>
  parts.flatMap(([runs, text]) => (runs > 0 ? `${runs} ${text}` : [])).join(comma);

export const english = {
  'exec.empty': () => `--exec needs a command, such as "pytest test_lock.py"`,
  'exec.kind': (p: { word: string; suggestion: string | null; known: readonly string[] }) =>
    `--faults: unknown fault "${p.word}" (known: ${p.known.join(', ')})${p.suggestion === null ? '' : `: did you mean "${p.suggestion}"?`}`,
  'exec.under': (p: { word: string }) => `--under ${p.word}: expected the path of a znode, such as /locks`,
  'exec.cleanFails': (p: {
    number: number;
    exit: number | string | null;
    message: string;
    seconds: number;
    hasConnected: boolean;
  }) =>
    [
      p.number === 1
        ? 'the command must pass without faults'
        : 'the command is flaky: it passed once without faults',
      p.exit === null
        ? `, but it still ran after ${p.seconds} s (--timeout allows more)`
        : `, but ${p.number === 1 ? 'it' : 'then'} ended with ${typeof p.exit === 'number' ? 'exit code ' : ''}${p.exit}${p.message && `: ${p.message}`}`,
      p.hasConnected ? '' : '; it did not connect to the servers in the variable ZOOKEEPER',
    ].join(''),
  'exec.heading': (p: { command: string; servers: number; release: string; seed: string; workers: number }) =>
    `${p.command} · ${count(p.servers, 'server')} · ZooKeeper ${p.release} · seed ${p.seed}${p.workers > 1 ? ` · ${p.workers} runs at a time` : ''}`,
  'exec.cleanRun': (p: { number: number }) => `run ${p.number} of 2 without faults`,
  'exec.sweep': (p: {
    requests: number;
    clients: number;
    seconds: number;
    singles: number | null;
    limit: number;
  }) =>
    `The command passes without faults: ${count(p.requests, 'request')} of ${count(p.clients, 'client')} in ${seconds(p.seconds)} s. Trying ${p.singles === null ? 'the given faults' : count(p.singles, 'single fault')}, with a limit of ${p.limit} s for each run.`,
  'exec.combinations': () => 'Trying random combinations of faults.',
  'exec.progress': (p: { runs: number; of: number | null; broken: number; left: string | null }) =>
    `${p.runs}${p.of === null ? '' : ` of ${p.of}`} runs · ${count(p.broken, 'failure')}${p.left === null ? '' : ` · ${p.left} left`}`,
  'exec.confirming': (p: { number: number; of: number }) =>
    `shrinking and repeating failure ${p.number} of ${p.of}`,
  'exec.found': (p: { title: string }) => `found: ${p.title}`,
  'exec.title': (p: { kind: FindingKind; message: string }) =>
    p.kind === 'violation'
      ? p.message
      : `${{ wrongResult: 'Wrong result', hang: 'Hang', connectionError: 'Connection error', twice: 'Applied twice', orphan: 'Orphan', strayError: 'Error with exit code 0' }[p.kind]}${p.message && `: ${p.message}`}`,
  'exec.hung': (p: { seconds: number }) => `the command still ran after ${p.seconds} s`,
  'exec.exit': (p: { exit: number | string }) =>
    typeof p.exit === 'number' ? `exit code ${p.exit}` : p.exit,
  'exec.twice': (p: { operation: string; path: string }) => `${p.operation} ${p.path}`,
  'exec.orphan': (p: { operation: string; path: string }) =>
    `the owner of the ephemeral znode ${p.path} never learnt its name`,
  'exec.fault': faultInEnglish,
  'exec.verb': (p: { verb: string }) => `the fault "${p.verb}" happened`,
  'exec.sentences': ({ sentences }: { sentences: readonly string[] }) =>
    sentences.length === 0
      ? 'No fault happened.'
      : sentences
          .map((one, index) => `${index === 0 ? one.charAt(0).toUpperCase() + one.slice(1) : `Then ${one}`}.`)
          .join(' '),
  'exec.counts': (p: {
    runs: number;
    faultKinds: readonly string[];
    reruns: { failed: number; of: number } | null;
  }) =>
    `in ${count(p.runs, 'run')}${p.faultKinds.length === 0 ? '' : ` (${p.faultKinds.map(shownFault).join(', ')})`}${p.reruns === null ? '' : `; ${p.reruns.failed} of ${p.reruns.of} reruns failed`}`,
  'exec.row': (p: { row: 'test' | 'runs' }): string => ({ test: 'test', runs: 'seen' })[p.row],
  'exec.acceptedErrors': () =>
    'These connection errors reached the caller. They are accepted, because of --tolerate or because the client could reach no server:',
  'exec.errorRuns': (p: { message: string; runs: number; faultKinds: readonly string[] }) =>
    `${p.message} (${count(p.runs, 'run')}: ${p.faultKinds.map(shownFault).join(', ')})`,
  'exec.acceptedError': (p: { message: string; runs: number }) =>
    `accepted connection error in ${count(p.runs, 'run')}: ${p.message}`,
  'exec.isFlaky': (p: { message: string }) =>
    `the command also fails without faults${p.message && `: ${p.message}`}`,
  'exec.idleKind': (p: { kind: FaultKind; isPossible: boolean }) =>
    `the fault ${shownFault(p.kind)} happened in no run: ${p.isPossible ? 'the command did not repeat the requests at which it was planned' : 'it is not possible at any request of the command'}`,
  'exec.needsServers': (p: { kind: FaultKind }) => `the fault ${p.kind} needs more than one server`,
  'exec.idleOption': (p: { option: string; word: string }) =>
    `${p.option} ${p.word} matches no request of the command`,
  'exec.apart': () => 'A connection error reached the caller. To accept such errors, add --tolerate.',
  'exec.flaky': () => 'The command is flaky: it also fails like this without faults.',
  'exec.warnings': () =>
    'Warnings, from what the servers saw and the command printed. They do not change the exit code.',
  'exec.afterExpiry': () =>
    'Failures after a session expired, or after all servers were down for longer than its timeout. A test may assume that its session stays alive, so these count only with --strict.',
  'exec.unfired': (p: { count: number }) =>
    `${count(p.count, 'trigger')} never fired, because the request did not come:`,
  'exec.missedWrites': (p: { count: number }) =>
    `With ${count(p.count, 'fault')}, the targeted write had another result than in the run without faults. If clients race, another search may find more:`,
  'exec.missedWrite': (p: { fault: string; outcome: WriteOutcome }) =>
    `${p.fault} (the write was never ${p.outcome})`,
  'exec.summary': (p: {
    runs: number;
    passed: number;
    failure: number;
    known: number;
    flaky: number;
    accepted: number;
    afterExpiry: number;
    seconds: number;
  }) =>
    `${count(p.runs, 'run')} in ${seconds(p.seconds)} s: ${listed(
      [
        [p.passed, 'passed'],
        [p.failure, 'failed'],
        [p.known, 'failed in a known way'],
        [p.flaky, 'failed as without faults'],
        [p.afterExpiry, 'failed after an expiry'],
        [p.accepted, 'ended with an accepted connection error'],
      ],
      ', ',
    )}.`,
  'exec.unchecked': (p: { why: Unchecked }): string =>
    ({
      noConnection: 'the command did not connect to the servers in the variable ZOOKEEPER',
      noRequest: 'the command connected, but made no request',
      allSpared: '--under, --client and --faults leave no fault for any of its requests',
      noneFired: 'no fault happened',
      nonePassed: 'no run with a fault passed',
    })[p.why],
  'exec.interrupted': () => 'Interrupted: the search is not complete.',
};

export const execMessage = messagesOf(english, chinese);
