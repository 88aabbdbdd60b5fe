import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { EVENT, type PendingEvent } from '../../sim/kernel/event.ts';
import { EventQueue } from '../../sim/kernel/queue.ts';

const event = (atUs: number, order: number): PendingEvent => ({
  atUs,
  order,
  kind: EVENT.timer,
  process: 1,
  peer: 0,
  life: 1,
  key: 0,
  name: '',
  payload: null,
  cause: -1,
});
const byTime = (a: PendingEvent, b: PendingEvent) => a.atUs - b.atUs || a.order - b.order;

/** In one bucket, anywhere in the wheel, around its end, far beyond it, and in the past. */
const delay = fc.oneof(
  fc.nat(20),
  fc.nat(4_000),
  fc.integer({ min: 4_070, max: 4_110 }),
  fc.nat(100_000),
  fc.integer({ min: -40, max: 0 }),
);
const steps = fc.array(fc.tuple(delay, fc.boolean()), { maxLength: 200, size: 'max' });

it.each([100_000, 2 ** 31 - 5_000, 2 ** 32 - 5_000, 3_600_000_000_000])(
  'from %i µs on, events leave the queue by time and then by order; a fork has its own',
  async (startUs) => {
    await fc.assert(
      fc.property(steps, (drawn) => {
        const queue = new EventQueue();
        let model: PendingEvent[] = [];
        let nowUs = startUs;
        const forks: (readonly [EventQueue, PendingEvent[]])[] = [];
        const seen = [];
        const expected = [];
        for (const [index, [delayUs, isPop]] of drawn.entries()) {
          const atUs = nowUs + delayUs;
          if (isPop) {
            const due = model.find((one) => one.atUs <= atUs);
            seen.push(queue.peek(), queue.pop(atUs));
            expected.push(model[0], due);
            model = model.filter((one) => one !== due);
            nowUs = due?.atUs ?? nowUs;
          } else {
            const pushed = event(atUs, (index * 77) % 211);
            queue.push(pushed);
            model = [...model, pushed].sort(byTime);
          }
          if (index % 50 === 0) forks.push([queue.fork(), model]);
          seen.push(queue.length);
          expected.push(model.length);
        }
        expect(seen).toEqual(expected);
        for (const [fork, left] of [...forks, [queue, model] as const]) {
          expect(fork.inOrder()).toEqual(left);
          expect(left.map(() => fork.pop())).toEqual(left);
          expect(fork.pop()).toBeUndefined();
        }
      }),
      { numRuns: 60 },
    );
  },
);

it('hundreds of events within a few microseconds keep their order', () => {
  const events = Array.from({ length: 500 }, (_, index) => event(100 + (index % 7), (index * 77) % 503));
  const queue = new EventQueue();
  for (const one of events) queue.push(one);
  expect(events.map(() => queue.pop())).toEqual(events.toSorted(byTime));
});
