/** Each mistake of `brokenGuards.ts` is noticed by the check of its guard, and reported as any other violation is. */
import { beforeAll, expect, it } from 'vitest';
import { openBugs, variantsNamed } from '../../../../model/bugs/variants.ts';
import { isBrokenByBug } from '../../../../model/properties/guards/brokenByBugs.ts';
import { type GuardName, guardSentences } from '../../../../model/properties/guards/sentences.ts';
import type * as play from '../../../../scenarios/run/play.ts';
import type * as resolve from '../../../../scenarios/story/resolve/resolve.ts';
import type * as causes from '../../../../search/damage/causes.ts';
import type * as inquiry from '../../../../search/damage/inquiry.ts';
import type * as stories from '../../../../search/subjects/stories.ts';
import { given } from '../../../support/given.ts';
import { switched, withMistakes } from '../../../support/mistakes.ts';
import { brokenGuards, echoedPings, rejoin } from '../../../model/properties/brokenGuards.ts';
import { rareGuards } from '../../../model/properties/rareGuards.ts';
import { owedReplies } from '../../../model/properties/owedReplies.ts';

let built: typeof play & typeof resolve & typeof causes & typeof inquiry & typeof stories;
const table = [...brokenGuards, ...rareGuards, ...owedReplies].map(
  ([story, mistakes]) => [{ bugs: 'fixed' as const, ...story }, mistakes] as const,
);
const all = table.flatMap(([story, mistakes]) =>
  Object.entries(mistakes).map(([name, [guard, ...rule]]) => ({ name, guard, rule, story })),
);

beforeAll(async () => {
  built = await withMistakes(
    [
      'scenarios/run/play.ts',
      'scenarios/story/resolve/resolve.ts',
      'search/damage/causes.ts',
      'search/damage/inquiry.ts',
      'search/subjects/stories.ts',
    ],
    [...all.map(({ name, rule }) => [name, rule] as const), ['echo', echoedPings]],
  );
});

/** @returns The guards that are broken, the other violated properties, and what the story has missed. */
function violationsIn(story: typeof rejoin, mistake: string): unknown[] {
  switched.on = mistake;
  const { run } = built.playStory(built.resolveScenario(story), { property: 'none', eventsMax: 4_000 });
  const violated = run
    .verdicts()
    .flatMap(({ mood, name, found }) =>
      mood === 'sometimes' || found === null ? [] : [found.finding.values['guard'] ?? name],
    );
  const unmet = run.judgements.filter(({ met }) => !met);
  return [...violated, ...unmet.map(() => 'expectation'), ...run.stepsLeft.map(() => 'step')];
}

it('the stories pass without a mistake', () => {
  for (const [story, mistakes] of table)
    expect.soft(violationsIn(story, ''), Object.keys(mistakes)[0]).toEqual([]);
});

it.each(all.filter(({ guard }) => guard === 'throws'))('$name', ({ name, story }) => {
  switched.on = name;
  expect(built.playStory(built.resolveScenario(story), { eventsMax: 4_000 }).failure).toMatchObject({
    property: 'no assertion fails',
    message: expect.stringContaining('TypeError') as string,
  });
});

it.each(all.filter(({ guard }) => guard !== 'throws'))('$name', ({ name, guard, story }) => {
  expect(violationsIn(story, name)).toContain(guard);
});

it('a release as it was shipped is judged by each guard that none of its bugs breaks', () => {
  const shipped = { variants: variantsNamed(openBugs) };
  const judged = all.filter(
    ({ guard }) => guard in guardSentences && !isBrokenByBug(shipped, guard as GuardName),
  );
  const noticed = judged.filter(({ name, guard, story }) =>
    violationsIn({ ...story, bugs: 'as-released' }, name).includes(guard),
  );
  // A mistake may also be one in a condition of its guard that a bug breaks, or in the fix of a bug.
  expect(new Set(noticed.map(({ guard }) => guard))).toEqual(new Set(judged.map(({ guard }) => guard)));
});

it('each guard has a mistake', () => {
  const names = Object.keys(guardSentences);
  // The later sentences are for single conditions of these guards.
  const guards = names.slice(0, names.indexOf('excuse') + 1);
  expect(guards.filter((name) => !all.some(({ guard }) => guard === name))).toEqual([]);
});

function reportOf(mistake: string, depth: 'causes' | 'all') {
  switched.on = mistake;
  const scenario = built.resolveScenario(given(all.find(({ name }) => name === mistake)).story);
  const failure = given(built.playStory(scenario, { eventsMax: 4_000 }).failure);
  const report = built.inquire(scenario, failure, { depth });
  const timeline = built.listCauses(report.explanation, report.harms, 'en');
  return { ...report, violation: timeline.find(({ role }) => role === 'violation')?.text };
}

it.each(all.filter(({ guard }) => guard in guardSentences))(
  'the headline has its values: $name',
  ({ name }) => {
    const { en, 'zh-CN': chinese } = reportOf(name, 'causes').damage.headline;
    expect(`${en} ${chinese}`).not.toMatch(/^Violated|被违反|[{}]|undefined|NaN/);
  },
);

it.each([
  ['backs off without a limit', 'Server 3 sets its wait for votes to 800 ms instead of 400 ms'],
  ['leaves a voter with an older configuration unanswered', 'Server 1 does not answer a vote of 3'],
  ['exits with a sound disk', 'Server 3 exits, and no fault explains that'],
  ['decides without a quorum', 'Server 1 begins its finalize wait without a quorum (votes from: 1)'],
])('"%s" is told as one cause, and not under the name of its property', (mistake, sentence) => {
  const { damage, violation } = reportOf(mistake, 'causes');
  expect([damage.headline.en, violation]).toEqual([sentence, sentence]);
});

it.each([
  ['goes on without its snapshot', 'snapCount'],
  ['a quota is not enforced', 'enforceQuota'],
  ['backs off without a limit', 'maxNotificationInterval'],
  ['leaves a voter with an older configuration unanswered', 'initLimit × tickTime'],
  ['5a232c3d: ignores a decided vote for a pending voter', 'standaloneEnabled'],
])('"%s" needs %s, which is not its cause', (mistake, setting) => {
  const { needs, procedure } = reportOf(mistake, 'all');
  expect(needs.map(({ name }) => name)).toContain(setting);
  expect(procedure).toBeNull();
});

it('a refusal of the promised epoch does not excuse a server that lacks a write', () => {
  switched.on = 'refuses the promised epoch';
  const property = 'a write reaches every server';
  const scenario = built.resolveScenario({ ...rejoin, network: { latency: '10ms' }, until: '60s' });
  expect(built.playStory(scenario, { property }).failure).toMatchObject({ property });
});

it('a broken guard of the election is shrunk, and has its own headline', async () => {
  switched.on = 'joins without a quorum';
  const shrunk = await built.ofStories().shrink({ story: rejoin, kept: 0 }, 'counted votes were cast', {});
  if (shrunk === null) throw new Error('not shrunk');
  const scenario = built.resolveScenario(shrunk.story);
  const { failure } = built.playStory(scenario);
  if (failure === null) throw new Error('the shrunk story passes');
  const { damage } = built.inquire(scenario, failure);
  expect(damage.headline.en).toMatch(/^Server \d accepts a leader before it has both the votes/);
  expect(damage.headline['zh-CN']).toContain('就接受了该领导者');
});

it('a storm of messages fails its run', () => {
  switched.on = 'echo';
  const subject = built.modelSubject({ profile: 'all' });
  const drawn = given(
    Array.from({ length: 20 }, (_, run) => subject.draw(`1/${run}`)).find(
      ({ story: { ensemble } }) => 'servers' in ensemble && ensemble.servers === 3,
    ),
  );
  const { failure } = subject.play(drawn);
  expect(failure).toMatchObject({ property: 'endless loop', event: 200_000 });
  const scenario = built.resolveScenario(drawn.story);
  expect(failure && built.inquire(scenario, failure).explanation.servers.ids).toEqual([]);
});
