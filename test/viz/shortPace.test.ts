/** "Key moments" plays a long run in a quarter of a minute, and rests where something happens. */
import { describe, expect, it } from 'vitest';
import { chiefMoments, shortPaceOf } from '../../viz/trace/shortPace.ts';
import { replayOfStory } from '../../tools/generate/gallery/replays.ts';

describe('key moments only', () => {
  const replay = replayOfStory('split-brain');
  const { columns, keys, pace } = replay;
  const short = shortPaceOf(replay);
  const moments = chiefMoments(replay);

  it('turns minutes into fifteen seconds', () => {
    expect(pace.lengthMs).toBeGreaterThan(150_000);
    expect(short.lengthMs).toBeGreaterThan(10_000);
    expect(short.lengthMs).toBeLessThan(16_000);
  });

  it('rests where a leader begins and ends, the network is cut and repaired, and a client is answered', () => {
    const rowsOf = (id: string) => keys.filter((key) => key.id === id).map(({ atUs }) => atUs);
    const times = moments.map((row) => columns.times[row] ?? 0);
    const expected = ['line.leaderActive', 'line.partitioned', 'line.steppedDown', 'line.healed'];
    for (const atUs of [...expected, 'line.clientAnswered'].flatMap(rowsOf))
      expect(
        times.some((us) => Math.abs(us - atUs) <= 20_000),
        `${atUs}`,
      ).toBe(true);
  });

  it('has each chief moment on the screen for at least 0.4 s', () => {
    for (const row of moments) {
      const place = short.msAt({ i: row, us: columns.times[row] ?? 0 });
      expect(short.cursorAt(place + 1).i).toBe(row);
      expect(short.cursorAt(place + 400).i).toBe(row);
    }
  });
});
