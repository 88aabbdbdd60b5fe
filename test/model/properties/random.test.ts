/** Random stories reach the places where bugs are likely. `test/invariants.test.ts` checks what must hold in such stories. */
import { describe, expect, it } from 'vitest';
import { properties } from '../../../model/index.ts';
import { outcomeOf } from './playedStory.ts';
import { randomStory } from './randomStories.ts';
import { rarePlaces } from './rarePlaces.ts';
import { isFull, oneIn } from '../../support/amount.ts';

describe('random stories', () => {
  it('reach the places that a search should reach, but for the rarest', () => {
    const outcomes = Array.from({ length: isFull ? 20 : 3 }, (_, number) => outcomeOf(randomStory(number)));
    expect(outcomes.flatMap(({ broken, stopped }) => stopped ?? broken)).toEqual([]);
    const reached = new Set(outcomes.flatMap((one) => one.reached));
    const places = properties.filter(({ mood }) => mood === 'sometimes').map(({ name }) => name);
    const rare = [...rarePlaces.map(({ place }) => place), 'late NEWLEADER ACK not counted']; // Of 3.8.0: see the kill matrix.
    expect(oneIn(places.length, places).filter((name) => !reached.has(name) && !rare.includes(name))).toEqual(
      [],
    );
  });

  it.each(rarePlaces)('of their own reach: $place', ({ place, story }) => {
    expect(outcomeOf(story).reached).toContain(place);
  });
});
