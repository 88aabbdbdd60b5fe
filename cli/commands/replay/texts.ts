/** Texts that only `zablab replay` prints. */
import { grouped } from '../../../scenarios/text/format.ts';
import { messagesOf } from '../../terminal/language/message.ts';
import { chinese } from './zh-CN/texts.ts';

export const english = {
  'capsule.heading': (p: { name: string; seed: string; version: string }) =>
    `${p.name} · seed ${p.seed} · written by zablab ${p.version}`,
  'capsule.breaks': (p: { property: string; at: string; event: number }) =>
    `violated as recorded: the property "${p.property}", at ${p.at}, event ${grouped(p.event)}`,
  'capsule.fidelity': () => 'fidelity',
  'capsule.exact': () => 'exact: the same events and the same digest',
  'capsule.matched': (p: { matched: number; recorded: number; percent: number }) =>
    `${p.percent} %: ${grouped(p.matched)} of ${grouped(p.recorded)} recorded decisions and faults could be repeated`,
  'capsule.difference': () => 'differs',
  'capsule.otherStory': () =>
    'the story means something else now: a default or a rule of the format has changed',
  'capsule.firstDifference': (p: { recorded: string | null; came: string | null }) =>
    `first difference: recorded ${p.recorded ?? 'the end'}, found ${p.came ?? 'the end'}`,
  'capsule.parting': (p: { first: number; last: number }) =>
    `the digests diverge between events ${grouped(p.first)} and ${grouped(p.last)}`,
};

export const replayMessage = messagesOf(english, chinese);
