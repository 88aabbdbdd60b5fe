/** The shape of a step: one moment, one verb, and what goes with them. */
import { verbNames, verbRecords, verbs } from '../verbs/all.ts';
import { serverId, serverIds } from '../verbs/arguments.ts';
import { eventKinds } from '../words/events.ts';
import { answeredVerbs, replyWords } from '../words/replies.ts';
import { moments, STEPS_MAX } from '../words/vocabulary.ts';
import { expectationShape } from './expectationShape.ts';
import {
  either,
  integer,
  listOf,
  record,
  scalar,
  type Shape,
  text,
  time,
  timeAboveZero,
  word,
} from './shape.ts';
import { gates } from '../words/vocabulary.ts';

/** No instant of a run has more. */
const EVENTS_OF_INSTANT_MAX = 1_000_000;

const when = record(
  { event: word('event', eventKinds), by: serverId, nth: integer(1, 1_000_000) },
  ['event'],
  { others: scalar },
);

const momentShapes = {
  at: time,
  behind: integer(0, EVENTS_OF_INSTANT_MAX),
  // oxlint-disable-next-line unicorn/no-thenable -- a word of the format: text, never a function
  then: time,
  every: timeAboveZero,
  from: time,
  times: integer(1, STEPS_MAX),
  when,
  after: { kind: 'occurrence' },
  wait: time,
  for: timeAboveZero,
} as const;

const reply = word('word', replyWords);

const acting = verbs.filter((verb) => verb !== 'expect' && verb !== 'waitFor');

const ofVerbs: Record<string, Shape> = {};
const ofFields: Record<string, Shape> = {};
const goesWith: Record<string, readonly string[]> = {
  behind: ['at'],
  from: ['every'],
  times: ['every'],
  wait: ['when', 'after'],
  for: acting.filter((verb) => verbRecords[verb].end !== null),
  error: answeredVerbs,
  on: acting,
  atMost: ['waitFor'],
  gate: ['waitFor'],
};
const demands: Record<string, readonly string[]> = { every: ['times'] };

for (const verb of verbNames.toSorted((a, b) => verbs.indexOf(a) - verbs.indexOf(b))) {
  const { takes, fields, someOf } = verbRecords[verb];
  ofVerbs[verb] = takes.shape;
  if (someOf !== undefined) demands[verb] = someOf;
  // A key demands one of several others, so each required field demands the next.
  let demanding: string = verb;
  for (const [key, { shape, beside = verb, isRequired }] of Object.entries(fields)) {
    if ((ofFields[key] ?? shape) !== shape) throw new TypeError(`verbs that have "${key}" share one field`);
    ofFields[key] = shape;
    goesWith[key] = [...new Set([...(goesWith[key] ?? []), beside])];
    if (!isRequired) continue;
    demands[demanding] = [key];
    demanding = key;
  }
}

export const stepShape = record(
  {
    ...momentShapes,
    ...ofVerbs,
    ...ofFields,
    on: text(10_000),
    expect: expectationShape,
    waitFor: either(serverId, serverIds, word('word', ['all', 'running', 'reconfig'])),
    atMost: timeAboveZero,
    gate: word('word', gates),
    optional: { kind: 'boolean' },
    error: either(reply, listOf(reply, 1, replyWords.length)),
  },
  [],
  {
    oneOf: [
      { role: 'moment', keys: moments },
      { role: 'verb', keys: verbs },
    ],
    goesWith,
    demands,
  },
);
