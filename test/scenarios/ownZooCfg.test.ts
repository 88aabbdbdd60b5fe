/** Servers whose `zoo.cfg` is not that of the others: lists that grow, copies with a mistake. */
import { describe, expect, it } from 'vitest';
import { readStory, resolveScenario, runScenario, type RunResult, type Scenario } from '../../api/index.ts';
import { errorOf } from './errorOf.ts';

const cfg = (...members: readonly string[]): string =>
  ['tickTime=2000', 'initLimit=5', 'syncLimit=2', 'dataDir=/data', 'clientPort=2181', ...members].join('\n');

const hosts = (...ids: readonly number[]): readonly string[] =>
  ids.map((id) => `server.${id}=zoo${id}:2888:3888`);

const run = (story: Partial<Scenario> & Pick<Scenario, 'ensemble' | 'steps'>): RunResult =>
  runScenario(resolveScenario(readStory(JSON.stringify({ zablab: 3, ...story })).scenario));

const broken = ({ properties }: RunResult): readonly string[] =>
  properties.filter(({ mood, held }) => mood !== 'sometimes' && !held).map(({ name }) => name);

const old = cfg(...hosts(1, 2, 3));
const grown = cfg(...hosts(1, 2, 3, 4));

describe('a fourth server by a rolling restart', () => {
  const ensemble = { zooCfg: [old, old, old, grown], myid: ['1', '2', '3', '4'] };

  it('follows while the others do not list it, and does not count', () => {
    const { servers, leader } = run({ ensemble, steps: [{ at: '0s', start: 'all' }], until: '10s' });
    expect(leader).toBe(3);
    expect(servers.find(({ id }) => id === 4)).toMatchObject({ state: 'FOLLOWING' });
    // 1 and 3 are a quorum of three; of four they would not be.
    const two = run({
      ensemble,
      steps: [
        { at: '0s', start: 'all' },
        { at: '5s', kill: [2, 4] },
        { at: '10s', write: { path: '/x', value: '1', through: 1 } },
      ],
      expect: [{ answered: ['/x'] }],
      until: '20s',
    });
    expect(two.isOk).toBe(true);
  });

  it('counts once all have the new list', () => {
    const restarts = [1, 2, 3].map((id) => ({ at: `${id * 10}s`, restart: id, zooCfg: 4 }));
    const steps = [
      { at: '0s', start: 'all' },
      ...restarts,
      { at: '40s', kill: [1, 2] },
      { at: '60s', expect: { established: 'none' } },
    ] as Scenario['steps'];
    const result = run({ ensemble, steps, until: '70s' });
    expect(result.isOk).toBe(true);
    expect(broken(result)).toEqual([]);
  });
});

describe('half of the servers with the old list', () => {
  // 1 and 2 are a quorum of the old three; 3, 4 and 5 are one of the new five.
  const steps: Scenario['steps'] = [
    {
      at: '0s',
      partition: [
        [1, 2],
        [3, 4, 5],
      ],
    },
    { at: '0s', start: 'all' },
  ];
  const servers = [{ id: 1, members: [1, 2, 3] }, { id: 2, members: [1, 2, 3] }, 3, 4, 5];

  it('has two leaders of one epoch', () => {
    const result = run({ ensemble: { servers }, steps, until: '10s' });
    expect(result.servers.filter(({ mode }) => mode === 'leader').map(({ id }) => id)).toEqual([2, 5]);
    expect(broken(result)).toContain('leadership uniqueness');
  });

  it('has one once they are restarted with the new list', () => {
    const restarted = [
      { at: '0s', start: [3, 4, 5] },
      { at: '1s', start: [1, 2], members: [1, 2, 3, 4, 5] },
    ] as const;
    const result = run({ ensemble: { servers }, steps: restarted, until: '10s' });
    expect(result.servers.filter(({ mode }) => mode === 'leader').map(({ id }) => id)).toEqual([5]);
    expect(broken(result)).toEqual([]);
  });
});

describe('0.0.0.0 in a file that all servers have', () => {
  const shared = (id: number): string =>
    cfg(...hosts(1, 2, 3).map((line) => line.replace(`zoo${id}`, '0.0.0.0')));
  const all: Scenario['steps'] = [{ at: '0s', start: 'all' }];

  it('leaves the first server alone: the others dial themselves', () => {
    const { servers, warnings } = run({ ensemble: { zooCfg: shared(1) }, steps: all, until: '30s' });
    expect(servers.map(({ state }) => state)).toEqual(['LOOKING', 'FOLLOWING', 'LEADING']);
    expect(warnings.map(({ problem }) => problem.id)).toContain('zooCfg.addressOfReader');
  });

  it('delays the first leader if it is the last server: the others elect it and cannot connect', () => {
    const result = run({
      ensemble: { zooCfg: shared(3) },
      steps: [...all, { at: '10s', expect: { established: 'none' } }],
      expect: [{ established: 2 }],
      until: '30s',
    });
    expect(result.isOk).toBe(true);
  });

  it('is right for the server itself, and for servers of one machine', () => {
    const own = { zooCfg: [shared(1), shared(2), shared(3)], myid: ['1', '2', '3'] };
    expect(run({ ensemble: own, steps: all, until: '10s' }).servers.map(({ state }) => state)).toEqual([
      'FOLLOWING',
      'FOLLOWING',
      'LEADING',
    ]);
    const local = cfg(...[1, 2, 3].map((id) => `server.${id}=localhost:${2887 + id}:${3887 + id}`));
    const { servers, warnings } = run({ ensemble: { zooCfg: local }, steps: all, until: '10s' });
    expect(servers.map(({ state }) => state)).toEqual(['FOLLOWING', 'FOLLOWING', 'LEADING']);
    expect(warnings.map(({ problem }) => problem.id)).not.toContain('zooCfg.addressOfReader');
  });
});

describe('one server that becomes three', () => {
  it('loses its data if the two empty ones come first', () => {
    const story: Parameters<typeof run>[0] = {
      ensemble: { servers: [{ id: 1, log: '0.1-0.5' }, 2, 3] },
      steps: [{ at: '0s', start: [2, 3] }],
      until: '5s',
    };
    expect(broken(run(story))).toEqual(['nothing answered is lost']);
    expect(broken(run({ ...story, steps: [{ at: '0s', start: 'all' }] }))).toEqual([]);
  });

  it('keeps it if they are added one after the other', () => {
    const result = run({
      ensemble: { zooCfg: [cfg(), grown, grown], myid: ['1', '2', '3'] },
      steps: [
        { at: '0s', start: 1 },
        { at: '1s', write: { path: '/x', value: '1', through: 1 } },
        { at: '5s', restart: 1, members: [1, 2, 3] },
        { at: '5s', start: [2, 3] },
        { at: '15s', expect: { value: { at: 'running', path: '/x', is: '1' } } },
      ],
      until: '20s',
    });
    expect(result.isOk).toBe(true);
  });
});

describe('what a quorum had before the run', () => {
  it('counts as answered: a leader without it breaks a property', () => {
    const result = run({
      ensemble: { servers: [{ id: 1, log: '1.1-1.5' }, { id: 2, log: '1.1-1.5' }, 3] },
      steps: [
        { at: '0s', start: 1 },
        { at: '1s', kill: 1 },
        { at: '1s', loseDisk: 2 },
        { at: '2s', start: [2, 3] },
      ],
      until: '5s',
    });
    expect(broken(result)).toEqual(['nothing answered is lost']);
  });
});

describe('a zoo.cfg that a start brings', () => {
  const of = (step: object): string =>
    errorOf(
      JSON.stringify({
        zablab: 3,
        ensemble: { zooCfg: old },
        network: { partitions: 'stall' },
        steps: [{ at: '0s', ...step }],
      }),
    );

  it('is refused where the server would not start, or lists a server that is not there', () => {
    expect(of({ start: 1, zooCfg: old })).toBe('no error');
    expect(of({ start: 1, zooCfg: 'tickTime=x' })).toContain('steps[0].zooCfg');
    expect(of({ start: 1, zooCfg: grown })).toContain('lists server 4');
    expect(of({ restart: 'leader', zooCfg: old })).toContain('by its id');
    expect(of({ start: 1, members: [1, 9] })).toContain('there is no server 9');
  });
});
