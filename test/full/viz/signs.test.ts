/** The player of each stored failure: its list, and the signs of each of its steps against the simulated state. */
import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { readStory } from '../../../api/index.ts';
import { storyToLink } from '../../../scenarios/story/link/storyLink.ts';
import { countedUntil, inBoth } from '../../../viz/picture/quorumMarks.ts';
import { endOfMotion, motionsIn } from '../../../viz/state/motionsShown.ts';
import { causesOfTrouble, explainBreach } from '../../../viz/worker/explanation.ts';
import { runStory } from '../../../viz/worker/runStory.ts';
import { oneIn } from '../../support/amount.ts';
import { given } from '../../support/given.ts';
import { falseNumbers } from '../../viz/falseNumbers.mjs';
import { layersOf, replayOfLongRun } from '../../viz/motionFaults.ts';

function played(text: string) {
  const source = { kind: 'file', link: storyToLink(readStory(text).scenario) } as const;
  const executed = runStory({ source, seed: null, settings: {}, interventions: [] });
  const { breach } = executed.summary;
  const explained = breach && explainBreach(executed, breach);
  const replay = replayOfLongRun(executed);
  const layers = layersOf(replay);
  const causes = (explained?.causes ?? causesOfTrouble(executed))?.en ?? [];
  const all = motionsIn(replay, layers, explained, [], causes);
  const rests = causes.map((cause) => endOfMotion(all, cause));
  return {
    executed,
    replay,
    layers,
    explained,
    causes,
    rests,
    motions: all.filter(({ to }) => rests.includes(to)),
  };
}

it.each(
  oneIn(
    6,
    readdirSync('test/failures').filter((name) => name.endsWith('.yaml')),
  ),
)('%s', (name) => {
  const failure = played(readFileSync(`test/failures/${name}`, 'utf8'));
  expect(falseNumbers(failure).wrong).toEqual([]);
  expect(failure.causes.at(-1)?.kind).toBe('harm');
  // Next lands on the event that the line names, or on the arrival of its messages.
  const { causes, rests, replay } = failure;
  const isLate = ({ row }: { row: number }, at: number): boolean =>
    given(replay.columns.times[given(rests[at])]) - given(replay.columns.times[row]) > 300_000;
  expect(causes.filter(isLate)).toEqual([]);
});

it('a lost write is its argument, with the wrong vote, the faults, and the server that is in both quorums', () => {
  const { causes, explained, replay } = played(`zablab: 3
ensemble:
  servers: [{ id: 1, zxid: '1.1' }, { id: 2, zxid: '1.1' }, { id: 3, zxid: '1.1', currentEpoch: 2 }]
  variants: [vote-ignores-zxid]
steps:
  - { at: 0s, start: [1, 2] }
  - { at: 2s, write: { through: 2, path: /x, value: '1' } }
  - { at: 3s, kill: 2 }
  - { at: 4s, start: 3 }
until: 10s`);
  expect(causes.map(({ kind }) => kind).join(' ')).toBe('step held step step origin held broken held harm');
  expect(causes[4]?.text).toMatch(/1 changed its vote/);
  const sharedAt = (row: number) => inBoth(countedUntil(row, explained));
  expect([sharedAt(given(causes[1]).row), sharedAt(replay.lastRow)]).toEqual([null, [1]]);
});

it('both halves are a quorum if half is enough, and they share no server', () => {
  const failure = played(`zablab: 3
ensemble: { servers: 4, tickTime: 500, variants: [half-is-a-quorum] }
steps:
  - { at: 0s, start: all }
  - { at: 2s, partition: [[1, 2], [3, 4]] }
  - { at: 8s, write: { through: 4, path: /x, value: '1' } }
until: 10s`);
  expect(falseNumbers(failure).wrong).toEqual([]);
  expect(inBoth(given(failure.explained).quorums)).toEqual([]);
});

it('an outage is dated by its beginning, and a restart is never left out for a wait or a repair', () => {
  const { causes, explained } = played(`zablab: 3
ensemble: { servers: 3, spare: [4, 5, 6] }
bugs: as-released
steps:
  - { at: 0s, start: all }
  - { at: 10s, start: [4, 5, 6] }
  - { at: 20s, reconfig: { members: [4, 5, 6], through: 3, by: 1 } }
  - { after: configurationActivated by 3 with source commit, restart: [5, 6] }
until: 161s`);
  expect(explained?.title?.en).toBe('Outage');
  expect(causes.find(({ text }) => text.includes('no write can succeed'))?.atUs).toBeLessThan(21_000_000);
  expect(causes.map(({ text }) => text)).toContain('5 restarts; the same for 6');
});
