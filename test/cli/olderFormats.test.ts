/** Added steps follow format 3. An older story or link whose faults cut each other short keeps its run. */
import { afterAll, expect, it } from 'vitest';
import { readStory } from '../../api/index.ts';
import { findCauses } from '../../apps/diagnose/remedies/findCause.ts';
import { measure } from '../../apps/diagnose/remedies/measure.ts';
import { readAddress, writeAddress } from '../../viz/state/address.ts';
import { runStory } from '../../viz/worker/runStory.ts';
import { folderWith, zablab } from './terminal.ts';
import { storyToLink } from '../../scenarios/story/link/storyLink.ts';

const textOf = (format: number, ...steps: readonly string[]): string =>
  `zablab: ${format}\nensemble: { servers: 3 }\nsteps: [{ at: 0s, start: all }, ${steps.join(', ')}]\n`;
const repeated = (last: string): string =>
  `zablab: 2\nensemble: { servers: 3 }\nsteps:\n  - { at: 0s, start: all }\n  - { every: 2s, times: 2, kill: leader, for: 1s }\n  - { at: 8s, pause: 1, for: 1s }\n  - ${last}\n`;
const folder = folderWith({
  'one.yaml': textOf(1, '{ at: 2s, kill: 1, for: 9s }'),
  'roles.yaml': `${textOf(2, '{ at: 2s, kill: leader, for: 60s }', '{ at: 3s, powerOff: all, for: 1s }')}until: 6s`,
  'wrong.yaml': repeated('{ at: 9s, kill: 9 }'),
  'idle.yaml': repeated('{ at: 9s, resume: 2 }'),
});
afterAll(() => folder.remove());
const typed = (...words: readonly string[]) => zablab(words, { directory: folder.path });
const olderFile = storyToLink({
  zablab: 1,
  ensemble: { servers: 3 },
  steps: [
    { at: '0s', start: 'all' },
    { at: '2s', kill: 1, for: '9s' },
  ],
});
const page = ['--page', 'https://example.org/'];
const shown = (hash: string) => runStory(readAddress(hash, '')).summary;

function hasFirstServerAt(second: number, hash: string): boolean {
  const run = runStory(readAddress(hash, '')).begin();
  run.advance(second * 1_000_000);
  return run.world.isUp(1);
}

it.each([['election', '--do', '2s kill 1 for 9s'], ['one.yaml']])(
  '--do ends no fault of %s, nor does its link',
  async (...story) => {
    const words = [...story, '--do', '3s powerOff all for 1s'];
    const { digest, warnings } = JSON.parse((await typed('run', ...words, '--json')).out) as Record<
      string,
      unknown
    >;
    expect(warnings).toEqual([]);
    const { hash } = new URL((await typed('view', ...words, ...page)).out);
    expect(shown(hash)).toMatchObject({ digest, hasWrittenEnds: false });
    expect(writeAddress(readAddress(hash, ''))).toContain('format=3');
    const older = hash.replace('&format=3', '').replace(/file=[^&]+/, `file=${olderFile}`);
    expect(shown(older).hasWrittenEnds).toBe(true);
    expect([hash, older].map((link) => hasFirstServerAt(5, link))).toEqual([false, true]);
    expect(writeAddress(readAddress(older, ''))).not.toContain('format=');
  },
);

it('a role is migrated with the seed and the settings of the command', async () => {
  const downAtEnd = async (...words: readonly string[]) => {
    const { servers } = JSON.parse((await typed('run', 'roles.yaml', '--json', ...words)).out) as {
      servers: readonly { id: number; up: boolean }[];
    };
    return servers.flatMap(({ id, up }) => (up ? [] : id));
  };
  expect(await downAtEnd()).toEqual([]);
  expect(await downAtEnd('--servers', '5')).toEqual([]);
});

it('an error and a step without an effect name their lines in the older file', async () => {
  expect((await typed('run', 'wrong.yaml')).err).toMatch(/^wrong\.yaml:7:/);
  const { code, out } = await typed('run', 'idle.yaml');
  expect([code, out]).toEqual([3, expect.stringContaining('{ at: 9s, resume: 2 }')]);
});

it('the picture shows the faults that outlast others', () => {
  const lines = ['2s delay 2>3 50ms', '3s delay 2-3 9ms for 1s', '2s kill 1', '3s powerOff 1 for 1s'];
  const { network, servers } = shown(`story=election&format=3&do=${lines.join('&do=')}`).last;
  expect(network.slow).toEqual(['2>3']);
  expect(servers[0]).toMatchObject({ isUp: false, hasPower: true });
});

it('the cause of an outage is the fault that lasts, not the one that has ended within it', () => {
  const steps = [
    '{ at: 2s, cut: [2, 3], for: 90s }',
    '{ at: 3s, partition: [[2], [1, 3]], for: 1s }',
    '{ at: 40s, kill: 1 }',
  ];
  const { scenario } = readStory(textOf(3, ...steps));
  const measured = measure(scenario, { events: 1_000_000 });
  expect(
    measured &&
      findCauses(scenario, measured, 'outage')
        .map(({ id }) => id)
        .slice(0, 2),
  ).toEqual(['line.cut', 'line.killed']);
});
