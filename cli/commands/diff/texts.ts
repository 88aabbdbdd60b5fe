/** Texts that only `zablab diff` prints. */
import { count, grouped } from '../../../scenarios/text/format.ts';
import { messagesOf } from '../../terminal/language/message.ts';
import { chinese } from './zh-CN/texts.ts';

export const english = {
  'wrong.seed': (p: { word: string; found: number }) =>
    `${p.word}: expected a seed of 1 to 64 characters after "@", found ${p.found}`,
  'wrong.traceEmpty': (p: { path: string }) => `${p.path}:1: expected a zablab trace, found an empty file`,
  'wrong.traceForeign': (p: { path: string }) =>
    `${p.path}:1: not a zablab trace: the first line must be {"version": …, "story": …, "seed": …, "digest": …}`,
  'wrong.traceFormat': (p: { path: string; found: string; known: number }) =>
    `${p.path}:1: this trace has format ${p.found}; this version of zablab reads format ${p.known}`,
  'wrong.traceRow': (p: { path: string; line: number; row: number }) =>
    `${p.path}:${p.line}: expected entry ${p.row} of the trace`,
  'wrong.traceTruncated': (p: { path: string; line: number; found: number; rows: number }) =>
    `${p.path}:${p.line}: the trace is truncated: it ends after ${p.found} of ${count(p.rows, 'entry', 'entries')}`,
  'wrong.traceTooLong': (p: { path: string; line: number; rows: number }) =>
    `${p.path}:${p.line}: expected the end of the trace after ${count(p.rows, 'entry', 'entries')}, found more`,
  'diff.run': (p: { story: string; seed: string }) => `${p.story}, seed ${p.seed}`,
  'diff.size': (p: { events: number }) => `${grouped(p.events)} events`,
  'diff.whole': () => 'the whole state',
  'diff.fromFile': (p: { path: string }) => `from ${p.path}`,
  'diff.equal': (p: { events: number }) => `Equal: the same ${grouped(p.events)} events and the same digest.`,
  'diff.sameEvents': (p: { events: number }) =>
    `The same ${grouped(p.events)} events. The digests differ because they include the story and the seed.`,
  'diff.sameRows': (p: { events: number }) =>
    `The same trace entries in ${grouped(p.events)} events, but the two traces state different digests.`,
  'diff.part': (p: { event: number; at: string }) =>
    `The runs diverge at event ${grouped(p.event)}, at ${p.at}.`,
  'diff.partRow': (p: { row: number; at: string }) =>
    `The runs diverge at trace entry ${grouped(p.row)}, at ${p.at}.`,
  'diff.over': () => 'no more events: this run has ended',
  'diff.states': () => 'State after this event, where it differs',
  'diff.fields': () => 'Fields of this entry that differ',
  'diff.noStates': () => 'After this event, every server has the same state in both runs.',
  'diff.server': (p: { server: number }) => `server ${p.server}`,
  'diff.client': (p: { client: number }) => `client ${p.client}`,
  'diff.absent': () => '(absent)',
  'diff.more': (p: { fields: number }) => `and ${count(p.fields, 'more field')}`,
  'diff.otherVersion': (p: { path: string; version: string; own: string }) =>
    `${p.path} was written by zablab ${p.version}; this is ${p.own}. Trace entries are compared, states are not.`,
  'diff.notAsWritten': (p: { path: string; isStory: boolean }) =>
    p.isStory
      ? `${p.path} was changed after it was written, so its run cannot be repeated. Trace entries are compared, states are not.`
      : `${p.path} contains no story that can run again. Trace entries are compared, states are not.`,
};

export const diffMessage = messagesOf(english, chinese);
