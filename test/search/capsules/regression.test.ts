/** Each capsule of this folder breaks again, although the code has changed since. */
import { describe, expect, it } from 'vitest';
import {
  playStory,
  readCapsule,
  replayCapsule,
  resolveScenario,
  type Scenario,
  writeCapsule,
} from '../../../api/index.ts';
import { beginReplay } from '../../../search/capsule/replay.ts';
import { capsuleNamed, capsuleNames, textOf } from './capsules.ts';

it('there are capsules to replay', () => {
  expect(capsuleNames.length).toBeGreaterThanOrEqual(8);
});

describe.each(capsuleNames)('%s', (name) => {
  const capsule = capsuleNamed(name);

  it('breaks as recorded', () => {
    const { breaks, failure, fidelity } = replayCapsule(capsule);
    expect(breaks).toBe(true);
    expect(failure?.property).toBe(capsule.failure.property);
    expect(fidelity.percent).toBeGreaterThan(50);
  });

  it('does not break without its variant, so the variant is the cause', () => {
    const { story } = capsule;
    const fixed = { ...story, ensemble: { ...story.ensemble, variants: [] } } as Scenario;
    expect(playStory(resolveScenario(fixed), { property: capsule.failure.property }).failure).toBeNull();
  });

  it('is written as it was read, with the bugs that it had', () => {
    const written = writeCapsule(readCapsule(textOf(name)));
    expect(written.replace(/,\s*"bugs": "fixed"/, '')).toBe(textOf(name));
  });
});

it('a replay by meaning is the recorded run, and can seek any state of it', () => {
  const capsule = capsuleNamed('ZOOKEEPER-335');
  const run = beginReplay(capsule);
  while (run.breachCount === 0 && run.step());
  const fork = run.fork();
  expect(run.world.nowUs).toBe(capsule.failure.atUs);
  expect(run.world.eventCount).toBe(capsule.events);
  expect(fork.step()).toBe(run.step());
  expect(fork.world.digest()).toBe(run.world.digest());
});
