/** Texts that only `zablab conform` prints. */
import { count } from '../../../scenarios/text/format.ts';
import { messagesOf } from '../../terminal/language/message.ts';
import { chinese } from './zh-CN/texts.ts';

export const english = {
  'conform.heading': () => 'release 3.8.0, seeds 0 to 255',
  'conform.serviceHeading': (p: { isOfSessions: boolean }) =>
    `release 3.8.0 with Debian's read check of watch events, ${p.isOfSessions ? 'on a standalone server, a leader or a follower, as captured' : 'on a standalone server and through a follower'}`,
  'conform.operationsHeading': () => 'release 3.8.0 with its open bugs; 3.9.5 where a case has ackRace',
  'conform.throughFollower': (p: { field: string }) => `${p.field} (through a follower)`,
  'conform.progress': (p: { done: number; cases: number }) => `${p.done} of ${count(p.cases, 'case')}`,
  'conform.difference': (p: { field: string; recorded: string; simulated: string }) =>
    `${p.field}: captured ${p.recorded}, simulated ${p.simulated}`,
  'conform.serviceVerdict': (p: { sequences: number; steps: number; agreeing: number }) =>
    `${count(p.sequences, 'sequence')}, ${count(p.steps, 'step')}, ${p.agreeing} ${p.agreeing === 1 ? 'agrees' : 'agree'}`,
  'conform.verdict': (p: { cases: number; agreeing: number }) =>
    `${count(p.cases, 'case')}, ${p.agreeing} ${p.agreeing === 1 ? 'agrees' : 'agree'}`,
};

export const conformMessage = messagesOf(english, chinese);
