/** Drawn stories: each is valid, and has no faults in its second act. */
import { describe, expect, it } from 'vitest';
import type { ClientCommand } from '../../../model/index.ts';
import { type ResolvedScenario, resolveScenario, type Scenario, seedOfCase } from '../../../api/index.ts';
import { checkScenario } from '../../../scenarios/story/shape/checkScenario.ts';
import { drawStory } from '../../../search/fuzz/drawStory.ts';
import { drawSwarm, type Swarm } from '../../../search/fuzz/swarm.ts';
import { isMixed, type ProfileName, profileNames, searchNames } from '../../../search/fuzz/swarmSettings.ts';

interface Drawn {
  readonly swarm: Swarm;
  readonly story: Scenario;
  readonly resolved: ResolvedScenario;
}

function draw(profile: ProfileName, index: number): Drawn {
  const seed = seedOfCase(profile, index);
  const swarm = drawSwarm({ profile }, seed);
  const story = drawStory(swarm, seed);
  return { swarm, story, resolved: resolveScenario(story) };
}

const drawn = Object.fromEntries(
  profileNames.map((profile) => [
    profile,
    Array.from({ length: profile === 'all' ? 400 : 150 }, (_, index) => draw(profile, index)),
  ]),
);
const of = (profile: ProfileName): readonly Drawn[] => drawn[profile] ?? [];

describe.each(profileNames)('stories of %s', (profile) => {
  it('are valid, also after writing and reading them', () => {
    for (const { story } of of(profile)) checkScenario(JSON.parse(JSON.stringify(story)));
  });

  it.each(isMixed(profile) ? (['swarm'] as const) : searchNames)(
    'are valid with the search %s and each number of servers',
    (search) => {
      for (let index = 0; index < 45; index++) {
        const seed = seedOfCase(search, index);
        const story = drawStory(drawSwarm({ profile, search, servers: 1 + (index % 9) }, seed), seed);
        expect(() => resolveScenario(story), seed).not.toThrow();
      }
    },
  );

  it('are in the current format', () => {
    expect(new Set(of(profile).map(({ story }) => story.zablab))).toEqual(new Set([3]));
  });

  it('depend only on their seed', () => {
    expect(draw(profile, 7).story).toEqual(of(profile)[7]?.story);
    expect(of(profile)[8]?.story).not.toEqual(of(profile)[7]?.story);
  });

  it('have no faults in the second act: steps after settle wait for an event or are requests', () => {
    for (const { swarm, resolved } of of(profile)) {
      const settleUs = swarm.busyMs * 1_000;
      const { steps, untilUs } = resolved.run;
      let previousUs: number | null = 0;
      for (const { moment, action } of steps) {
        const startUs: number | null =
          moment.kind === 'at'
            ? moment.us
            : moment.kind === 'every'
              ? moment.fromUs + (moment.times - 1) * moment.us
              : moment.kind === 'then' && previousUs !== null
                ? previousUs + moment.us
                : null;
        previousUs = startUs;
        if (startUs === null || action.do !== 'fault' || action.fault.kind === 'command') continue;
        expect(startUs).toBeLessThanOrEqual(settleUs);
        expect(startUs).toBeLessThan(untilUs);
      }
    }
  });
});

/** Steps that each profile must draw. */
const vocabulary: Readonly<
  Record<Exclude<ProfileName, 'everything' | 'all' | 'reconfig'>, readonly string[]>
> = {
  'split-brain': ['partition', 'bridge', 'ring', 'majoritiesRing', 'cut', 'flap', 'pause', 'reset', 'settle'],
  elections: ['restart', 'kill', 'pause', 'clock', 'hold', 'delay', 'cut', 'flap', 'reset', 'settle'],
  recovery: ['kill', 'powerOff', 'restart', 'partition', 'hold', 'reset', 'settle'],
  disk: ['disk', 'powerOff', 'kill', 'settle'],
  network: [
    'forget',
    'loss',
    'move',
    'cut',
    'flap',
    'reset',
    'delay',
    'kill',
    'powerOff',
    'restart',
    'settle',
  ],
  sessions: [
    'command',
    'partition',
    'pause',
    'kill',
    'restart',
    'powerOff',
    'forget',
    'loss',
    'disk',
    'settle',
  ],
  writes: [
    'partition',
    'bridge',
    'ring',
    'majoritiesRing',
    'cut',
    'flap',
    'pause',
    'reset',
    'restart',
    'kill',
    'clock',
    'hold',
    'delay',
    'powerOff',
    'disk',
    'settle',
  ],
};

describe('the disturbances', () => {
  it.each(profileNames)('of %s are all drawn', (profile) => {
    const used = new Set(
      of(profile).flatMap(({ resolved }) =>
        resolved.run.steps.flatMap(({ action }) => (action.do === 'fault' ? [action.fault.kind] : [])),
      ),
    );
    const wanted =
      profile === 'all'
        ? Object.values(vocabulary).flat()
        : profile === 'reconfig'
          ? ['command', 'kill', 'powerOff', 'restart', 'partition', 'pause', 'disk']
          : vocabulary[profile === 'everything' ? 'writes' : profile];
    expect(wanted.filter((kind) => !used.has(kind as never))).toEqual([]);
  });

  it.each([
    ['split-brain', ['disk', 'clock', 'hold', 'forget', 'loss', 'move']],
    ['elections', ['disk', 'forget', 'loss', 'move']],
    ['recovery', ['disk', 'clock', 'forget', 'loss', 'move']],
    ['disk', ['cut', 'pause', 'clock', 'hold', 'forget', 'loss', 'move']],
    ['network', ['disk', 'clock', 'pause']],
    ['writes', ['forget', 'loss', 'move']],
  ] as const)('of %s leave out %j, sessions and changes of the members', (profile, others) => {
    const used = of(profile).flatMap(({ resolved }) =>
      resolved.run.steps.flatMap(({ action }) => (action.do === 'fault' ? [action.fault.kind] : [])),
    );
    expect(others.filter((kind) => used.includes(kind))).toEqual([]);
    expect(of(profile).filter(({ swarm }) => (swarm.znodes ?? swarm.spare) !== undefined)).toEqual([]);
  });

  it('of disks: all profiles have slow, failing and full disks, only some have damaged ones', () => {
    const disks = (profile: ProfileName): ReadonlySet<string> =>
      new Set(
        of(profile).flatMap(({ resolved }) =>
          resolved.run.steps.flatMap(({ action }) =>
            action.do === 'fault' && action.fault.kind === 'disk' ? [action.fault.disk.kind] : [],
          ),
        ),
      );
    expect([...disks('everything')].toSorted()).toEqual(['fail', 'fill', 'free', 'repair', 'slow']);
    expect([...disks('disk')].toSorted()).toEqual(['fail', 'fill', 'flip', 'free', 'repair', 'slow', 'wipe']);
  });

  it('of sessions come to clients that ask for everything there is', () => {
    const asked = new Set<string>();
    for (const { resolved } of of('sessions')) {
      for (const { action } of resolved.run.steps) {
        if (action.do !== 'fault' || action.fault.kind !== 'command') continue;
        const command = action.fault.command as ClientCommand;
        if (command.do !== 'ask') continue;
        for (const request of command.requests)
          asked.add('flags' in request ? `${request.type} ${request.flags}` : request.type);
      }
    }
    const creations = ['create2 0', 'create2 1', 'create2 2', 'create2 3', 'createContainer 4'];
    const others = ['createTTL 5', 'createTTL 6', 'setData', 'delete', 'multi', 'getData', 'getChildren'];
    const watching = ['exists', 'addWatch', 'sync', 'closeSession'];
    expect([...asked].toSorted()).toEqual([...creations, ...others, ...watching].toSorted());
  });

  it('can aim at the leader and at events', () => {
    const texts = JSON.stringify(of('everything').map(({ story }) => story.steps));
    for (const word of [
      '"leader"',
      '"a follower"',
      'leaderEstablished by',
      'appended by',
      'ackEpochSent',
      '"torn"',
    ])
      expect(texts).toContain(word);
  });
});
