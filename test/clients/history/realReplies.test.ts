/** What real ZooKeeper 3.8.0 answered to random requests is a sound history. */
import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { expect, it } from 'vitest';
import { checkHistory } from '../../../clients/history/checkHistory.ts';
import { readHistory } from '../../../clients/history/readHistory.ts';
import { textOf } from './drawHistory.ts';

interface Asked {
  readonly op?: string;
  readonly path?: string;
  readonly data?: unknown;
  readonly flags?: number;
  readonly version?: number;
}
interface Answer {
  readonly err?: string;
  readonly path?: string;
  readonly data?: unknown;
  readonly stat?: { readonly version: number };
  readonly children?: readonly string[];
}
interface Captured extends Answer {
  readonly seq: number;
  readonly c?: string;
  readonly op?: string;
  readonly zxid?: number;
  readonly args?: Asked & { readonly ops?: readonly Asked[] };
  readonly results?: readonly Answer[];
}

const verbs = new Map(
  Object.entries({
    create: ['create', 'create2', 'createContainer', 'createTTL'],
    set: ['setData'],
    get: ['getData'],
    children: ['getChildren', 'getChildren2'],
    delete: ['delete'],
    exists: ['exists'],
    check: ['check'],
    multi: ['multi'],
  }).flatMap(([verb, names]) => names.map((name) => [name, verb] as const)),
);

function partOf({ op = '', path, data, flags = 0, version }: Asked, answer: Answer = {}): object {
  const verb = verbs.get(op);
  return {
    op: verb,
    path: (answer.path ?? path) || '/',
    value: JSON.stringify(verb === 'get' ? answer.data : data),
    ifVersion: Math.max(-1, version ?? -1),
    version: answer.stat?.version,
    children: answer.children,
    ...(flags !== 0 && flags !== 2 && { vanishes: true, ephemeral: flags === 1 || flags === 3 }),
  };
}

function historyOf(steps: readonly Captured[]): readonly object[] {
  const sessions = new Map<string, number>();
  return steps.flatMap((step, index) => {
    const { c: client = '', op = '', args = {}, results = [], zxid } = step;
    if (op === 'connect') sessions.set(client, index);
    const result = [step, ...results].find(({ err = 'OK' }) => err !== 'OK')?.err;
    // The format has no place for the malformed paths that the server has refused.
    const isOdd = (args.ops ?? [args]).some(({ path = '' }) => !/^(?:\/[\w-]+)+$/.test(path));
    if (!verbs.has(op) || step.err === undefined || (isOdd && result !== undefined)) return [];
    const parts = args.ops?.map((part, at) => partOf(part, results[at]));
    const request = parts === undefined ? partOf({ ...args, op }, step) : { op, parts };
    return [
      { client, session: sessions.get(client), from: index, to: index + 0.5, result, zxid, ...request },
    ];
  });
}

it('the replies of a real server are explained, with and without their zxids', () => {
  const lines = gunzipSync(readFileSync(new URL('../../tools/captures/tree.ndjson.gz', import.meta.url)))
    .toString()
    .trim()
    .split('\n');
  const sequences = Map.groupBy(
    lines.map((line) => JSON.parse(line) as Captured),
    ({ seq }) => seq,
  );
  expect(sequences.size).toBeGreaterThan(10);
  for (const operations of sequences.values().map(historyOf))
    for (const text of [
      textOf(operations),
      textOf(operations.map((operation) => ({ ...operation, zxid: 0 }))),
    ]) {
      const { isOk, isDecided, findings } = checkHistory(readHistory(text));
      const wrong = findings.flatMap(({ verdict, witness }) =>
        verdict === 'broken' || verdict === 'unknown' ? witness : [],
      );
      expect({ isOk, isDecided, wrong: wrong.map(({ line }) => text.split('\n')[line - 1]) }).toEqual({
        isOk: true,
        isDecided: true,
        wrong: [],
      });
    }
});
