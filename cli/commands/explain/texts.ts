/** Texts that only `zablab explain` prints. */
import { duration } from '../../../scenarios/text/format.ts';
import { messagesOf } from '../../terminal/language/message.ts';
import { chinese } from './zh-CN/texts.ts';

const timeout = (ms: number): string => duration(ms * 1_000);

export const english = {
  'election.label': (p: { number: number | null }) =>
    p.number === null ? 'elections' : `election ${p.number}`,
  'election.none': () => 'No server won an election.',
  'election.leftOut': (p: { at: string }) =>
    `Elections after ${p.at} are left out, because the run is too long.`,
  'faults.heading': () => 'What clients saw around their faults',
  'lost.session': (p: { session: string; at: string }) => `Session ${p.session} was lost at ${p.at}`,
  'lost.earlier': (p: { count: number }) =>
    p.count === 1
      ? '1 more session was lost before these.'
      : `${p.count} more sessions were lost before these.`,
  'lost.expired': () => 'The test ended it with the verb "expire".',
  'lost.left': (p: { since: string; timeoutMs: number }) =>
    `Its client closed the connection at ${p.since} and did not connect again within the timeout of ${timeout(p.timeoutMs)}.`,
  'lost.silent': (p: { since: string; timeoutMs: number; tickedUs: number }) =>
    `Its client sent nothing after ${p.since}, for longer than the timeout of ${timeout(p.timeoutMs)}.${
      p.tickedUs === 0
        ? ''
        : ` Meanwhile the test moved time ahead by ${duration(p.tickedUs)}, in which no client can send anything.`
    }`,
  'lost.allDown': () =>
    'For a part of that time no server was running. A client that keeps trying to connect keeps its session.',
  'lost.unheard': (p: { leader: number; server: number; timeoutMs: number }) =>
    p.leader === p.server
      ? `Its client still sent requests, but server ${p.server} did not read them within the timeout of ${timeout(p.timeoutMs)}.`
      : `Its client still sent requests to server ${p.server}, but leader ${p.leader} did not hear of them within the timeout of ${timeout(p.timeoutMs)}.`,
};

export const explainMessage = messagesOf(english, chinese);
