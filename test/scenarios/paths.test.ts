/** Stories and interventions take the paths and data that ZooKeeper takes. */
import { expect, it } from 'vitest';
import { pathMistake, sequentialPathMistake } from '../../model/index.ts';
import { jsonSchema } from '../../tools/generate/source/jsonSchema.ts';
import { readOccurrence } from '../../scenarios/story/syntax/occurrence.ts';
import { writeStory } from '../../scenarios/story/syntax/writeStory.ts';
import {
  readIntervention,
  readStory,
  resolveScenario,
  runScenario,
  type Scenario,
  writeIntervention,
} from '../../api/index.ts';
import { occurrenceText } from '../../search/shrink/occurrenceText.ts';

const storyOf = (steps: Scenario['steps'], more: Partial<Scenario> = {}): Scenario => ({
  zablab: 3,
  ensemble: { servers: 3, clientExpiry: false },
  network: { partitions: 'stall' },
  steps: [{ at: '0s', start: 'all' }, ...steps],
  ...more,
});
const passes = (story: Scenario): boolean => runScenario(resolveScenario(story)).isOk;

const cases = [
  ['/host,16020,1', ''],
  ['/服务', '数据 😀'],
  ['/a b', ' two words '],
  [`/a="b", c'\\`, `"it's"\n\u0000\u001b[0m\u009b`],
  ['/', 'null'],
  [`/${'p'.repeat(3_000)}`, 'd'.repeat(20_000)],
] as const;

it.each(cases)('path and data %# are stored, expected and written back', (path, data) => {
  const steps: Scenario['steps'] = [
    { at: '1s', create: { path, data } },
    { at: '2s', write: { path, value: data, through: 1 } },
    { at: '3s', set: { path, data } },
    { at: '4s', get: { path } },
    { at: '4s', read: { path, through: 1 } },
  ];
  // The root is there already.
  const marked = steps.map((step) => ('create' in step && path === '/' ? { ...step, optional: true } : step));
  const story = storyOf(marked, {
    expect: [{ node: { path, data, version: 2 } }, { value: { at: 1, path, is: data } }],
  });
  expect(passes(story)).toBe(true);
  expect(readStory(writeStory(story)).scenario).toEqual(story);
  expect(steps.map(writeIntervention).map(readIntervention)).toEqual(steps);
  const when = { event: 'any', path, data };
  expect(readOccurrence(occurrenceText(when))).toEqual(when);
});

it('only the path of a sequential znode may end with a slash', () => {
  const creating = (sequential: boolean): Scenario =>
    storyOf(
      [
        { at: '1s', create: { path: '/q' } },
        { at: '1s', create: { path: '/q/', sequential } },
      ],
      { expect: [{ node: { path: '/q', children: ['0000000000'] } }] },
    );
  expect(passes(creating(true))).toBe(true);
  expect(() => passes(creating(false))).toThrow('steps[2].create.path: "/q/" is not the path');
});

it.each([
  ['get', pathMistake],
  ['create', sequentialPathMistake],
])('the schema has the path rule of %s', (verb, rule) => {
  const keys = ['$defs', 'step', 'properties', verb, 'properties', 'path', 'pattern'];
  const pattern = new RegExp(
    String(keys.reduce<unknown>((part, key) => Reflect.get(part as object, key), jsonSchema())),
    'u',
  );
  const letters = Array.from({ length: 0x10001 }, (_, code) => `/${String.fromCodePoint(code)}`);
  const paths = [...letters, '', 'a', '/', '/a/', '/a//b', '/..', '/...', '/./a', '/a/../b', '/.a'];
  expect(paths.filter((path) => pattern.test(path) !== (rule(path) === null))).toEqual([]);
});

it.each<Scenario['ensemble']>([
  { servers: [0, 1, 2], release: '3.4.14' },
  { servers: [{ id: 0, release: '3.4.14' }, 1, 2], release: '3.5.9' },
])('create works through server 0 of release 3.4, in ensemble %#', (ensemble) => {
  expect(
    passes(
      storyOf([{ at: '5s', create: { path: '/a', data: 'x', through: 0 } }], {
        ensemble,
        expect: [{ node: { path: '/a', data: 'x' } }],
      }),
    ),
  ).toBe(true);
});

it('a write is refused if it would create too many parents', () => {
  const write = { path: '/a'.repeat(1_001), value: 1 };
  expect(() => passes(storyOf([{ at: '1s', write }]))).toThrow('at most 1000 levels');
});
