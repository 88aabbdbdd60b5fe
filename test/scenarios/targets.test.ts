/** Words for the server that has a role when the step happens. */
import { describe, expect, it } from 'vitest';
import { targetNames } from '../../model/index.ts';
import {
  type AuthoredStep,
  type AuthoredTarget,
  resolveScenario,
  runScenario,
  type Scenario,
} from '../../api/index.ts';
import { Trace } from '../../sim/index.ts';
import { errorOf, withLine } from './errorOf.ts';

/** Server 3 leads; 4 observes; 1 comes back at 3 s, and is up to date after all others. */
const base: Scenario = {
  zablab: 3,
  ensemble: { servers: 4, observers: [4] },
  network: { partitions: 'stall' },
  steps: [
    { at: '0s', start: 'all' },
    { at: '2s', kill: 1, for: '1s' },
  ],
  until: '6s',
};

/** @returns Who is paused by a step at 5 s that names this word. */
function pausedBy(target: AuthoredTarget): readonly number[] {
  const trace = new Trace();
  const story: Scenario = { ...base, steps: [...base.steps, { at: '5s', pause: target }] };
  runScenario(resolveScenario(story), { trace });
  return [...trace.rows()].filter(({ kind }) => kind === 'pause').map(({ node }) => node);
}

describe('a word in the place of a server', () => {
  it.each([
    ['leader', [3]],
    ['a follower', [1, 2]],
    ['an observer', [4]],
    ['a server', [1, 2, 3, 4]],
    ['the last to sync', [1]],
  ] as const)('%s', (target, fitting) => {
    const paused = pausedBy(target);
    expect(paused).toHaveLength(1);
    expect(fitting).toContain(paused[0]);
  });

  it('every word has a test here, and stands for no server if none has the role', () => {
    expect(targetNames.toSorted()).toEqual(
      ['leader', 'a follower', 'an observer', 'a server', 'the last to sync'].toSorted(),
    );
    const alone: Scenario = { ...base, ensemble: { servers: 1 }, steps: [{ at: '0s', start: 'all' }] };
    const steps = [...alone.steps, { at: '2s', kill: 'the last to sync' } as const];
    expect(runScenario(resolveScenario({ ...alone, steps })).servers[0]?.up).toBe(true);
  });

  /** @returns Rows of these kinds from 5 s on, each with its server or the servers of its fault. */
  function seenAfter(step: AuthoredStep, kinds: readonly string[]): readonly (readonly unknown[])[] {
    const trace = new Trace();
    runScenario(resolveScenario({ ...base, steps: [...base.steps, step], until: '9s' }), { trace });
    return [...trace.rows()]
      .filter(({ t, kind }) => t >= 5_000_000 && kinds.includes(kind))
      .map(({ kind, node }) => [kind, node]);
  }

  it('is the same server when the fault ends, even if another one leads by then', () => {
    expect(seenAfter({ at: '5s', kill: 'leader', for: '2s' }, ['kill', 'start'])).toEqual([
      ['kill', 3],
      ['start', 3],
    ]);
    expect(seenAfter({ at: '5s', pause: ['leader', 1], for: '2s' }, ['pause', 'resume'])).toEqual([
      ['pause', 3],
      ['pause', 1],
      ['resume', 3],
      ['resume', 1],
    ]);
    const links = ['linkCut', 'linkHeal'];
    const cut = seenAfter({ at: '5s', cut: ['leader', 4], for: '2s' }, links);
    expect(cut).toEqual(seenAfter({ at: '5s', cut: [3, 4], for: '2s' }, links));
    expect(cut).toHaveLength(4);
  });

  it('of a role that no server has changes nothing, neither now nor when the fault would end', () => {
    const kill: AuthoredStep = { at: '5s', kill: 'leader' };
    const story: Scenario = {
      ...base,
      steps: [...base.steps, { at: '4s', kill: [2, 'leader'] }, kill, { ...kill, for: '1s' }],
    };
    expect(runScenario(resolveScenario(story)).servers.map(({ up }) => up)).toEqual([
      true,
      false,
      false,
      true,
    ]);
  });

  it('may be misspelt', () => {
    expect(errorOf(withLine('  - { at: 5s, kill: the last to sink }'))).toContain(
      'unknown word "the last to sink": did you mean "the last to sync"?',
    );
  });
});
