/** A rule is changed in a copy of the source, where no record of a bug can help. `why` must name the changed decision and its server. */
import { beforeAll, expect, it } from 'vitest';
import type * as play from '../../../scenarios/run/play.ts';
import type * as resolve from '../../../scenarios/story/resolve/resolve.ts';
import type * as inquiry from '../../../search/damage/inquiry.ts';
import { given } from '../../support/given.ts';
import { switched, withMistakes } from '../../support/mistakes.ts';
import { changedRules } from './changedRules.ts';

let built: typeof play & typeof resolve & typeof inquiry;

beforeAll(async () => {
  built = await withMistakes(
    ['scenarios/run/play.ts', 'scenarios/story/resolve/resolve.ts', 'search/damage/inquiry.ts'],
    changedRules.map(({ name, rule }) => [name, rule] as const),
  );
});

it.each(changedRules)('$name', ({ name, story, fails, server, says }) => {
  const resolved = () => built.resolveScenario({ ...story, bugs: 'fixed' });
  switched.on = '';
  expect(built.playStory(resolved()).failure, 'with the unchanged rule').toBeNull();

  switched.on = name;
  const scenario = resolved();
  const { argument } = built.inquire(scenario, given(built.playStory(scenario).failure), { depth: 'causes' });
  const step = given(argument.find((stated) => stated.fails !== null));
  const texts = [step, ...step.origins].map(({ text }) => text);
  const english = texts.map(({ en }) => en).join('\n');
  expect([step.fails, step.servers[0]], english).toEqual([fails, server]);
  for (const pattern of says) expect(english).toMatch(pattern);
  expect(JSON.stringify(texts.flatMap(Object.values))).not.toMatch(
    /undefined|NaN|Violated at|\{[a-z]|\d{10}/,
  );
});
