/** Each fault hinders for exactly its own time, whichever faults begin or end meanwhile. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { beginRun, resolveScenario, runScenario, withInterventions } from '../../api/index.ts';
import { faultRecords, faultVerbs } from '../../scenarios/story/verbs/faults.ts';
import { Run, World } from '../../sim/index.ts';
import { prober, working } from './probe.ts';
import { isFull, oneIn } from '../support/amount.ts';
import type { AuthoredStep } from '../../scenarios/story/authored/authoredStep.ts';

type Lines = readonly string[];
type Span = readonly [fault: string, from: number, to: number];

const storyOf = (lines: Lines, zablab = 3) =>
  resolveScenario(
    withInterventions(
      { zablab, ensemble: { servers: 5, clients: 1 }, steps: [{ at: '0s', start: 'all' }], until: '12s' },
      lines,
      { isEndFixed: true },
    ),
  );

/** @returns What works at each of these seconds, a little after the steps of that second. */
function probed(lines: Lines, seconds: readonly number[]) {
  const { run: description } = storyOf(lines);
  const world = World.create(prober, {
    seed: '1',
    network: description.network,
    processes: [1, 2, 3, 4, 5, 6],
  });
  const run = Run.begin(world, { plan: description.steps, properties: [], judge: () => true });
  return seconds.map((second) => {
    run.advance(second * 1_000_000 + 10_000);
    return working(world);
  });
}

const [healthy = []] = probed([], [1]);
const hindered = (works?: ReadonlySet<string>) => [...healthy].filter((name) => works?.has(name) !== true);

/** The example of each lasting verb, with the servers 1 to 3 in each of three rotations. */
const faults = faultVerbs
  .filter((verb) => faultRecords[verb].end !== null)
  .flatMap((verb) =>
    [0, 1, 2].map((turn) => {
      const [whom = '', ...rest] = faultRecords[verb].example
        .replace(/ for \S+$/, '')
        .replace('leader', '3')
        .split(' ');
      const turned = whom
        .replaceAll(/[123]/g, (id) => String(((Number(id) + turn) % 3) + 1))
        .replace(/\|.*/, '');
      const words = [verb, faultRecords[verb].group === 'client' ? whom : turned, ...rest];
      return words.join(' ').replace(/ 20$/, ' 90');
    }),
  );
const byFault = new Map(faults.map((fault) => [fault, hindered(probed([`1s ${fault}`], [1])[0])]));

const alone = (fault: string) => byFault.get(fault) ?? [];

/** A pause, a hang and a lag end with their process. */
const endsWithProcess = (all: Lines) =>
  all.some((one) => {
    const id = /^(?:pause|hang|lag) (\d)/.exec(one)?.[1];
    return id !== undefined && all.some((other) => new RegExp(`^(kill|powerOff) \\S*${id}`).test(other));
  });

/** A server that starts while another's name is hidden cannot dial it, which neither fault does alone. */
const startsWithoutName = (all: Lines) =>
  all.some((one) => {
    const id = /^loseName (\d)/.exec(one)?.[1];
    return id !== undefined && all.some((other) => new RegExp(`^(kill|powerOff) (?!${id}( |$))`).test(other));
  });

function check(spans: readonly Span[]) {
  const lines = spans.map(([fault, from, to]) => `${from}s ${fault} for ${to - from}s`);
  const seconds = [...new Set(spans.flatMap(([, from, to]) => [from, to]))].toSorted((a, b) => a - b);
  probed(lines, seconds).forEach((works, index) => {
    const second = seconds[index] ?? 0;
    const expected = spans.flatMap(([fault, from, to]) =>
      from <= second && second < to ? alone(fault) : [],
    );
    expect(hindered(works).toSorted(), `${lines.join('; ')} at ${second}s`).toEqual(
      [...new Set(expected)].toSorted(),
    );
  });
}

const span = (from: Lines) =>
  fc
    .tuple(fc.constantFrom(...from), fc.integer({ min: 1, max: 4 }), fc.integer({ min: 1, max: 5 }))
    .map(([fault, begin, seconds]): Span => [fault, begin, begin + seconds]);
const related = (fault: string) =>
  faults.filter((other) => alone(other).some((name) => alone(fault).includes(name)));
const anySpans = fc
  .constantFrom(...faults)
  .chain((first) => fc.tuple(span([first]), fc.array(span(related(first)), { minLength: 1, maxLength: 2 })))
  .map(([first, others]) => [first, ...others])
  .filter((spans) => ![endsWithProcess, startsWithoutName].some((is) => is(spans.map(([fault]) => fault))));

describe('by experiment', () => {
  it('the probe notices each lasting verb', () => {
    expect(faults.filter((fault) => alone(fault).length === 0)).toEqual([]);
  });

  it('a fault outlasts a shorter one of the same verb', () => {
    for (const fault of oneIn(
      4,
      faults.filter((_one, index) => index % 3 === 0),
    ))
      check([
        [fault, 1, 4],
        [fault, 2, 3],
      ]);
  });

  it('pairs and triples hinder exactly while one of them lasts', async () => {
    await fc.assert(
      fc.property(anySpans, (spans) => check(spans)),
      { numRuns: isFull ? 2_000 : 10 },
    );
  }, 600_000);

  it('a server that starts while a name is hidden cannot dial it', () => {
    const [works] = probed(['1s loseName 1 for 2s', '1s kill 3 for 1s'], [2]);
    expect(
      hindered(works)
        .filter((name) => !alone('loseName 1').includes(name))
        .toSorted(),
    ).toEqual(['1: election from 3', '1: quorum from 3']);
  });
});

function at(second: number, lines: Lines) {
  const run = beginRun(storyOf(lines));
  run.advance(second * 1_000_000);
  return run.world;
}

describe('two faults on one thing', () => {
  it('the slower delay counts, and the other one again after it', () => {
    const lines = ['1s delay 1-2 50ms for 8s', '2s delay 1-2 300ms for 3s', '3s delay 1-2 10ms for 4s'];
    expect([1, 4, 6, 10].map((second) => at(second, lines).latencyBoundUs(1, 2))).toEqual([
      50_000, 300_000, 50_000, 1_500,
    ]);
  });

  it('a partition without `for` replaces only another such partition', () => {
    const world = at(5, ['1s partition 1', '2s cut 3-4', '2s partition 5 for 9s', '3s partition 2']);
    expect([1, 2, 4, 5].map((id) => world.isLinked(id, 3))).toEqual([true, false, false, false]);
  });

  it('the end of a fault that a step has ended does not end a later one', () => {
    expect(at(6, ['1s kill 1 for 4s', '2s start 1', '3s kill 1 for 4s']).isUp(1)).toBe(false);
  });

  it('a host has power again while its process stays down', () => {
    const world = at(5, ['2s kill 1 for 9s', '3s powerOff all for 1s']);
    expect([world.isLinked(2, 1), world.isUp(1), world.isUp(2)]).toEqual([true, false, true]);
  });

  it('the cuts of an isolation and of a partition stay beside each other', () => {
    expect(at(7, ['5s partition 3', '6s isolate 1 with 1']).isLinked(2, 3)).toBe(false);
    expect(at(7, ['5s isolate 1 with 3', '6s partition 1']).isLinked(2, 3)).toBe(false);
  });

  it('one failure does not repair a disk that always fails', () => {
    const world = at(7, ['5s failDisk 1', '6s failDisk 1 failures 1']);
    expect(world.diskOf(1).condition.failing.append).toBe('all');
  });

  it('a normal latency with `for` ends no delay', () => {
    expect(at(8, ['5s delay 1-3 1s for 6s', '6s delay 1-3 normal for 1s']).latencyBoundUs(1, 3)).toBe(
      1_000_000,
    );
  });

  const resolved = (...steps: AuthoredStep[]) =>
    resolveScenario({
      zablab: 3,
      ensemble: { servers: 3 },
      steps: [{ at: '0s', start: 'all' }, ...steps],
      until: '20s',
    });

  it('a triggered fault ends in its time, although other servers have settled', () => {
    const run = beginRun(
      resolved({ after: 'leaderEstablished', wait: '5s', kill: 1, for: '5s' }, { at: '7s', settle: [2, 3] }),
    );
    run.advance(11_000_000);
    expect(run.world.isUp(1)).toBe(true);
  });

  it('a pause that prolongs another has an effect', () => {
    const story = resolved({ at: '5s', pause: 3, for: '2s' }, { at: '7s', pause: 3, for: '2s' });
    expect(runScenario(story).verdict).toBe('passed');
  });

  it('each isolation of a client has its own end', () => {
    const lines = ['1s isolate 1 for 6s', '2s isolate 1 refuse for 1s', '2s isolate all for 2s'];
    const refusing = (second: number) => {
      const state = at(second, lines).stateOf(6);
      return state?.kind === 'client' && state.faults?.isolations.map(({ refuses }) => refuses);
    };
    expect([2, 3, 5, 8].map(refusing)).toEqual([[false, true, false], [false, false], [false], []]);
  });
});

describe('formats 1 and 2', () => {
  it('have the run of format 3 where no faults overlap', () => {
    for (const fault of oneIn(
      4,
      faults.filter((_one, index) => index % 3 === 0),
    )) {
      const [old, current] = [2, 3].map((format) =>
        runScenario(storyOf([`1s ${fault} for 1s`, '3s partition 1 for 1s'], format)),
      );
      expect(current?.digest, fault).toBe(old?.digest);
    }
  });
});

it('a short loss in one direction leaves no false alarm about a longer one', () => {
  const steps: AuthoredStep[] = [
    { at: '0s', start: 'all' },
    { at: '1s', create: { path: '/a', data: 'x', by: 'alice' } },
    { at: '1s', dropPackets: [3, 2], percent: 5, for: '5s' },
    { at: '1s', dropPackets: [3, 2], percent: 1, ways: 'one', for: '1ms', optional: true },
    { at: '2s', kill: 'leader', for: '1s' },
  ];
  for (const zablab of [2, 3])
    expect(
      runScenario(resolveScenario({ zablab, ensemble: { servers: 3 }, seed: '6', steps, until: '10s' }))
        .verdict,
    ).toBe('passed');
});
