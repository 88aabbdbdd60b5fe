import { expect, it } from 'vitest';
import { properties } from '../../../model/index.ts';
import { beginRun, fuzzCase } from '../../../api/index.ts';
import { isFull } from '../../support/amount.ts';

it.each(['everything', 'sessions'] as const)(
  'no property edits what it has copied for a fork, in a random run of %s',
  (profile) => {
    const originals: { name: string; value: unknown; text: string }[] = [];
    const noting = <Who extends { copy(value: unknown): unknown }>(name: string, who: Who): Who => ({
      ...who,
      copy(value: unknown) {
        originals.push({ name, value, text: JSON.stringify(value) });
        return who.copy(value);
      },
    });
    const watched = properties.map((one) => ({
      ...noting(one.name, one),
      knows: one.knows && noting(`what ${one.name} knows`, one.knows),
    }));
    const { resolved } = fuzzCase({ profile }, 'forks', { eventsMax: 1 });
    const run = beginRun(resolved, { isUnchecked: true, properties: watched });
    for (let event = 0; event < (isFull ? 3_000 : 600) && run.step(resolved.run.untilUs); event++)
      if (event % 50 === 0) run.fork();
    const edited = originals.filter(({ value, text }) => JSON.stringify(value) !== text);
    expect(originals.length).toBeGreaterThan(100);
    expect([...new Set(edited.map(({ name }) => name))]).toEqual([]);
  },
);
