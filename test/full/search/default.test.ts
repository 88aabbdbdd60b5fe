/** The search without options: what it draws, what it checks, and what it has found in the model itself. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { runChunk } from '../../../cli/search/fuzzChunk.ts';
import { fuzzSetting } from '../../../cli/search/fuzzOptions.ts';
import { newStop } from '../../../cli/search/fuzzTask.ts';
import { subjectOf } from '../../../cli/search/subjects.ts';
import { properties } from '../../../model/index.ts';
import { fuzzCase, playStory, readStory, resolveScenario, type Scenario } from '../../../api/index.ts';
import { spanFrom } from '../../../search/guided/spans.ts';
import { isFull, oneIn } from '../../support/amount.ts';
import { asServer, type Server } from '../../../model/index.ts';
import { drawnStory } from './drawn/drawnStory.ts';

const subjectFor = (typed: Parameters<typeof fuzzSetting>[0]) => subjectOf(fuzzSetting(typed).options);

/** Plays the runs of the search, a few at a time, until the caller has seen enough. */
async function* chunksOf(typed: Parameters<typeof fuzzSetting>[0], count: number) {
  const subject = subjectFor(typed);
  for (let from = 0; from < 1_000; from += count)
    yield await runChunk({ campaign: '1', from, count, stop: newStop() }, subject);
}

it('exercises every property, and violates none', async () => {
  let idle = properties.filter(({ mood }) => mood !== 'sometimes').map(({ name }) => name);
  for await (const { failures, fault, exercised = {} } of chunksOf({}, isFull ? 1_000 : 20)) {
    expect({ failures, fault }).toEqual({ failures: [], fault: null });
    idle = idle.filter((name) => !((exercised[name] ?? 0) > 0));
    if (idle.length === 0) break;
  }
  expect(idle).toEqual([]);
});

/** The guided runs among the first two thousand. */
const guidedRuns = [spanFrom(0), spanFrom(1_000)].flatMap(({ from, to }) =>
  Array.from({ length: to - from }, (_, index) => from + index),
);

it.each(oneIn(2, ['wren', 'lark']))(
  'its guided runs reach a refused epoch with the seed %s',
  async (seed) => {
    const subject = await subjectFor({});
    let isReached = false;
    for (const run of guidedRuns) {
      const { verdicts } = await subject.play(subject.draw(`${seed}/${run}`));
      isReached = verdicts.some(({ name, held }) => name === 'epoch refused' && held);
      if (isReached) break;
    }
    expect(isReached).toBe(true);
  },
);

it.each(oneIn(3, ['config-write-may-fail', 'observer-keeps-leader', 'ZOOKEEPER-2172']))(
  'its guided runs interrupt a change of members where %s needs it',
  async (bug) => {
    const subject = await subjectFor({ bug });
    let failure = null;
    for (const run of guidedRuns) {
      ({ failure } = await subject.play(subject.draw(`1/${run}`)));
      if (failure !== null) break;
    }
    expect(failure).not.toBeNull();
  },
);

it('draws each schedule, programs, znodes and single servers', async () => {
  const subject = await subjectFor({});
  const drawn = Array.from({ length: 800 }, (_, index) => subject.draw(`1/${index}`));
  const seen = drawn.flatMap(({ swarm, program, story }) => [
    program,
    ...(swarm?.kinds ?? []),
    swarm?.znodes && 'znodes',
    ...Object.keys(story.ensemble),
    ...story.steps.flatMap((step) => Object.keys(step)),
  ]);
  const schedules = [
    'comeback',
    'changingMajorities',
    'rejoinsDuringWrites',
    'movingClients',
    'changesDuringSnapshots',
    'fork',
    'interruptedElections',
    'neededDisk',
    'readOnlyServer',
  ];
  const others = ['flipByte', 'dropPackets', 'znodes', 'standalone', 'random requests', 'rare requests'];
  const rare = ['known answers', 'maxTimeToWaitForEpoch', 'containerCheckIntervalMs', 'expire', 'moveClient'];
  expect([...schedules, ...others, ...rare].filter((name) => !seen.includes(name))).toEqual([]);
  expect(drawn.filter(({ story }) => 'groups' in story.ensemble).length).toBeGreaterThan(40);
});

it.each([
  ['1208', 'no ephemeral outlives its session'],
  ['4394', 'no protocol violation'],
])('--bug %s needs no other option', async (bug, property) => {
  const violated: string[] = [];
  for await (const { failures } of chunksOf({ bug }, 2)) {
    violated.push(...failures.map(({ failure }) => failure.property));
    if (violated.includes(property)) break;
  }
  expect(violated).toContain(property);
});

it('searches for the variant of an old release in the newest release, too, unless a release is given', async () => {
  const releasesOf = async (typed: Parameters<typeof fuzzSetting>[0]) => {
    const subject = await subjectFor(typed);
    return new Set(
      Array.from({ length: 20 }, (_, index) => subject.draw(`1/${index}`).story.ensemble.release),
    );
  };
  expect(await releasesOf({ bug: '4643' })).toEqual(new Set(['3.8.0', '3.10.0']));
  expect(await releasesOf({ bug: '4643', release: '3.8.0' })).toEqual(new Set(['3.8.0']));
  expect(await releasesOf({ bug: '3104' })).toEqual(new Set(['3.4.9']));
});

it('`everything` is another name of `writes`', () => {
  const digestOf = (profile: 'writes' | 'everything') =>
    fuzzCase({ profile }, '1/3').played.run.world.digest();
  expect(digestOf('everything')).toBe(digestOf('writes'));
});

describe('stories that it has found in the sound model', () => {
  const violatedBy = (story: Omit<Scenario, 'zablab'>) =>
    playStory(resolveScenario({ zablab: 3, bugs: 'fixed', network: { partitions: 'stall' }, ...story }))
      .failure?.property ?? null;
  const ensemble = { servers: 1, standalone: true };
  const start = { at: '0s', start: 'all' } as const;
  const write = (at: string) => ({ at, write: { path: '/x', value: '1', through: 1 } });

  it('a standalone server owes no leader', () => {
    expect(violatedBy({ ensemble, steps: [start], until: '10m' })).toBeNull();
  });

  it('a standalone server uses the zxid of a lost transaction again', () => {
    const steps = [start, write('0s'), write('0s'), { after: 'proposed', restart: 1 }, write('3s')];
    expect(violatedBy({ ensemble, steps, until: '10s' })).toBeNull();
  });

  it('a standalone server ends when it cannot write its log, except with ZOOKEEPER-2247', () => {
    const kept = (at: string) => ({ at, write: { ...write(at).write, session: 'kept' as const } });
    const steps: Scenario['steps'] = [
      start,
      kept('0s'),
      { at: '1s', failDisk: 1, operations: ['sync'], failures: 1 },
      kept('1s'),
    ];
    expect(violatedBy({ ensemble, steps, until: '20m' })).toBeNull();
    expect(violatedBy({ ensemble: { ...ensemble, variants: ['ZOOKEEPER-2247'] }, steps, until: '20m' })).toBe(
      'a request is answered',
    );
  });

  it('a write of a lost connection follows a newer one only with the bug, if its client has come back to that server', () => {
    const steps: Scenario['steps'] = [
      start,
      { at: '1s', create: { path: '/a', through: 1 } },
      { at: '2s', delay: [1, 2], latency: '1s', for: '10ms' },
      { at: '2s', create: { path: '/b' } },
      { at: '2.1s', get: { path: '/a', through: 2 } },
      { at: '2.2s', create: { path: '/c' } },
      { at: '2.3s', get: { path: '/a', through: 1 } },
    ];
    const decisions = ['queue 2 prep #5: 20ms'];
    const violatedWith = (...variants: string[]) =>
      violatedBy({ ensemble: { servers: 2, variants }, steps, decisions, until: '10s' });
    expect(violatedWith()).toBeNull();
    expect(violatedWith('returned-session-writes')).toBe('writes keep their client order');
  });

  it('a write that a server has forwarded before its restart does not follow a newer one', () => {
    const steps: Scenario['steps'] = [
      start,
      { at: '400ms', create: { path: '/a', through: 2 } },
      { at: '500ms', delay: [2, 3], latency: '1100ms', for: '10ms' },
      { at: '500ms', set: { path: '/a', data: 'old', timeout: '4s' } },
      { at: '1s', restart: 2 },
      { at: '1.5s', set: { path: '/a', data: 'new', through: 2 } },
    ];
    const three = { servers: 3, tickTime: 200, syncLimit: 12 };
    const story = {
      ensemble: three,
      network: { latency: '1ms', partitions: 'stall' },
      bugs: 'as-released',
      steps,
      until: '2s',
    } as const;
    const { run, failure } = playStory(resolveScenario({ zablab: 3, ...story }));
    expect(failure).toBeNull();
    // The old write has got a zxid, and was refused.
    const { tree } = (asServer(run.world.stateOf(3)) as Server).database;
    expect(tree.history.last()?.txn).toMatchObject({ body: { error: 'SESSIONMOVED' } });
  });

  it('a record that one SNAP has discarded does not come back after a SNAP with a lower zxid', () => {
    const { scenario } = readStory(readFileSync('test/search/lowerSnap.yaml', 'utf8'));
    expect(violatedBy(scenario)).toBeNull();
    const withBug = { ...scenario, ensemble: { ...scenario.ensemble, variants: ['snap-keeps-log'] } };
    expect(violatedBy(withBug)).not.toBeNull();
  });

  it('a vote that ends an election is not looked for in the next one', () => {
    const { scenario } = readStory(readFileSync('test/search/nextElectionAtOnce.yaml', 'utf8'));
    expect(violatedBy(scenario)).toBeNull();
  });

  it('a fuzzy snapshot that is ahead of the log is not different data', () => {
    const { scenario } = readStory(readFileSync('test/search/fuzzyAheadOfLog.yaml', 'utf8'));
    expect(violatedBy(scenario)).toBeNull();
  });

  it('a loss of power does not make a flipped record the last of its log', () => {
    const story = drawnStory('flippedRecord');
    expect(story.steps).toContainEqual(expect.objectContaining({ flipByte: 2, of: { record: 1 } }));
    expect(violatedBy(story)).toBeNull();
  });

  it('a late acknowledgement on an old connection does not count', () => {
    const { scenario } = readStory(readFileSync('test/search/lateAcknowledgement.yaml', 'utf8'));
    expect(violatedBy(scenario)).toBeNull();
    const withBug = { ...scenario, ensemble: { ...scenario.ensemble, variants: ['ack-outlives-log'] } };
    expect(violatedBy(withBug)).toBe('truncation durability');
  });
});
