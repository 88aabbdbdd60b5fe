/** Texts that only `zablab fuzz` prints. */
import { count } from '../../../scenarios/text/format.ts';
import { messagesOf } from '../../terminal/language/message.ts';
import { chinese } from './zh-CN/texts.ts';

export const english = {
  'fuzz.results': (p: { path: string; command: string }) =>
    `All results are in ${p.path}. "${p.command}" shows them as a page.`,
  'fuzz.continued': (p: { runs: number; path: string }) =>
    `${p.path} has the results of ${count(p.runs, 'run')} already.`,
  'fuzz.queue': (p: { command: string; build: string }) =>
    `Run "${p.command}" on each machine that takes part. Each needs this build of zablab: ${p.build}.`,
  'fuzz.otherBuild': (p: { runs: number; path: string }) =>
    `${p.path} has the results of ${count(p.runs, 'run')} of another build of the model. They are kept, and not used.`,
  'fuzz.brokenNow': (p: { property: string; error: string | null; run: number }) =>
    p.error === null
      ? `run ${p.run} violates the property "${p.property}"`
      : `run ${p.run} fails: ${p.error}`,
};

export const fuzzMessage = messagesOf(english, chinese);
