/** The table of types, to which claims in JavaScript are held, says the truth. A wrong row would refuse a sound claim. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { beginRun, resolveScenario } from '../../../api/index.ts';
import { stories } from '../../../scenarios/story/builtIn/stories.ts';
import { always } from '../../../scenarios/run/claims/forms.ts';
import { stated } from '../../../scenarios/run/claims/stated.ts';
import * as table from '../../../scenarios/run/claims/types/types.ts';
import type { EventKind } from '../../../scenarios/run/claims/eventTypes.ts';
import { watchableEvents } from '../../../scenarios/run/watchedEvents.ts';
import { claimTypesSource } from '../../../tools/generate/source/claimTypes.ts';
import { oneIn } from '../../support/amount.ts';

it('is that of the types; `npm run docs` renews it', () => {
  const file = new URL('../../../scenarios/run/claims/types/table.ts', import.meta.url);
  expect(readFileSync(file, 'utf8')).toBe(claimTypesSource);
});

function misfitsIn(value: unknown, types: table.Types, path: string): readonly string[] {
  // A few events have fields beyond their types. A claim may read those, too.
  if (value === undefined || types.length === 0 || table.canBe(types, 'unknown')) return [];
  if (value === null) return table.canBe(types, 'null') ? [] : [`${path} null`];
  if (Array.isArray(value))
    return value.flatMap((item) => misfitsIn(item, table.itemsOf(types), `${path}[]`));
  if (typeof value === 'object') {
    const variants = table.variantsOf(types);
    return Object.entries(value).flatMap(([name, inner]) =>
      misfitsIn(inner, table.fieldOf(variants, name), `${path}.${name}`),
    );
  }
  const fits = table.canBe(types, typeof value as 'string') || table.wordsOf(types).includes(value as string);
  return fits ? [] : [`${path} ${typeof value === 'string' ? value : typeof value}`];
}

it('fits the events and the faults of the built-in stories', () => {
  const misfits = new Set<string>();
  const ofFaults = table.fieldOf(table.variantsOf(table.typesOfView()), 'faults');
  const claim = always(watchableEvents as EventKind[], (event, { faults }) => {
    for (const misfit of misfitsIn(event, table.typesOfEvents([event.kind]), event.kind)) misfits.add(misfit);
    for (const misfit of misfitsIn(faults, ofFaults, 'faults')) misfits.add(misfit);
    return true;
  });
  for (const story of oneIn(8, stories)) {
    const resolved = resolveScenario(story);
    beginRun(resolved, { ...stated('types', { claim }, story), isUnchecked: true }).advance(
      Math.min(resolved.run.untilUs, 20_000_000),
    );
  }
  expect([...misfits]).toEqual([]);
});
