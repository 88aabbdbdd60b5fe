/** An array passes an index and itself after each element. No exported function takes them for wrong arguments. */
import { readFileSync } from 'node:fs';
import ts from 'typescript';
import { describe, expect, it } from 'vitest';
import { beginRun, readCapsule, resolveScenario, runScenario, type Scenario } from 'zablab';
import { exportsOf } from '../../tools/generate/docs/exported.ts';
import { goldenText } from '../compat/golden.ts';

type Exported = (...values: unknown[]) => unknown;

/** Whether a function can be called with one argument, and takes more. */
function takesMore(node: ts.Node): boolean | undefined {
  if (!ts.isFunctionLike(node)) return ts.forEachChild(node, takesMore);
  const [first, second] = node.parameters;
  return (first?.dotDotDotToken ?? second?.dotDotDotToken ?? second?.questionToken) !== undefined;
}

const { exports: entries } = JSON.parse(readFileSync('package.json', 'utf8')) as {
  exports: Record<string, { types?: string }>;
};
const functions = new Map<Exported, string>();
for (const [entry, { types }] of Object.entries(entries)) {
  if (types === undefined) continue;
  const values = (await import(entry.replace('.', 'zablab'))) as Record<string, Exported>;
  for (const { name, declaration } of exportsOf(types.replace(/^\.\/dist\/(.*)\.d\.ts$/, '$1.ts'))) {
    const value = values[name];
    if (typeof value !== 'function' || !/^(?:function|const) /.test(declaration)) continue;
    if (takesMore(ts.createSourceFile('', declaration, ts.ScriptTarget.Latest))) functions.set(value, name);
  }
}

const story: Scenario = {
  zablab: 3,
  name: 'small',
  ensemble: { servers: 1 },
  steps: [{ at: '0s', start: 'all' }],
  until: '1s',
};
const scenario = resolveScenario(story);
const textOf = (file: string): string => goldenText('0fdc2829', `files/${file}`);
/** Each function takes one of these. */
const samples = [scenario, story, readCapsule(textOf('split.zsim')), beginRun(scenario), [1], 1];

/** The second parameter of these has always been a number, a word, servers or one more of a list. The index is their argument. */
const TAKE_THE_INDEX = ['bridge', 'never', 'partition', 'powerOff', 'sometimes', 'start'];

function outcomeOf(call: () => unknown): { readonly result: unknown } | null {
  try {
    return { result: call() };
  } catch {
    return null;
  }
}

/** Runs have functions of their own. */
const plain = (value: unknown): unknown =>
  JSON.stringify(value, (key, one: unknown) => (key === 'world' ? undefined : one));

describe('as the callback of an array', () => {
  const all = [...functions].map(([one, name]) => ({ name, one }));

  it('the functions of all entries are tried', () => {
    const names = all.map(({ name }) => name);
    expect(names).toEqual(
      expect.arrayContaining(['runScenario', 'breachOf', 'assertHolds', ...TAKE_THE_INDEX]),
    );
  });

  it.each(all.filter(({ name }) => !TAKE_THE_INDEX.includes(name)))(
    '$name gives what it gives alone',
    ({ one }) => {
      const taken = samples.flatMap((sample) => {
        const outcome = outcomeOf(() => one(sample));
        return outcome === null ? [] : [{ sample, alone: plain(outcome.result) }];
      });
      expect(taken.length, 'it needs a sample').toBeGreaterThan(0);
      for (const { sample, alone } of taken)
        expect([sample, sample].map(one).map(plain)).toEqual([alone, alone]);
    },
  );

  it('a story without a name is resolved and run', () => {
    const { name: _name, ...unnamed } = story;
    const [result] = [unnamed].map(resolveScenario as Exported).map(runScenario as Exported);
    expect(result).toMatchObject({ digest: runScenario(scenario).digest, verdict: 'passed' });
    expect([unnamed].map(resolveScenario as Exported)).toMatchObject([{ name: 'unnamed' }]);
  });

  it.each<[unknown[], string]>([
    [[5], 'options: expected'],
    [[0, []], 'options: expected'],
    [[1, [scenario]], 'options: expected'],
    [[0, [scenario], {}], 'options: expected'],
    [[null], 'options: expected'],
    [[{ tarce: 1 }, [scenario]], 'unknown option "tarce"'],
  ])('other arguments are refused: %#', (rest, text) => {
    expect(() => (runScenario as Exported)(scenario, ...rest)).toThrow(text);
  });
});
