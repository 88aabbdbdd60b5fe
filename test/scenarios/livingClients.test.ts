/** Clients that live on: they remember what they have seen, and find another server when theirs fails. */
import { describe, expect, it } from 'vitest';
import { resolveScenario, runScenario, type Scenario } from '../../api/index.ts';
import { Trace, type TraceRow } from '../../sim/index.ts';
import { isFull } from '../support/amount.ts';

function rowsOf(steps: Scenario['steps'], until = '60s'): readonly TraceRow[] {
  const trace = new Trace(0);
  const story: Scenario = {
    zablab: 3,
    ensemble: { servers: 3, clientExpiry: false },
    network: { partitions: 'stall' },
    steps,
    until,
  };
  runScenario(resolveScenario(story), { trace });
  return [...trace.rows()];
}

/** The server that answered each write, by path. */
const answers = (rows: readonly TraceRow[]): Readonly<Record<string, number>> =>
  Object.fromEntries(
    rows
      .filter(({ kind }) => kind === 'clientAnswered')
      .flatMap(({ data }) => {
        const { operation, server } = data as {
          readonly operation: { path?: string };
          readonly server: number;
        };
        return operation.path === undefined ? [] : [[operation.path, server] as const];
      }),
  );

const start = { at: '0s', start: 'all' } as const;

describe('a client', () => {
  it('is refused by a server that has lost what it has seen', () => {
    const steps: Scenario['steps'] = [
      start,
      { at: '2s', write: { path: '/x', value: '1', through: 1, session: 'kept' } },
      { at: '10s', kill: 'all' },
      { at: '11s', loseDisk: 'all' },
      { at: '12s', start: 'all' },
      { at: '20s', write: { path: '/y', value: '1', through: 1, session: 'kept' } },
      // A session of its own belongs to a client that has seen nothing.
      { at: '21s', write: { path: '/z', value: '1', through: 1 } },
    ];
    const rows = rowsOf(steps, '30s');
    expect(answers(rows)).toEqual({ '/x': 1, '/z': 1 });
    expect(rows.filter(({ kind }) => kind === 'clientAhead')).toHaveLength(1);
  });

  it('finds another server when its own fails, but not one that is behind', () => {
    const rows = rowsOf([
      start,
      { at: '2s', open: { through: 1 } },
      // Server 2 hears of each commit four seconds late.
      { at: '3s', delay: [3, 2], latency: '4s', ways: 'one' },
      { at: '4s', write: { path: '/x', value: '1', through: 'any', session: 'kept' } },
      { at: '4.5s', kill: 1 },
      { at: '5s', write: { path: '/y', value: '1', session: 'kept' } },
    ]);
    expect(answers(rows)).toEqual({ '/x': 1, '/y': 3 });
    expect(rows.find(({ kind }) => kind === 'clientAhead')?.node).toBe(2);
  });

  it('waits until the ensemble serves again, and continues with what it has not sent', () => {
    const count = isFull ? 2_000 : 200;
    const rows = rowsOf([
      start,
      { at: '2s', write: { path: '/x', value: '1', count } },
      { at: `${2_000 + count / 2}ms`, kill: 'all', for: '10s' },
    ]);
    const answered = rows.filter(({ kind }) => kind === 'clientAnswered');
    // One request was on its way when all servers stopped.
    expect(Object.keys(answers(rows))).toHaveLength(count - 1);
    expect(answered.some(({ t }) => t > (12_000 + count / 2) * 1_000)).toBe(true);
  });

  it('leaves a server that does not answer', () => {
    const rows = rowsOf([
      start,
      { at: '2s', open: { through: 2 } },
      { at: '3s', pause: 2 },
      { at: '4s', write: { path: '/x', value: '1', session: 'kept', count: 2 } },
    ]);
    expect(answers(rows)).toEqual({ '/x1': 3 });
  });

  it('stays with the server that its command names', () => {
    const rows = rowsOf([
      start,
      { at: '2s', kill: 1 },
      { at: '3s', write: { path: '/x', value: '1', through: 1 } },
    ]);
    expect(answers(rows)).toEqual({});
  });
});
