/** Each recipe with a single fault of a client, at each of its requests. */
import { expect, it } from 'vitest';
import { subjectOf } from '../../../cli/search/subjects.ts';
import { trials } from '../../../clients/recipes/trials/all.ts';
import { applyChanges } from '../../../scenarios/story/intervention/applyChanges.ts';
import { drawFaults } from '../../../search/programs/drawFaults.ts';
import { ordinal } from '../../../scenarios/text/format.ts';
import { isFull, oneIn } from '../../support/amount.ts';

const faults = [
  'NTH write: loseReply',
  'NTH write: commitLate',
  'NTH request: loseRequest',
  'reply to NTH request: disconnect',
  'NTH request: isolate any for 7s',
  'NTH write: isolate any with 3 for 12s',
];

it.each(oneIn(4, Object.keys(trials)))(
  '%s holds',
  async (program) => {
    const subject = await subjectOf({ profile: 'clients' });
    for (const fault of isFull ? faults : faults.slice(0, 2))
      for (let nth = 2; nth <= (isFull ? 1_000 : 2); nth++) {
        const line = `0s on ${fault.replace('NTH', ordinal(nth))}`;
        const outcome = await subject.play({
          story: applyChanges(drawFaults('1'), [], [line]),
          program,
          kept: 1,
        });
        expect(outcome.failure, line).toBeNull();
        expect(nth > 2 || outcome.faults > 0, line).toBe(true);
        if (outcome.faults === 0) break;
      }
  },
  300_000,
);
