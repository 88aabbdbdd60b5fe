/** The properties share no mistake with the model: one build has all the mistakes of `wrongRules.ts`, and a switch turns one on. */
import { beforeAll, expect, it } from 'vitest';
import type * as played from '../model/properties/playedStory.ts';
import { switched, withMistakes } from '../support/mistakes.ts';
import { groups as ruleGroups } from './wrongRules.ts';
import { upkeepGroups } from './wrongUpkeep.ts';

const groups = [...ruleGroups, ...upkeepGroups];
let outcomeOf: typeof played.outcomeOf;

beforeAll(async () => {
  const mistakes = groups.flatMap((group) => Object.entries(group.mistakes));
  ({ outcomeOf } = await withMistakes<typeof played>(['test/model/properties/playedStory.ts'], mistakes));
});

it.each(groups.map((group) => [Object.keys(group.mistakes).join('; '), group] as const))('%s', (_, group) => {
  const { property, story } = group;
  switched.on = '';
  expect(outcomeOf(story)).toMatchObject({ broken: [], stopped: null });
  const unnoticed = Object.keys(group.mistakes).filter((name) => {
    switched.on = name;
    return !outcomeOf(story, { untilBroken: [property] }).broken.includes(property);
  });
  expect(unnoticed).toEqual([]);
});
