/** Added steps follow format 3. A story whose faults cut each other short keeps its run, and each command warns. */
import { afterAll, expect, it } from 'vitest';
import { readStory } from '../../api/index.ts';
import { bugStories, stories } from '../../scenarios/story/builtIn/stories.ts';
import { findCauses } from '../../apps/diagnose/remedies/findCause.ts';
import { measure } from '../../apps/diagnose/remedies/measure.ts';
import { formatWarnings, upgradedWith } from '../../scenarios/run/upgraded.ts';
import { stallsByFormat } from '../../scenarios/story/migrate.ts';
import { readAddress, writeAddress } from '../../viz/state/address.ts';
import { runStory } from '../../viz/worker/runStory.ts';
import { folderWith, zablab } from './terminal.ts';
import { quickly } from '../support/amount.ts';

const textOf = (format: number, ...steps: readonly string[]): string =>
  `zablab: ${format}\nensemble: { servers: 3 }\nsteps: [{ at: 0s, start: all }, ${steps.join(', ')}]\n`;
const [long, short] = ['{ at: 2s, kill: 1, for: 9s }', '{ at: 3s, powerOff: all, for: 1s }'];
const folder = folderWith({ 'one.yaml': textOf(1, long), 'both.yaml': textOf(2, long, short) });
afterAll(() => folder.remove());
const typed = (...words: readonly string[]) => zablab(words, { directory: folder.path });
const page = ['--page', 'https://example.org/'];
const shown = (hash: string) => runStory(readAddress(hash, '')).summary;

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
    expect(shown(hash)).toMatchObject({ digest, warnings: [] });
    expect(writeAddress(readAddress(hash, ''))).toContain('format=3');
    const older = hash.replace('&format=3', '');
    expect(shown(older).digest).not.toBe(digest);
    expect(shown(older).warnings).toHaveLength(1);
    expect(writeAddress(readAddress(older, ''))).not.toContain('format=');
  },
);

it.each([
  ['run'],
  ['run', '--do', '6s kill 2'],
  ['check', '--no-built-in'],
  ['explain', '--strict'],
  ['shrink'],
  ['diagnose'],
  ['view', ...page],
])('%s warns once', async (...words) => {
  expect((await typed(...words, 'both.yaml')).err.match(/zablab: 3/g)).toHaveLength(1);
});

it('no built-in story warns', () => {
  expect(quickly(6, [...stories, ...bugStories]).flatMap(formatWarnings)).toEqual([]);
});

it('an upgraded story of format 1 still gets the note about dropped packets', () => {
  expect(stallsByFormat(upgradedWith(readStory(textOf(1, long)).scenario, [], ['3s kill 2']))).toBe(true);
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
