/** `--faults` and `--max-faults`. */
import { afterAll, expect, it } from 'vitest';
import { programStory } from '../../../cli/live/programs/programStory.ts';
import { subjectOf } from '../../../cli/search/subjects.ts';
import type { Scenario } from '../../../scenarios/story/authored/scenario.ts';
import { castOf, resolveScenario } from '../../../scenarios/story/resolve/resolve.ts';
import { faultVerbs } from '../../../scenarios/story/verbs/faults.ts';
import { frameOf } from '../../../search/added/frame.ts';
import type { FaultLimits } from '../../../search/faultLimits.ts';
import { profileNames } from '../../../search/fuzz/swarmSettings.ts';
import { GuidedSearch } from '../../../search/guided/guidedSearch.ts';
import { modelSpace } from '../../../search/guided/modelSpace.ts';
import { storySpace } from '../../../search/guided/storySpace.ts';
import { verbOf } from '../../../scenarios/story/parts.ts';
import type { Drawn } from '../../../search/subject.ts';
import { folderWith, zablab } from '../../cli/terminal.ts';
import { isFull, oneIn } from '../../support/amount.ts';
import { always } from '../../../cli/entries/test.ts';
import { stated } from '../../../scenarios/run/claims/stated.ts';
import { shrinkStory } from '../../../search/shrink/shrink.ts';

const storyOf = (ensemble: object, ...steps: Scenario['steps']): Scenario => ({
  zablab: 3,
  ensemble: { servers: 3, tickTime: 200, ...ensemble },
  steps: [{ at: '0s', start: 'all' }, { at: '1s', write: { path: '/a', value: 1 } }, ...steps],
  until: '8s',
});
const own = storyOf({}, { at: '2s', kill: 1, for: '1s' });
const half = { servers: 4, variants: ['half-is-a-quorum'] };
const folder = folderWith({
  'own.json': JSON.stringify(own),
  'one.json': JSON.stringify(storyOf({ servers: 1 })),
  'unsynced.json': JSON.stringify(storyOf({ forceSync: false })),
  'broken.json': JSON.stringify(storyOf(half, { at: '2s', partition: [[1, 2]] })),
});
afterAll(() => folder.remove());

const END = /"(?:start|heal|resume|letGo|repairDisk|freeDisk)":|"normal"|"rate":1\}/;

/** Counts as a reader of the story does. @returns Whether it has a fault. */
function expectWithin({ verbs, maxFaults = Infinity }: FaultLimits, { story, kept }: Drawn): boolean {
  const kinds = story.steps.slice(kept).flatMap((step) => {
    if ('settle' in step)
      return [step.settle].flat().length < castOf(story).servers.length ? 'partition' : [];
    const isFault = [...faultVerbs, 'pauseClient', 'killClient'].includes(verbOf(step));
    return isFault && !END.test(JSON.stringify(step)) ? verbOf(step) : [];
  });
  expect(kinds.length).toBeLessThanOrEqual(maxFaults);
  expect(kinds.filter((kind) => verbs?.includes(kind) === false)).toEqual([]);
  return kinds.length > 0;
}

const all: readonly FaultLimits[] = [
  { verbs: ['kill', 'failDisk', 'clock'], maxFaults: 2 },
  { maxFaults: 1 },
  { verbs: ['restart', 'partition', 'powerOff'] },
];
const seeds = Array.from({ length: isFull ? 100 : 15 }, (_, run) => `1/${600 + run}`);

it.each(oneIn(3, all))('generated stories are valid, and have faults within %j', async (limits) => {
  const model = profileNames.map((profile) => ({ profile }));
  for (const options of [{ story: own }, { profile: 'clients' } as const, ...model]) {
    const subject = await subjectOf({ ...options, ...limits });
    const runs = seeds.map((seed) => subject.draw(seed));
    for (const { story, program } of runs) if (program === undefined) resolveScenario(story);
    expect(runs.filter((run) => expectWithin(limits, run)).length).toBeGreaterThan(0.9 * seeds.length);
    expect(runs.flatMap(({ swarm }) => swarm?.kinds ?? [])).not.toContain('growByRestarts');
  }
  for (const seed of seeds.flatMap((one) => [one, one.replace('/', '/all/')]))
    expect(expectWithin(limits, { story: programStory({ seed }, undefined, limits), kept: 1 })).toBe(true);
});

it.each(oneIn(3, all))('most continuations have faults, and none goes beyond %j', (limits) => {
  for (const space of [modelSpace(limits, 'lost-write'), storySpace({ ...frameOf(own), ...limits }, true)]) {
    const search = new GuidedSearch(space, '1', ['lost-write']);
    const branches = Array.from({ length: 60 }, () => search.next().branch);
    const disturbed = branches.filter((one) =>
      expectWithin(limits, { story: one.story(), kept: one.root.kept }),
    );
    expect(disturbed.length).toBeGreaterThan(30);
  }
});

it.each(
  oneIn(3, [
    { story: storyOf({ forceSync: false }), verbs: ['powerOff'], maxFaults: 1 },
    { profile: 'split-brain', ...half, verbs: ['partition'], maxFaults: 1 },
    { story: storyOf({ forceSync: false }), find: 'lost-write', maxFaults: 1 },
  ] as const),
)('a failure is continued and shrunk within its limits: %#', async (options) => {
  const subject = await subjectOf(options);
  for (let run = 0; run < 200; run++) {
    const drawn = subject.draw(`1/${run}`);
    const { failure, failed = drawn } = await subject.play(drawn);
    if (failure === null) continue;
    const short = await subject.shrink(failed, failure.property, { find: 'any', attemptsMax: 100 });
    expect(short).not.toBeNull();
    for (const { story } of [failed, short ?? failed]) expectWithin(options, { ...failed, story });
    return;
  }
  expect.unreachable();
});

it('the shrinker takes a simpler kind of fault only if it is allowed', () => {
  const story = storyOf({}, { at: '2s', powerOff: 'all', for: '1s' });
  const claim = always(({ servers }) => servers.every(({ epoch }) => epoch < 2));
  const { properties } = stated('one epoch', { claim }, story);
  const verbsWithin = (limits: FaultLimits) =>
    shrinkStory(story, 'one epoch', { kept: 2, properties, limits })?.story.steps.slice(2).map(verbOf);
  expect(verbsWithin({})).toEqual([expect.stringMatching(/kill|restart/)]);
  expect(verbsWithin({ verbs: ['powerOff'] })).toEqual(['powerOff']);
});

const run = (line: string) => zablab(line.split(' '), { directory: folder.path });

it.each(
  oneIn(5, [
    ['fuzz own.json --faults reboot', 2, 'the kinds are partition, cut'],
    ['check own.json --max-faults 2', 2, '--fuzz'],
    ['fuzz one.json --faults partition --runs 3', 3, 'no run had a fault'],
    ['fuzz own.json --faults restart,commitLate --runs 3', 0, 'of the kind commitLate'],
    ['check own.json --no-built-in --fuzz 3 --max-faults 2', 0, 'at most 2 faults in a run'],
    ['fuzz broken.json --find outage --max-faults 1 --runs 1 --workers 1', 1, 'as it is written'],
  ] as const),
)('%s', async (line, expected, text) => {
  const { code, out, err } = await run(line);
  expect([code, (out + err).replaceAll(/\s+/g, ' ')]).toEqual([expected, expect.stringContaining(text)]);
});

it.each(['', ' --max-faults 6'])(
  'a violation that no known bug explains fails a search for a harm%s',
  async (limit) => {
    const results = `r${limit.length}.ndjson`;
    const line = `fuzz unsynced.json --find outage --faults powerOff --runs 8 --workers 1${limit}`;
    const { code, out } = await run(`${line} --results ${results}`);
    expect([code, out.split('\n').slice(1).find(Boolean)]).toEqual([1, expect.stringMatching(/^✗ /)]);
    expect((await run(`report ${results} --strict`)).code).toBe(1);
  },
);
