/** The single faults cover what other searches find with one fault. Only the kind of each known failure is played. */
import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { subjectOf } from '../../../cli/search/subjects.ts';
import type { Scenario } from '../../../scenarios/story/authored/scenario.ts';
import { inThisThread } from '../../../search/driver.ts';

const PROCEDURES = {
  none: ['', '', '30s'],
  replace: [
    'spare: [4]',
    '{ at: 10s, start: 4 }, { at: 20s, reconfig: { add: [4], remove: [1] } }, { at: 50s, kill: 1 }',
    '60s',
  ],
  move: [
    'spare: [4, 5, 6]',
    '{ at: 10s, start: [4, 5, 6] }, { at: 20s, reconfig: { members: [4, 5, 6] } }, { at: 80s, kill: [1, 2, 3] }',
    '100s',
  ],
  restart: [
    '',
    '{ at: 20s, kill: 1, for: 5s }, { at: 45s, kill: 2, for: 5s }, { at: 70s, kill: 3, for: 5s }',
    '90s',
  ],
  // Server 4 leads from 25 s on.
  'replace by files': [
    'spare: [4]',
    '{ at: 10s, kill: 1 }, { at: 15s, start: 4, members: [2, 3, 4] }, { at: 20s, kill: 2 }, { at: 25s, start: 2, members: [2, 3, 4] }, { at: 30s, waitFor: [2, 4] }, { then: 0s, kill: 3 }, { then: 5s, start: 3, members: [2, 3, 4] }',
    '160s',
  ],
} as const;

const procedure = (name: keyof typeof PROCEDURES, variants: readonly string[] = []): Scenario => {
  const [spare, steps, until] = PROCEDURES[name];
  const own = parse(
    `{ zablab: 3, ensemble: { servers: 3, ${spare} }, steps: [{ at: 0s, start: all }, ${steps}], until: ${until} }`,
  ) as Scenario;
  return { ...own, bugs: 'as-released', ensemble: { ...own.ensemble, variants } };
};

it.each([
  { name: 'replace', verb: 'bridge', find: 'different-data', bugs: [] },
  { name: 'move', verb: 'pause', find: 'outage', bugs: [] },
  // The second leader proposes a write when it is cut off.
  { name: 'replace by files', verb: 'partition', find: 'different-data', bugs: [] },
  // The paused leader has an open proposal.
  { name: 'restart', verb: 'pause', find: 'split-brain', bugs: ['vote-ignores-zxid'] },
  // Only a znode with a time shows it.
  { name: 'restart', verb: 'restart', find: 'different-data', bugs: ['clock-of-each-server'] },
] as const)('reaches $find in $name with $verb', async ({ name, verb, find, bugs }) => {
  const story = procedure(name, bugs);
  const subject = await subjectOf({ story, find, verbs: [verb], maxFaults: 1, isEachFault: true, seed: '1' });
  const { harmed } = await inThisThread(subject, { seed: '1', first: 0, runs: subject.listed?.runs ?? 0 });
  expect(harmed?.harm).toBe(find);
});

it('tries each fault of each case once, in whichever order the runs come', async () => {
  const story = procedure('none');
  const cases = ['a', 'b'].map((seed) => ({ story: { ...story, seed }, label: { en: seed, 'zh-CN': seed } }));
  const subject = await subjectOf({
    story,
    cases,
    verbs: ['reset', 'pause'],
    maxFaults: 1,
    isEachFault: true,
    seed: '1',
  });
  const { runs = 0, faults } = subject.listed ?? {};
  const last = async () => await subject.play(subject.draw(`1/${runs - 1}`));
  const alone = await last();
  expect((await inThisThread(subject, { seed: '1', first: 0, runs })).levels?.[0]?.tried).toBe(faults);
  expect((await last()).digest).toBe(alone.digest);
});
