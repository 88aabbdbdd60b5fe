/** The lanes above the scrubber. */
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { LeadingSpan } from '../../viz/trace/overview.ts';
import type { Replay } from '../../viz/trace/replay.ts';
import { runTextOf } from '../../viz/timeline/runText.ts';
import {
  brokenRows,
  type MinimapScene,
  minimapScene,
  type Run,
  sectionsOf,
} from '../../viz/timeline/minimapScene.ts';
import { loadSpeech } from '../../viz/app/words/speech.ts';
import { execute } from '../../viz/worker/execute.ts';
import { manyTroubles } from './manyTroubles.ts';
import { replayOfRun, replayOfStory } from '../../tools/generate/gallery/replays.ts';

const speeches = [await loadSpeech('en', true), await loadSpeech('zh-CN', true)];

const WIDTH = 900;
const splitBrain = replayOfStory('split-brain');
const troubled = replayOfRun(execute(manyTroubles));
const half = replayOfStory('half-is-a-quorum');
const runs: readonly (readonly [string, Replay])[] = [
  ['split-brain', splitBrain],
  ['many troubles', troubled],
  ['half-is-a-quorum', half],
  ['standalone', replayOfStory('standalone')],
];

const allRuns = ({ leaders, outages, troubles }: MinimapScene): readonly (readonly Run[])[] => [
  leaders,
  outages,
  ...troubles.map(({ runs: spans }) => spans),
];

describe.each(runs)('the minimap of %s', (_name, replay) => {
  it.each([300, WIDTH])('lies within %d pixels, and no lane has two things in one place', (width) => {
    const scene = minimapScene(replay, width);
    for (const lane of allRuns(scene)) {
      for (const [index, { x, width: wide }] of lane.entries()) {
        expect(wide).toBeGreaterThan(0);
        expect(x).toBeGreaterThanOrEqual(0);
        expect(x + wide).toBeLessThanOrEqual(width + 2);
        expect(x).toBeGreaterThanOrEqual((lane[index - 1]?.x ?? 0) + (lane[index - 1]?.width ?? 0));
      }
    }
    for (const xs of [scene.ticks, scene.epochs].map((marks) => marks.map(({ x }) => x))) {
      expect(xs).toEqual([...new Set(xs)].sort((a, b) => a - b));
      expect(xs.every((x) => x >= 0 && x <= width)).toBe(true);
    }
  });

  it('leaves out no kind of fault, no epoch that had room, and nothing that broke', () => {
    const { troubles, epochs, violations } = minimapScene(replay, WIDTH);
    const { overview } = replay.summary;
    expect(new Set(troubles.map(({ kind }) => kind))).toEqual(
      new Set(overview.troubles.map(({ kind }) => kind)),
    );
    expect(epochs.at(-1)?.epoch).toBe(overview.epochs.at(-1)?.epoch);
    expect(violations.length > 0).toBe(brokenRows(replay.summary).length > 0);
  });

  it('has a text in both languages, with nothing missing', () => {
    const { overview } = replay.summary;
    for (const { words, tell } of speeches) {
      const own = words.rooms.runText;
      const { lanes, summary } = runTextOf(replay, own, tell);
      expect(summary).not.toMatch(/undefined|NaN/);
      const leaders = lanes.find(({ name }) => name === own.leaders);
      expect(leaders?.entries.length ?? 0).toBeGreaterThanOrEqual(overview.leading.length);
      const outages = lanes.find(({ name }) => name === own.outages);
      expect(outages?.entries.length ?? 0).toBe(replay.summary.outages.length);
      const faults = lanes.find(({ name }) => name === own.troubles);
      expect((faults?.entries.length ?? 0) + (faults?.more ?? 0)).toBe(overview.troubles.length);
    }
  });
});

describe('the lane of leaders', () => {
  it('has both where two servers are LEADING at once, however short that was', () => {
    for (const width of [200, WIDTH]) {
      const both = minimapScene(splitBrain, width).leaders.filter(({ servers }) => servers.length > 1);
      expect(both.map(({ servers }) => [...servers].sort((a, b) => a - b))).toEqual([[4, 5]]);
    }
  });

  it('distinguishes elected from established leaders', () => {
    const { leaders } = minimapScene(splitBrain, WIDTH);
    expect(leaders.map(({ servers, isEstablished }) => [servers.join(), isEstablished])).toEqual([
      ['5', false],
      ['5', true],
      ['5,4', true],
      ['4', false],
      ['4', true],
    ]);
  });

  const spans = fc
    .array(
      fc.record({
        server: fc.integer({ min: 1, max: 3 }),
        from: fc.nat(100),
        length: fc.integer({ min: 1, max: 40 }),
        isEstablished: fc.boolean(),
        isOpen: fc.boolean(),
      }),
      { maxLength: 8 },
    )
    .map((all) =>
      all.map(
        ({ server, from, length, isEstablished, isOpen }): LeadingSpan => ({
          server,
          from,
          established: isEstablished ? from + Math.floor(length / 2) : null,
          to: isOpen ? null : from + length,
          epoch: null,
        }),
      ),
    );

  it('has at every row who leads there, whatever the spans', () => {
    fc.assert(
      fc.property(spans, fc.nat(140), (leading, row) => {
        const lastRow = 140;
        const there = leading.filter(({ from, to }) => from <= row && row < (to ?? lastRow + 1));
        const section = sectionsOf(leading, lastRow).find(({ from, to }) => from <= row && row < to);
        expect([...(section?.servers ?? [])].sort((a, b) => a - b)).toEqual(
          there.map(({ server }) => server).sort((a, b) => a - b),
        );
        expect(section?.isEstablished ?? false).toBe(
          there.some(({ established }) => established !== null && established <= row),
        );
      }),
      { numRuns: 300, seed: 1 },
    );
  });
});

it('a run of a million rows with faults without end is no more than its pixels', () => {
  const lastRow = 1_000_000;
  const overview = {
    looks: [],
    leading: Array.from(
      { length: 5_000 },
      (_, k): LeadingSpan => ({
        server: 1 + (k % 5),
        from: 200 * k,
        established: 200 * k + 50,
        to: 200 * k + 150,
        epoch: k + 1,
      }),
    ),
    troubles: Array.from({ length: 20_000 }, (_, k) => ({
      kind: 'down' as const,
      servers: [1 + (k % 5)],
      from: 50 * k,
      to: 50 * k + 20,
    })),
    epochs: Array.from({ length: 5_000 }, (_, k) => ({ row: 200 * k + 20, epoch: k + 1 })),
  };
  const long: Replay = { ...splitBrain, lastRow, summary: { ...splitBrain.summary, overview } };
  const { leaders, troubles, epochs, ticks } = minimapScene(long, WIDTH);
  for (const { length } of [leaders, troubles[0]?.runs ?? [], epochs, ticks])
    expect(length).toBeLessThanOrEqual(WIDTH + 1);
  expect(troubles[0]?.signs.length).toBeLessThan(WIDTH / 13);
  expect(epochs.filter(({ label }) => label !== '').length).toBeLessThan(WIDTH / 13);
});
