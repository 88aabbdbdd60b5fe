/** The shape of a story: one table for the checker and for the JSON Schema. */
import { ensembleShape } from './ensembleShape.ts';
import { expectationShape } from './expectationShape.ts';
import { inputShape } from './inputShape.ts';
import { latency } from './latencyShape.ts';
import { propertyNames } from '../words/propertyNames.ts';
import {
  bugs,
  either,
  type RecordShape,
  type Shape,
  integer,
  listOf,
  record,
  text,
  timeAboveZero,
  word,
} from './shape.ts';
import { stepShape } from './stepShape.ts';
import { localText } from './textShape.ts';
import { headlineNames, layerNames } from '../words/show.ts';
import { FORMAT_VERSION, rollOrders, SERVER_ID_MAX, STEPS_MAX } from '../words/vocabulary.ts';

const serverId = integer(0, SERVER_ID_MAX);

const link = record({ from: serverId, to: serverId, latency }, ['from', 'to', 'latency']);

/** As many as a long run draws. */
const DECISIONS_MAX = 50_000;

const INPUTS_MAX = 1_000_000;

export const scenarioShape = record(
  {
    zablab: integer(1, FORMAT_VERSION),
    name: { kind: 'name' },
    group: text(100),
    title: localText,
    asks: localText,
    answer: localText,
    source: text(2_000),
    show: record({
      layers: listOf(word('word', layerNames), 0, layerNames.length),
      headline: word('word', headlineNames),
    }),
    ensemble: ensembleShape,
    network: record({
      latency,
      giveUp: timeAboveZero,
      partitions: word('word', ['drop', 'stall']),
      links: listOf(link),
    }),
    disk: record({ append: latency, write: latency, save: latency, sync: latency }),
    handOver: latency,
    seed: { kind: 'seed' },
    steps: listOf(stepShape, 0, STEPS_MAX),
    decisions: listOf({ kind: 'decision' }, 0, DECISIONS_MAX),
    recorded: listOf(inputShape, 0, INPUTS_MAX),
    recording: integer(1, 3),
    bugs,
    expect: listOf(expectationShape, 0, 1_000),
    breaks: listOf(word('property', propertyNames), 0, 100),
    notSimulated: listOf(text(200), 0, 200),
    expectAt: timeAboveZero,
    until: timeAboveZero,
    digestSalt: listOf(integer(0, 4_294_967_295), 2, 2),
  },
  ['zablab', 'ensemble', 'steps'],
);

const some = (of: Shape): Shape => either(of, listOf(of, 1, SERVER_ID_MAX));

/** What the reader of a file replaces, so that no capsule, link or job has it. */
export const zooCfgFile = some(text(4_096));
export const writtenKeys = {
  sites: either(text(300), record({}, [], { others: some(either(serverId, text(300))) })),
  forEach: some(word('word', ['site', 'leader', 'order'])),
};

const goingWith = (verb: string, keys: readonly string[]) =>
  Object.fromEntries(keys.map((key) => [key, [...(stepShape.goesWith[key] ?? []), verb]]));

/** A step of a file, which may name a `zooCfgFile`, or be a `roll`. */
export const writtenStepShape: RecordShape = {
  ...stepShape,
  keys: {
    ...stepShape.keys,
    zooCfgFile,
    roll: either(serverId, listOf(serverId, 1, SERVER_ID_MAX), word('word', ['all'])),
    order: word('word', rollOrders),
    emptyDisk: { kind: 'boolean' },
    addFirst: { kind: 'boolean' },
    waitForAdded: { kind: 'boolean' },
    waitForAll: { kind: 'boolean' },
  },
  oneOf: stepShape.oneOf.map((one) => (one.role === 'verb' ? { ...one, keys: [...one.keys, 'roll'] } : one)),
  goesWith: {
    ...stepShape.goesWith,
    ...goingWith('roll', [
      'order',
      'gate',
      'addFirst',
      'waitForAdded',
      'waitForAll',
      'emptyDisk',
      'for',
      'apart',
      'atMost',
      'release',
      'startup',
      'members',
      'zooCfg',
    ]),
    zooCfgFile: ['start', 'restart', 'roll'],
  },
};

export const writtenShape: RecordShape = {
  ...scenarioShape,
  keys: { ...scenarioShape.keys, steps: listOf(writtenStepShape, 0, STEPS_MAX) },
};

/** A story as a file may have it, with all the keys that its reader replaces. */
export const fileShape: RecordShape = {
  ...writtenShape,
  keys: {
    ...writtenShape.keys,
    ...writtenKeys,
    ensemble: { ...ensembleShape, keys: { ...ensembleShape.keys, zooCfgFile } },
  },
};
