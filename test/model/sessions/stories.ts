/** Runs a story with all properties, and gives its rows. */
import { expect } from 'vitest';
import { resolveScenario, runScenario, type Scenario } from '../../../api/index.ts';
import { Trace } from '../../../sim/index.ts';

export function played(ensemble: object, steps: readonly object[], more: Partial<Scenario> = {}) {
  const trace = new Trace(0);
  const story = {
    zablab: 3,
    ensemble: { servers: 3, ...ensemble },
    steps: [{ at: '0s', start: 'all' }, ...steps],
  };
  const result = runScenario(resolveScenario({ ...story, ...more } as Scenario), { trace });
  expect(result.properties.filter(({ mood, held }) => mood !== 'sometimes' && !held)).toEqual([]);
  const rows = [...trace.rows()];
  const of = (kind: string) =>
    rows.filter((row) => row.kind === kind).map(({ data, node, t }): Row => ({ ...(data as Row), node, t }));
  return {
    of,
    /** Of each reply, its error, or what it has read or created. */
    replies: of('requestAnswered').map(({ reply: { error, body } }) =>
      error === 'OK' ? (body?.children ?? body?.data ?? body?.path ?? body?.stat?.version ?? error) : error,
    ),
    states: of('sessionChanged').map(({ state, isReadOnly }) => (isReadOnly === true ? 'read-only' : state)),
  };
}

/** The fields that these tests read, of rows of many kinds. */
type Row = Record<'node' | 't', number> &
  Record<'state' | 'what' | 'reason', string> & {
    readonly isReadOnly?: true;
    readonly event: { readonly path: string };
    readonly record: { readonly txn: { readonly body: { readonly type: string } } };
    readonly reply: {
      readonly error: string;
      readonly body: { children?: string[]; data?: string; path?: string; stat?: { version: number } } | null;
    };
  };
