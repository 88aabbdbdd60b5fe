/** Partitions as TCP has them, blocked ports, names, a wrong myid, and snapshots that are not finished. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { Trace } from '../../sim/index.ts';
import {
  type AuthoredStep,
  narrateAll,
  readStory,
  resolveScenario,
  runScenario,
  type Scenario,
  tell,
} from '../../api/index.ts';

const story = (steps: readonly AuthoredStep[], more: Partial<Scenario> = {}): Scenario => ({
  zablab: 3,
  ensemble: { servers: 3, initLimit: 5, syncLimit: 2 },
  steps,
  until: '100s',
  ...more,
});
const start = { at: '0s', start: 'all' } as const;

function played(scenario: Scenario) {
  const resolved = resolveScenario(scenario);
  const trace = new Trace();
  const result = runScenario(resolved, { trace });
  const outagesS = result.outages.map(({ fromUs, untilUs }) =>
    Math.round(((untilUs ?? result.endedAtUs) - fromUs) / 1e6),
  );
  const lines = [...narrateAll(resolved, trace.rows())].filter(({ weight }) => weight === 'key');
  return { ...result, outagesS, text: lines.map((line) => tell(line, 'en')).join('\n') };
}

describe('after a partition', () => {
  const steps = [start, { at: '10s', partition: [[1], [2, 3]], for: '34s' }, { at: '47s', kill: 3 }] as const;

  it('dropped packets arrive with the next retransmission, and the narration says so', () => {
    const { outagesS, text, isOk } = played(story(steps));
    expect(outagesS).toEqual([0, 30]);
    expect(text).toMatch(
      /^2 still waits for 1 on the election connection: TCP retransmits the lost packets only in 2\d\.\d s$/m,
    );
    expect(isOk).toBe(true);
  });

  it('stalled packets arrive at once, as in format 1', () => {
    const stalled = played(story(steps, { network: { partitions: 'stall' } }));
    expect(stalled.outagesS).toEqual([0, 0]);
    expect(played(story(steps, { zablab: 1 })).digest).toBe(stalled.digest);
  });

  it('an outage continues until the followers are reached again', () => {
    const cut = [start, { at: '10s', partition: [[3], [1, 2]], for: '4s' }] as const;
    const { outages, elections } = played(story(cut, { ensemble: { servers: 3 }, until: '30s' }));
    expect(elections).toHaveLength(1);
    expect(outages[1]?.untilUs).toBeGreaterThan(16_000_000);
  });
});

describe('a blocked port', () => {
  it.each([false, true])('of the leader lets it win elections, and never lead (refuse: %s)', (refuse) => {
    const { elections, text } = played(
      story([{ at: '0s', blockPort: 3, port: 'quorum', refuse }, start], { until: '8s' }),
    );
    expect(elections.map(({ leader }) => leader)).not.toContain(3);
    expect(text).toContain('3 is LEADING');
    expect(text.includes('1 gives up on 3')).toBe(refuse);
  });

  it('is an outage from the moment at which it is blocked', () => {
    const { outages } = played(
      story([start, { at: '10s', blockPort: 3, port: 'quorum', for: '1s' }], { until: '20s' }),
    );
    expect(outages[1]).toMatchObject({ fromUs: 10_000_000, cause: { kind: 'quorumLost' } });
  });

  it('for elections does nothing until the leader is lost', () => {
    const blocked = { at: '5s', blockPort: [1, 2], port: 'election' } as const;
    expect(played(story([start, blocked], { until: '30s' })).outagesS).toEqual([0]);
    expect(played(story([start, blocked, { at: '10s', kill: 3 }], { until: '30s' })).outagesS).toEqual([
      0, 20,
    ]);
  });
});

describe('a name that does not resolve', () => {
  const lost = [start, { at: '0s', loseName: 'all', for: '14s' }] as const;
  // These servers need no name to bind their own ports.
  const listening = { ensemble: { servers: 3, quorumListenOnAllIPs: true } };

  it('keeps servers apart until their next retry', () => {
    expect(played(story(lost, listening)).outagesS).toEqual([26]);
  });

  it('keeps servers of 3.4.5 apart until they restart', () => {
    expect(played(story(lost, { ensemble: { servers: 3, release: '3.4.5' } })).elections).toEqual([]);
  });

  it('does not trouble servers that have the address', () => {
    expect(
      played(story([start, { at: '5s', loseName: 'all' }, { at: '40s', kill: 3 }], listening)).outagesS,
    ).toEqual([0, 0]);
  });
});

describe('a server with a wrong myid exits, and the others serve', () => {
  const zooCfg = `tickTime=2000\ninitLimit=5\nsyncLimit=2\ndataDir=/d\nclientPort=2181\n${[1, 2, 3].map((id) => `server.${id}=z${id}:2888:3888\n`).join('')}`;

  it.each([
    [
      story([
        { at: '0s', start: [1, 2] },
        { at: '1s', start: 3, myid: 2 },
      ]),
      '3 exits with code 14',
    ],
    [story([start], { ensemble: { zooCfg, myid: ['1', '2', '2'] } }), '3 exits with code 14'],
    [
      story([start], { ensemble: { zooCfg, myid: ['1', '2', '7'] } }),
      '3 refuses to start: its myid is not in the list',
    ],
  ])('%#', (scenario, line) => {
    const { text, servers } = played({ ...scenario, until: '5s' });
    expect(text).toContain(line);
    expect(servers.map(({ mode }) => mode)).toEqual(['follower', 'leader', null]);
  });
});

it('a killed process does not finish its snapshot', () => {
  const steps = [
    start,
    { at: '5s', write: { path: '/a', value: '1' } },
    { at: '9s', slowDisk: 2, latency: '12s', operations: ['save'] },
    { at: '10s', kill: 3 },
    { at: '11s', restart: [1, 2] },
  ] as const;
  expect(played(story(steps, { ensemble: { servers: 3 } }))).toMatchObject({ outagesS: [0, 13], isOk: true });
});

it.each([
  ['3.4.5', true],
  ['3.4.9', false],
  ['3.4.14', false],
  ['3.5.9', true],
] as const)('a standalone server of %s has a snapshot after its start: %s', (release, has) => {
  const steps = [
    start,
    { at: '1s', write: { path: '/a', value: '1' } },
    { at: '2s', restart: 1, release: '3.9.5' },
  ] as const;
  const { text } = played(story(steps, { ensemble: { servers: 1, standalone: true, release }, until: '5s' }));
  expect(text.includes('it has a log but no snapshot')).toBe(!has);
});

it('a leader that has decided in another round than its followers is the leader', () => {
  const { scenario } = readStory(readFileSync(new URL('late-votes.yaml', import.meta.url), 'utf8'));
  expect(played(scenario)).toMatchObject({ leader: 6, isOk: true });
});
