/** Recordings from unknown sources: the first mistake is reported with line and column. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { ScenarioError, tellError } from '../../../api/index.ts';
import { CaptureMistake } from '../../../tools/captures/mistake.ts';
import { readRecording } from '../../../tools/captures/readRecording.ts';
import { emptyRaw, type RawRecording, rawOfKind } from './recordings.ts';

type Mistake = ScenarioError | CaptureMistake;

const lineOf = (mistake: Mistake, language: 'en' | 'zh-CN', file = 'f'): string =>
  mistake instanceof CaptureMistake ? mistake.lineIn(file, language) : tellError(mistake, language, file);

/** @returns The mistake, or null. Other errors are thrown. */
function mistakeOrNull(text: string, line = 1): Mistake | null {
  try {
    readRecording(text, line);
    return null;
  } catch (error) {
    if (error instanceof ScenarioError || error instanceof CaptureMistake) return error;
    throw error;
  }
}

function mistakeIn(text: string): Mistake {
  const mistake = mistakeOrNull(text, 7);
  if (mistake === null) throw new Error(`nothing is wrong with ${text.slice(0, 80)}`);
  return mistake;
}

const withChange = (change: (raw: RawRecording) => void): string => {
  const raw = rawOfKind('how a follower is brought up to date');
  change(raw);
  return JSON.stringify(raw);
};
const first = <Value>(values: readonly Value[]): Value => values[0] as Value;

const notJson: readonly (readonly [text: string, column: number, expected: RegExp])[] = [
  ['{"case": "x", "kind": }', 23, /Unexpected token$/],
  ['{"case": "x"', 13, /it ends too early$/],
  ['{"case" "x"}', 9, /Expected ':'/],
  ['{"case": 01}', 11, /Unexpected number$/],
  ['{case: 1}', 2, /Expected property name or '}'$/],
  ['{"a": 1,}', 9, /Expected double-quoted property name$/],
  ['[1, 2,]', 7, /Unexpected token$/],
  ['{"a": "b', 9, /it ends too early$/],
  ['{"a": "\\x"}', 9, /Bad escaped character$/],
  ['{} {}', 4, /Unexpected non-whitespace character after JSON$/],
  ['zablab: 3', 1, /Unexpected token$/],
  ['{"a": "aaaa", "password": aSecret, "b": "more of the line"}', 27, /JSON: Unexpected token$/],
  ['{"a": "at position 3", "b": \u001b[2J, "c": "more of the line"}', 29, /JSON: Unexpected token$/],
  ['['.repeat(1_000_000), 1_000_001, /it ends too early$/],
];

const notARecording: readonly (readonly [what: string, text: string, line: RegExp])[] = [
  ['a list', '[1]', /^f:7:1: expected an object \(key: value\), found a list$/],
  ['no case', '{"kind": "x"}', /^f:7:1: "case" is missing$/],
  [
    'no snapshots',
    withChange((raw) => Reflect.deleteProperty(raw, 'snapshots')),
    /^f:7:1: "snapshots" is missing$/,
  ],
  ['snapshots that are none', withChange((raw) => (raw.snapshots = [])), /snapshots: expected 1 to/],
  [
    'an unknown verb',
    withChange((raw) => (first(raw.actions)['do'] = 'strat')),
    /actions\[0\]\.do: .*"start"\?$/,
  ],
  [
    'an unknown server',
    withChange((raw) => (first(raw.actions)['sid'] = 9)),
    /actions\[0\]\.sid: there is no server 9/,
  ],
  [
    'a sid that is text',
    withChange((raw) => (first(raw.actions)['sid'] = 'one')),
    /expected an integer, found text$/,
  ],
  [
    'a negative time',
    withChange((raw) => (first(raw.actions)['t'] = -1)),
    /-1 is out of range: expected 0 to 3600$/,
  ],
  [
    'too long a time',
    withChange((raw) => (first(raw.actions)['t'] = 1e9)),
    /1000000000 is out of range: expected 0 to 3600$/,
  ],
  [
    'a server twice',
    withChange((raw) => (raw.config.servers = [1, 2, 2, 3])),
    /servers\[2\]: server 2 is listed twice/,
  ],
  [
    'no voters',
    withChange((raw) => (raw.config.observers = [1, 2, 3])),
    /no server can vote: every server is an observer$/,
  ],
  [
    'a tick of no time',
    withChange((raw) => (raw.config.tickTime = 0)),
    /config\.tickTime: 0 is out of range: expected 1 to 3600000$/,
  ],
  [
    'a property that is not a number',
    withChange((raw) => (raw.config.java = ['-Dzookeeper.commitLogCount=many'])),
    /config\.java\[0\]: "many" is not a value of zookeeper\.commitLogCount/,
  ],
  [
    'not a zxid',
    withChange(
      (raw) =>
        (first(raw.snapshots).servers = {
          '1': { up: true, zxid: '0xzz', acceptedEpoch: 0, currentEpoch: 0 },
        }),
    ),
    /snapshots\[0\]\.servers\.1\.zxid: "0xzz" is not a zxid/,
  ],
  [
    'an epoch that is missing',
    withChange((raw) => (first(raw.snapshots).servers = { '1': { up: true } })),
    /snapshots\[0\]\.servers\.1: "acceptedEpoch" is missing/,
  ],
  [
    'no path',
    withChange((raw) => raw.actions.push({ t: 1, do: 'exists', path: 'u0', result: {} })),
    /"u0" is not the path of a node/,
  ],
  [
    'a million nodes',
    withChange((raw) => raw.actions.push({ t: 1, do: 'write', sid: 1, count: 1e6, first: '/a0' })),
    /count: 1000000 is out of range: expected 1 to 100000$/,
  ],
  [
    'more sessions than there are processes',
    withChange((raw) =>
      raw.actions.push(
        ...Array.from({ length: 3_000 }, () => ({
          t: 1,
          do: 'exists',
          path: '/a',
          result: { '1': 'OK', '2': 'OK' },
        })),
      ),
    ),
    /open 60\d\d sessions: expected at most 3000/,
  ],
  [
    'an event of no server',
    withChange((raw) => raw.events.push({ t: 1, sid: 12, ev: 'x' })),
    /there is no server 12/,
  ],
];

describe('an invalid recording', () => {
  for (const [text, column, expected] of notJson) {
    it(`${text.slice(0, 24)} is not JSON: the mistake is in column ${column}`, () => {
      const mistake = mistakeIn(text);
      const { position, problem } = mistake;
      expect(position).toEqual({ line: 7, column });
      expect(problem).toMatchObject({ id: column > text.length ? 'json.cutOff' : 'json.syntax' });
      expect(lineOf(mistake, 'en')).toMatch(expected);
    });
  }

  it.each(notARecording)('%s', (_what, text, line) => {
    const mistake = mistakeIn(text);
    expect(lineOf(mistake, 'en', 'f')).toMatch(line);
    expect(lineOf(mistake, 'zh-CN', 'f')).toMatch(/\p{Script=Han}/u);
    const { column } = mistake.position ?? { column: 0 };
    expect(column).toBeGreaterThan(0);
  });

  it('the column is that of the value', () => {
    const raw = emptyRaw();
    raw.actions = [
      { t: 1, do: 'start', sid: 1 },
      { t: 'soon', do: 'start', sid: 2 },
    ];
    const text = JSON.stringify(raw);
    expect(mistakeIn(text).position?.column).toBe(text.indexOf('"soon"') + 1);
  });
});

/** Replaces or removes one value of a recording. */
const mutation = fc.record({
  path: fc.array(fc.nat(40), { minLength: 1, maxLength: 5 }),
  value: fc.oneof(
    fc.constant(undefined),
    fc.jsonValue({ maxDepth: 2 }),
    fc.constantFrom(-1, 0, 1e300, '0x', null),
  ),
});

function mutate(target: unknown, path: readonly number[], value: unknown): void {
  if (typeof target !== 'object' || target === null) return;
  const keys = Object.keys(target);
  const key = keys[(path[0] ?? 0) % Math.max(1, keys.length)];
  if (key === undefined) return;
  const inner: unknown = Reflect.get(target, key);
  if (path.length > 1 && typeof inner === 'object' && inner !== null)
    return mutate(inner, path.slice(1), value);
  if (value === undefined) Reflect.deleteProperty(target, key);
  else Reflect.set(target, key, value);
}

describe('a recording that was mutated at random', () => {
  const recorded = JSON.stringify(rawOfKind('leader killed'));

  it('is read, or refused with its place', async () => {
    await fc.assert(
      fc.property(fc.array(mutation, { minLength: 1, maxLength: 3 }), (mutations) => {
        const raw: unknown = JSON.parse(recorded);
        for (const { path, value } of mutations) mutate(raw, path, value);
        expectReadOrRefused(JSON.stringify(raw));
      }),
    );
  });

  it('also if it was cut or has an additional character', async () => {
    await fc.assert(
      fc.property(fc.nat(recorded.length - 1), fc.string({ maxLength: 3 }), (at, more) => {
        expectReadOrRefused(recorded.slice(0, at) + more);
        expectReadOrRefused(recorded.slice(0, at) + more + recorded.slice(at));
      }),
    );
  });
});

function expectReadOrRefused(text: string): void {
  const mistake = mistakeOrNull(text);
  const { line, column } = mistake?.position ?? { line: 1, column: mistake === null ? 1 : 0 };
  expect(line).toBe(1);
  expect(column).toBeGreaterThan(0);
  expect(column).toBeLessThanOrEqual(text.length + 1);
}
