/** The rows and the heading of the table of guarantees. */
import { describe, expect, it } from 'vitest';
import { containsQuorum, type QuorumSystem } from '../../../model/configuration/quorum.ts';
import { unshrunkBreach } from '../../../search/guarantees/breach.ts';
import { ensembleFactsOf } from '../../../search/guarantees/ensembleFacts.ts';
import { type Broken, type GuaranteeName, guaranteeNames } from '../../../search/guarantees/guarantee.ts';
import { type Breach, NOTHING_TRIED, rowsOf } from '../../../search/guarantees/table.ts';
import { mayBeDownIn } from '../../../search/guarantees/tolerance.ts';
import type { Counterexample } from '../../../search/tally.ts';
import { storyOf } from './storyOf.ts';

describe('the heading', () => {
  const hierarchy = (...weights: readonly (readonly number[])[]): QuorumSystem => {
    let sid = 0;
    const groups = weights.map((ofGroup, group) => ({
      group,
      members: ofGroup.map((weight) => ({ sid: ++sid, weight })),
    }));
    return {
      kind: 'hierarchical',
      groups,
      voters: groups.flatMap(({ members }) => members.map((member) => member.sid)),
    };
  };

  it.each<QuorumSystem>([
    ...[1, 2, 3, 4, 5].map((size) => ({
      kind: 'majority' as const,
      voters: Array.from({ length: size }, (_, at) => at + 1),
    })),
    hierarchy([1, 1, 1], [1, 1, 1], [1, 1, 1]),
    hierarchy([1, 1, 1], [1, 1, 1]),
    hierarchy([3, 1, 1]),
    hierarchy([2, 1, 1, 1], [1], [0, 0], [1, 1, 0]),
  ])('says how many voters may be down, whichever they are: %j', (system) => {
    const { voters } = system;
    const fatal = Array.from({ length: 2 ** voters.length }, (_, set) =>
      voters.filter((_id, at) => (set >> at) & 1),
    )
      .filter((running) => !containsQuorum(system, running))
      .map((running) => voters.length - running.length);
    expect(mayBeDownIn(system)).toBe(Math.min(...fatal) - 1);
  });

  it('measures the failover, which follows syncLimit', () => {
    const [short, long] = [2, 8].map((limit) =>
      ensembleFactsOf(storyOf(`servers: 3, tickTime: 1000, syncLimit: ${limit}`)),
    );
    expect(short).toMatchObject({ voters: 3, observers: 0, mayBeDown: 1, isChanged: false });
    expect([short, long].map((facts) => Math.floor((facts?.failoverUs ?? 0) / 1e6))).toEqual([2, 8]);
  });

  it.each([
    ['servers: 1', { voters: 1, mayBeDown: 0, failoverUs: null }],
    ['servers: [1, 2, { id: 3, role: observer }]', { voters: 2, observers: 1, mayBeDown: 0, needed: [1, 2] }],
    ['servers: 3, spare: [4]', { voters: 3, mayBeDown: 1 }],
    ['servers: [{ id: 1, members: [1, 2] }, 2, 3]', { voters: 3, mayBeDown: null }],
  ])('describes { %s }', (ensemble, facts) => {
    expect(ensembleFactsOf(storyOf(ensemble))).toMatchObject(facts);
  });
});

describe('a row', () => {
  const failure = { property: 'agreement', event: 1, atUs: 1, message: null };
  const run = (index: number, faults: number, rest: Partial<Broken> = {}): Counterexample => ({
    index,
    failure,
    drawn: { story: storyOf('servers: 3'), kept: 1 },
    broken: { name: 'lost-write', faults, needsFailingDisk: false, ...rest },
  });
  const rowIn = (
    name: GuaranteeName,
    counterexamples: readonly Counterexample[],
    breaches: readonly Breach[] = [],
    runs = 9,
  ) => {
    const findings = { breaches, counterexamples, tried: NOTHING_TRIED, runs };
    return rowsOf({ names: guaranteeNames, atRisk: ['outage'] }, findings, unshrunkBreach).find(
      (row) => row.name === name,
    );
  };

  it('goes on with healthy disks, and keeps an accepted bug that needs fewer faults', () => {
    const ofDisk = run(2, 2, { needsFailingDisk: true });
    expect(rowIn('lost-write', [ofDisk])).toMatchObject({ fewest: { run: 2 }, withHealthyDisks: null });
    expect(rowIn('lost-write', [run(1, 1, { excuse: 'accepted' }), ofDisk, run(3, 4)])).toMatchObject({
      fewest: { run: 2 },
      withHealthyDisks: { run: 3 },
      excused: { run: 1 },
    });
  });

  it('counts the faults of the shrunk story, unless a run that was not shrunk has fewer', () => {
    const shrunk = { ...unshrunkBreach(run(1, 3)), capsule: 'a.zsim' };
    expect(rowIn('lost-write', [run(1, 5)], [shrunk])?.fewest).toMatchObject({
      faults: 3,
      capsule: 'a.zsim',
    });
    expect(rowIn('lost-write', [run(7, 2)], [shrunk])?.fewest).toMatchObject({
      faults: 2,
      run: 7,
      capsule: null,
    });
  });

  it('says "none" only of what was tried, and never against the check of the file', () => {
    const results = (['split-brain', 'outage', 'stale-read'] as const).map((name) => rowIn(name, [])?.result);
    expect(results).toEqual(['noneFound', 'atRisk', 'notTried']);
    expect(rowIn('split-brain', [], [], 0)?.result).toBe('notTried');
  });
});
