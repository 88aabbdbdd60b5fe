/** Reconfiguration as stories and programs see it. `test/conformity/operations.test.ts` compares its rules with real servers. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { applySettings, readStory, resolveScenario, runScenario } from '../../../scenarios/index.ts';
import { Host } from '../../../scenarios/live/host.ts';
import { doReconfig, withSpare } from '../../../scenarios/live/members.ts';
import { servingStory } from '../../../scenarios/live/servingStory.ts';

it('a second restart loses an answered write and gives the old members a leader, as released only', () => {
  const { scenario } = readStory(
    readFileSync('scenarios/stories/openBugs/restart-forgets-pending.yaml', 'utf8'),
  );
  const brokenWith = (bugs: 'fixed' | 'as-released'): readonly string[] =>
    runScenario(resolveScenario({ ...applySettings(scenario, ['variants=']), bugs })).properties.flatMap(
      ({ name, mood, held }) => (mood === 'always' && !held ? [name] : []),
    );
  expect(brokenWith('fixed')).toEqual([]);
  expect(brokenWith('as-released')).toEqual(
    expect.arrayContaining(['nothing answered is lost', 'no leader under an older configuration']),
  );
});

it('a leader that is removed hands over, and the remaining voters serve', () => {
  const host = new Host(withSpare(servingStory({})));
  const leader = host.ensemble.leader?.id ?? 0;
  expect(doReconfig(`reconfig remove ${leader}`, host)).not.toContain(`server.${leader}=`);
  expect(
    host.servers
      .filter((id) => id !== leader)
      .map((id) => host.modeOf(id))
      .sort(),
  ).toEqual(['follower', 'leader']);
});

it('a change whose new voters are no quorum is refused', () => {
  const host = new Host(withSpare(servingStory({})));
  expect(() => doReconfig('reconfig members 3,4,5', host)).toThrow(/NEWCONFIGNOQUORUM/);
});

it('a promoted observer loses a committed change with all rules of the release, too', () => {
  const { scenario } = readStory(
    readFileSync('scenarios/stories/openBugs/observer-acks-without-log.yaml', 'utf8'),
  );
  const { properties } = runScenario(resolveScenario({ ...scenario, bugs: 'as-released' }));
  expect(properties.find(({ name }) => name === 'leader completeness')?.held).toBe(false);
});
