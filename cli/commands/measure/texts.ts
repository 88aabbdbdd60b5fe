/** Texts that only `zablab measure` prints. */
import { count } from '../../../scenarios/text/format.ts';
import { messagesOf } from '../../terminal/language/message.ts';
import { chinese } from './zh-CN/texts.ts';

export const english = {
  'measure.heading': (p: { runs: number }) => `Time without writes, ${count(p.runs, 'run')} of each`,
  'measure.progress': (p: { done: number; runs: number }) => `${p.done} of ${count(p.runs, 'run')}`,
  'measure.start': () => 'all servers start',
  'measure.leader-killed': () => 'the leader is killed',
  'measure.leader-lost': () => 'the leader falls silent',
  'measure.rolling-restart': () => 'each server restarts',
  'measure.median': () => 'median',
  'measure.p95': () => '95 %',
  'measure.longest': () => 'longest',
  'measure.rounds': () => 'rounds',
  'measure.never': () => 'no end',
  'measure.tooFew': (p: { voters: number }) =>
    `With ${count(p.voters, 'server')} no other can take over: the outage lasts until the leader is back. Run three servers.`,
  'measure.tooLong': (p: {
    what: string;
    change: string | null;
    longest: string | null;
    limit: string | null;
  }) =>
    `${p.what}${p.change === null ? '' : ` (${p.change})`}: ${
      p.longest === null ? 'an outage does not end' : `an outage lasts ${p.longest}`
    }${p.limit === null ? '' : `, and --max allows ${p.limit}`}`,
  'measure.tooManyRounds': (p: { what: string; change: string | null; rounds: number; roundsMax: number }) =>
    `${p.what}${p.change === null ? '' : ` (${p.change})`}: ${count(p.rounds, 'round')} of election, and --max-rounds allows ${p.roundsMax}`,
  'measure.tooManyRows': (p: { count: number; max: number }) =>
    `--set: these values make ${p.count} combinations, and at most ${p.max} can be measured at once`,
  'measure.unused': (p: { setting: string }) =>
    `--set ${p.setting} would have no effect: measure starts and stops the servers itself. To try it on a story, use zablab run`,
  'measure.asItIs': () => 'without changes',
  'measure.max': (p: { found: string; known: readonly string[] }) =>
    `--max ${p.found}: expected a time such as 5s, or one for a kind of outage: leader-killed=5s (known: ${p.known.join(', ')})`,
};

export const measureMessage = messagesOf(english, chinese);
