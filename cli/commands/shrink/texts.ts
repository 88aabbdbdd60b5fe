/** Texts that only `zablab shrink` prints. */
import { count, grouped } from '../../../scenarios/text/format.ts';
import type { HarmName } from '../../../scenarios/run/harm/harm.ts';
import { messagesOf } from '../../terminal/language/message.ts';
import { chinese } from './zh-CN/texts.ts';

export const english = {
  'wrong.outKind': (p: { path: string }) =>
    `--out ${p.path}: expected the name of a capsule (….zsim) or a story (….yaml, ….json)`,
  'wrong.ownShrunk': (p: { path: string; property: string }) =>
    `${p.path}: only the test that states "${p.property}" can check this property, and it has already minimised the run`,
  'wrong.onlyByPlaces': (p: { path: string }) =>
    `${p.path}: this failure needs each fault at its recorded event, so no shorter story can be searched for ("zablab explain" still works)`,
  'wrong.notReached': (p: { path: string; harm: HarmName; continuations: number; command: string }) =>
    `${p.path}: no ${p.harm.replace('-', ' ')} was reached in ${count(p.continuations, 'continuation')} of this story, so nothing was written; to shrink the failure that it has: ${p.command}`,
  'shrink.done': (p: {
    before: number;
    after: number;
    attempts: number;
    eventsBefore: number;
    eventsAfter: number;
    hasHarm: boolean;
  }) =>
    p.after > p.before
      ? `to ${count(p.after, 'step')} and ${grouped(p.eventsAfter)} events, in ${count(p.attempts, 'attempt')}. Your story has only ${count(p.before, 'step')}, but this one ${p.hasHarm ? 'goes on until it does harm' : 'writes out each step that they stand for'}`
      : `from ${count(p.before, 'step')} to ${p.after}, ${p.eventsAfter > p.eventsBefore ? `with ${grouped(p.eventsAfter)} events` : `from ${grouped(p.eventsBefore)} events to ${grouped(p.eventsAfter)}`}, in ${count(p.attempts, 'attempt')}`,
  'shrink.interrupted': (p: { lacks: HarmName | null }) =>
    p.lacks === null
      ? 'Interrupted. The shortest story so far:'
      : `Interrupted before any ${p.lacks.replace('-', ' ')} was reached. The shortest story so far does not have it:`,
  'shrink.written': () => 'written',
};

export const shrinkMessage = messagesOf(english, chinese);
