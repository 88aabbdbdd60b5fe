/** What a screen reader hears: the sentences of the terminal, with their times. */
import { describe, expect, it } from 'vitest';
import { tell } from '../../api/index.ts';
import { moment } from '../../scenarios/text/format.ts';
import type { Shown } from '../../viz/state/lab.ts';
import type { Replay } from '../../viz/trace/replay.ts';
import { rowAt } from '../../viz/trace/rows.ts';
import {
  passedBreach,
  announcementAt,
  verdictAnnouncement,
  whereAmI,
} from '../../viz/tables/why/announcements.ts';
import { loadSpeech } from '../../viz/words/speech.ts';
import { replayOfStory } from '../../tools/generate/gallery/replays.ts';

const english = await loadSpeech('en', true);
const chinese = await loadSpeech('zh-CN', true);
const shownAt = (replay: Replay, i: number): Shown => ({
  replay,
  i,
  row: rowAt(replay.store, i),
  state: replay.store.stateAfter(i),
});
const fresh = replayOfStory('fresh-five');
const broken = replayOfStory('ack-outlives-log');

describe('a step', () => {
  it('has the sentence of the terminal with its time, in both languages', () => {
    for (const line of fresh.keys) {
      const shown = shownAt(fresh, line.row);
      expect(announcementAt(shown, english)).toBe(`${moment(line.atUs)}: ${tell(line, 'en')}`);
      expect(announcementAt(shown, chinese)).toBe(`${moment(line.atUs)}：${tell(line, 'zh-CN')}`);
    }
  });

  it('before the first line says so', () => {
    const silent = { ...shownAt(fresh, 0), replay: { ...fresh, store: noLines(fresh) } };
    expect(announcementAt(silent, english)).toBe('0.000 s: Nothing has happened yet.');
  });

  it('where something broke says what', () => {
    const row = broken.summary.breach?.row ?? -1;
    expect(announcementAt(shownAt(broken, row), english)).toContain(
      '"nothing answered is lost" is violated here.',
    );
    expect(announcementAt(shownAt(broken, row - 1), english)).not.toContain('Violated');
  });
});

describe('a breach', () => {
  const row = broken.summary.breach?.row ?? -1;

  it('is called out when the cursor passes it forwards, by one row or by many', () => {
    const at = (i: number) => ({ replay: broken, i });
    expect(passedBreach(row - 1, at(row))).toBe(true);
    expect(passedBreach(0, at(broken.lastRow))).toBe(true);
    expect(passedBreach(row, at(row + 1))).toBe(false);
    expect(passedBreach(broken.lastRow, at(0))).toBe(false);
    expect(passedBreach(0, { replay: fresh, i: fresh.lastRow })).toBe(false);
  });
});

describe('where am I?', () => {
  it('is who leads and why, the last event, and the messages in flight', () => {
    const shown = shownAt(fresh, fresh.lastRow);
    expect(whereAmI(shown, english)).toBe(
      [
        'Server 3 leads epoch 1. Followed by 1, 2, 4 and 5. It has enough voters to commit writes: 3 of 5 make a quorum.',
        '9.000 s: As expected: 1, 2, 4 and 5 follow 3.',
        'No messages in flight.',
      ].join(' '),
    );
    expect(whereAmI(shown, chinese)).toContain('路上没有消息。');
  });

  it('of another run is who leads and why', () => {
    expect(verdictAnnouncement(shownAt(fresh, 0), english)).toBe(
      'Nothing has happened yet. No server has voted yet: 3 of 5 make a quorum.',
    );
  });
});

const noLines = ({ store }: Replay): Replay['store'] =>
  Object.assign(Object.create(store) as Replay['store'], { linesAt: () => ({ detail: null, key: null }) });
