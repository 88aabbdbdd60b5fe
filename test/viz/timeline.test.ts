/** The time axis and its tracks. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { LeadingSpan } from '../../viz/trace/overview.ts';
import type { Replay } from '../../viz/trace/replay.ts';
import { runTextOf } from '../../viz/timeline/runLines.ts';
import { brokenRows, sectionsOf, tracksOf } from '../../viz/timeline/timelineScene.ts';
import { timeScale, zoomed } from '../../viz/timeline/timeScale.ts';
import { english } from '../../tools/generate/gallery/allWords.ts';
import { loadSpeech } from '../../viz/words/speech.ts';
import { replayOfStory } from '../../tools/generate/gallery/replays.ts';
import { troubledReplay } from './troubledReplay.ts';

const speeches = [await loadSpeech('en', true), await loadSpeech('zh-CN', true)];

const WIDTH = 900;
const splitBrain = replayOfStory('split-brain');
const troubled = troubledReplay();
const half = replayOfStory('half-is-a-quorum');
const runs: readonly (readonly [string, Replay])[] = [
  ['split-brain', splitBrain],
  ['many troubles', troubled],
  ['half-is-a-quorum', half],
  ['standalone', replayOfStory('standalone')],
];

function tracksIn(replay: Replay, width: number) {
  const whole = { fromUs: 0, toUs: replay.summary.endedAtUs };
  const scale = timeScale(
    replay.keys.map(({ atUs }) => atUs),
    whole,
    width,
  );
  return tracksOf(replay, scale, english.rooms.minimap);
}

describe('the time axis', () => {
  const SECOND = 1_000_000;
  const moments = [0.5, 1, 1.5, 2, 61, 61.5, 62].map((seconds) => seconds * SECOND);
  const scale = timeScale(moments, { fromUs: 0, toUs: 63 * SECOND }, WIDTH);

  it('compresses a long time without a key moment, and is linear elsewhere', () => {
    expect(scale.stretches.map(({ isCompressed }) => isCompressed)).toEqual([false, true, false]);
    const widthOf = (from: number) => scale.xOf((from + 1) * SECOND) - scale.xOf(from * SECOND);
    expect([widthOf(1), widthOf(61)]).toEqual([expect.closeTo(widthOf(0)), expect.closeTo(widthOf(0))]);
    expect(widthOf(30)).toBeLessThan(widthOf(0) / 50);
    for (const us of moments) expect(scale.usAt(scale.xOf(us))).toBeCloseTo(us);
    expect(scale.ticks.slice(0, 2).map(({ label }) => label)).toEqual(['0 s', '0.5 s']);
  });

  it('zooms around a time, within the run', () => {
    const whole = { fromUs: 0, toUs: 8 * SECOND };
    expect(zoomed(whole, 2, 3 * SECOND, 8 * SECOND)).toEqual({ fromUs: SECOND, toUs: 5 * SECOND });
    expect(zoomed(whole, 2, 8 * SECOND, 8 * SECOND)).toEqual({ fromUs: 4 * SECOND, toUs: 8 * SECOND });
    expect(zoomed(whole, 0.5, 0, 8 * SECOND)).toEqual(whole);
  });
});

it('a session has a track, with marks for a disconnection, an expiry and a watch', () => {
  const signsOf = (story: string) =>
    tracksIn(replayOfStory(story), WIDTH)
      .filter(({ key }) => key.startsWith('c'))
      .map(({ name, signs }) => `${name}: ${[...new Set(signs.map(({ kind }) => kind))].join()}`);
  expect(signsOf('dead-client')).toEqual(['A: request,disconnected,expired', 'B: request,watch']);
});

describe.each(runs)('the timeline of %s', (_name, replay) => {
  it.each([300, WIDTH])('lies within %d pixels, and no track has two bars in one place', (width) => {
    for (const { bars, signs } of tracksIn(replay, width)) {
      for (const [index, { x, width: wide }] of bars.entries()) {
        expect(x + wide).toBeLessThanOrEqual(width + 1);
        expect(x).toBeGreaterThanOrEqual((bars[index - 1]?.x ?? 0) + (bars[index - 1]?.width ?? 0));
      }
      expect(signs.filter(({ x }) => x < 0 || x > width)).toEqual([]);
    }
  });

  it('has a track for each server, and leaves out no kind of fault and nothing that broke', () => {
    const tracks = tracksIn(replay, WIDTH);
    const { overview, cast } = replay.summary;
    const kinds = tracks.flatMap(({ signs }) => signs.map(({ kind }) => kind));
    expect(tracks.flatMap(({ process }) => process ?? [])).toEqual([
      ...cast.servers.map(({ id }) => id),
      ...cast.clients,
    ]);
    expect(overview.troubles.filter(({ kind }) => !kinds.includes(kind))).toEqual([]);
    expect(kinds.includes('broken')).toBe(brokenRows(replay.summary).length > 0);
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
      const both = tracksIn(splitBrain, width)[0]?.bars.filter(({ look }) => look === 'overlap');
      expect(both?.length).toBe(1);
    }
  });

  it('says who leads, and when no write can succeed', () => {
    const labels = tracksIn(splitBrain, WIDTH)[0]?.bars.map(({ look, labels: [text] }) =>
      look === 'overlap' ? look : text,
    );
    expect(labels).toEqual(['no writes', '5 leads', 'no writes', 'overlap', 'no writes', '4 leads']);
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

  it('has at every row who leads there, whatever the spans', async () => {
    await fc.assert(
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
  const times = Float64Array.from({ length: lastRow + 1 }, (_, row) => 20 * row);
  const long: Replay = {
    ...splitBrain,
    lastRow,
    columns: { ...splitBrain.columns, times },
    summary: { ...splitBrain.summary, overview },
  };
  for (const { bars, signs } of tracksIn(long, WIDTH)) {
    expect(bars.length).toBeLessThanOrEqual(WIDTH + 1);
    expect(signs.length).toBeLessThanOrEqual(WIDTH / 9 + 1);
  }
});
