/** The search for an order, against one that tries every order. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { changes, emptyOperation, type Operation } from '../../../clients/history/operation.ts';
import { search } from '../../../clients/history/search.ts';
import { smallestWitness } from '../../../clients/history/witness.ts';
import { holdsInZxidOrder } from '../../../clients/history/zxidOrder.ts';
import { hasOrder } from './bruteForce.ts';

const value = fc.constantFrom('1', '2', '3');
const effects = fc.oneof(
  { weight: 4, arbitrary: fc.record({ verb: fc.constant('write'), effect: fc.constant('write'), value }) },
  { weight: 5, arbitrary: fc.record({ verb: fc.constant('read'), effect: fc.constant('read'), value }) },
  fc.constant({ verb: 'read', effect: 'absent', value: null }),
  fc.record({ verb: fc.constant('cas'), effect: fc.constant('compareAndSet'), value, expected: value }),
  fc.record({
    verb: fc.constant('cas'),
    effect: fc.constant('otherValue'),
    value: fc.constant(null),
    expected: value,
  }),
);

/** Three clients, each with one operation after the other, and writes that were lost. */
const historyOf = (what: fc.Arbitrary<object>) =>
  fc
    .array(
      fc.record({
        client: fc.integer({ min: 0, max: 2 }),
        pause: fc.integer({ min: 1, max: 6 }),
        length: fc.integer({ min: 0, max: 12 }),
        isLost: fc.integer({ min: 0, max: 5 }).map((number) => number === 0),
        what,
      }),
      { minLength: 2, maxLength: 7 },
    )
    .map((drawn) => {
      const ends = [0, 0, 0];
      return drawn
        .map(({ client, pause, length, isLost, what }, line): Operation => {
          const from = (ends[client] ?? 0) + pause;
          ends[client] = from + length;
          const operation = { ...emptyOperation, line, from, to: from + length, ...what } as Operation;
          const isUnknown = isLost && changes(operation);
          return {
            ...operation,
            session: isUnknown ? `lost ${line}` : String(client),
            ...(isUnknown && { to: Infinity, outcome: 'lost', zxid: 0 }),
            ...(operation.effect === 'otherValue' && { outcome: 'failed' }),
          };
        })
        .toSorted((a, b) => a.from - b.from);
    });

const history = historyOf(effects);

const doing = (verb: string, values = fc.constantFrom<string>('1', '2'), zxid = fc.constant<number>(0)) =>
  fc.record({ verb: fc.constant(verb), effect: fc.constant(verb), value: values, zxid });

describe('the search', () => {
  it('finds an order of appends if there is one, and otherwise a witness', async () => {
    const read = doing('read', fc.string({ unit: value, minLength: 1, maxLength: 2 }));
    const appends = historyOf(fc.oneof(doing('append', value), doing('append'), doing('write'), read));
    await fc.assert(
      fc.property(appends, (operations) => {
        const holds = hasOrder(operations, true);
        expect(search(operations, 'linearizable', true)).toBe(holds ? 'holds' : 'broken');
        expect(holds || !hasOrder(smallestWitness(operations, 'linearizable', true), true)).toBe(true);
      }),
      { numRuns: 500, seed: 1 },
    );
  });

  it('keeps the order of zxids, and so does the check without a search', async () => {
    const zxid = fc.integer({ min: 1, max: 3 });
    const stamped = historyOf(fc.oneof(doing('write', undefined, zxid), doing('read', undefined, zxid)));
    await fc.assert(
      fc.property(stamped, (operations) => {
        const holds = hasOrder(operations, false);
        expect(search(operations, 'ordered', true)).toBe(holds ? 'holds' : 'broken');
        expect(holds || !holdsInZxidOrder(operations, true)).toBe(true);
      }),
      { numRuns: 500, seed: 1 },
    );
  });

  it('does not try each order of appends that no read shows', () => {
    const appends = Array.from(
      { length: 10 },
      (_, line): Operation => ({ ...emptyOperation, to: 1, effect: 'append', value: String(line) }),
    );
    const read = { ...emptyOperation, from: 2, to: 3, effect: 'read', value: 'x' } as const;
    expect(search([...appends, read], 'linearizable', true, 2_000)).toBe('broken');
  });

  it.each([
    ['linearizable', true],
    ['ordered', false],
  ] as const)('finds an order that is %s if there is one', async (demand, areReadsTimed) => {
    await fc.assert(
      fc.property(history, (operations) => {
        const expected = hasOrder(operations, areReadsTimed) ? 'holds' : 'broken';
        expect(search(operations, demand, true)).toBe(expected);
      }),
      { numRuns: 600, seed: 1 },
    );
  });

  it('gives up at its bound', () => {
    const writes = Array.from({ length: 12 }, (_, line): Operation => {
      const own = { line, session: String(line), from: line, to: 100 + line } as const;
      return { ...emptyOperation, ...own, effect: 'append', value: String(line) };
    });
    const read = { ...emptyOperation, line: 99, session: 'r', from: 200, to: 201 } as const;
    expect(search([...writes, { ...read, effect: 'otherValue', expected: '?' }], 'linearizable', true)).toBe(
      'holds',
    );
    const never = { ...read, effect: 'present', version: 3 } as const;
    const versioned = writes.map((write) => ({ ...write, effect: 'write' }) as const);
    expect(search([...versioned, { ...never, effect: 'read', value: 'x' }], 'linearizable', true, 50)).toBe(
      'unknown',
    );
  });
});

describe('the smallest witness', () => {
  it('has no order either, and is part of the history', async () => {
    await fc.assert(
      fc.property(history, (operations) => {
        fc.pre(!hasOrder(operations, true));
        const witness = smallestWitness(operations, 'linearizable', true);
        expect(witness.length).toBeGreaterThan(0);
        expect(operations.map(({ line }) => line)).toEqual(
          expect.arrayContaining(witness.map(({ line }) => line)),
        );
        expect(search(witness, 'linearizable', false) === 'broken' || !hasOrder(witness, true)).toBe(true);
      }),
      { numRuns: 150, seed: 1 },
    );
  });
});
