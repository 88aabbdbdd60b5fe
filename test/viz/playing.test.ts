/** The player: one motion and then it waits, or with all traffic a cursor that flows. */
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { replayOfStory } from '../../tools/generate/gallery/replays.ts';
import { readAddress } from '../../viz/state/address.ts';
import { Playing } from '../../viz/state/playing.ts';
import { Seeker } from '../../viz/state/seeker.ts';
import { labState } from '../../viz/state/state.ts';
import { cursorAtRow } from '../../viz/trace/replay.ts';
import { loadSpeech } from '../../viz/words/speech.ts';

const speech = await loadSpeech('en', false);

/** Frames of the screen, drawn when the test says so. */
const frames = new Map<number, FrameRequestCallback>();
let [nowMs, handles] = [0, 0];

beforeEach(() => {
  frames.clear();
  vi.spyOn(performance, 'now').mockImplementation(() => nowMs);
  vi.stubGlobal('matchMedia', () => ({ matches: false }));
  vi.stubGlobal(
    'requestAnimationFrame',
    (frame: FrameRequestCallback) => frames.set(++handles, frame) && handles,
  );
  vi.stubGlobal('cancelAnimationFrame', (handle: number) => frames.delete(handle));
});
afterEach(() => {
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

function wait(ms: number): void {
  for (const end = nowMs + ms; nowMs < end;) {
    nowMs += 100;
    const due = [...frames.values()];
    frames.clear();
    for (const frame of due) frame(nowMs);
  }
}

function playerOf(hash: string) {
  const state = labState(readAddress(hash, 'fresh-five'), speech);
  state.replay.value = replayOfStory('fresh-five');
  const playing = new Playing(state, new Seeker(state, () => undefined));
  return {
    ...state,
    director: playing.director,
    move: playing.move.bind(playing),
    ends: state.motions.value.map(({ to }) => to),
  };
}

describe('motion by motion', () => {
  it('Next plays one motion and waits; pressed meanwhile, it ends that motion', () => {
    const { cursor, flown, move, ends } = playerOf('#story=fresh-five');
    move('stepForward');
    wait(60_000);
    expect([cursor.value.i, flown.value]).toEqual([ends[0], 1]);
    move('stepForward');
    wait(200);
    expect([flown.value > 0 && flown.value < 1, cursor.value.i < (ends[1] ?? 0)]).toEqual([true, true]);
    move('stepForward');
    wait(60_000);
    expect(cursor.value.i).toBe(ends[1]);
  });

  it('Back goes to the motion before', () => {
    const { cursor, move, ends } = playerOf('#story=fresh-five');
    move('toEnd');
    move('stepBack');
    move('stepBack');
    expect(cursor.value.i).toBe(ends.at(-2));
  });

  it('the outcome of an action takes under five seconds with all its motions, and Back gives each of them', () => {
    const { cursor, playing, motion, wordsShown, director, move, ends } = playerOf('#story=fresh-five');
    const seen = new Set<number | undefined>();
    motion.subscribe((one) => seen.add(one?.to));
    wordsShown.value = 25;
    director.hurryTo(ends[12] ?? 0);
    wait(4_500);
    expect([playing.value, cursor.value.i]).toEqual([null, ends[12]]);
    expect(ends.filter((end) => seen.has(end))).toEqual(ends.slice(0, 13));
    move('stepBack');
    expect(cursor.value.i).toBe(ends[11]);
  });

  it('Play shows all motions, and stops at the end', () => {
    const { cursor, playing, replay, move } = playerOf('#story=fresh-five');
    move('play');
    wait(3_000);
    expect(playing.value).toBe('forwards');
    wait(30_000);
    expect([playing.value, cursor.value.i]).toEqual([null, replay.value?.lastRow]);
  });

  it.each([
    [5, 1],
    [20, 0],
  ])('Play leaves time to read: after 3 s with captions of %i words it is at motion %i', (words, index) => {
    const { cursor, wordsShown, move, ends } = playerOf('#story=fresh-five');
    wordsShown.value = words;
    move('play');
    wait(3_000);
    expect(cursor.value.i).toBe(ends[index]);
  });
});

it('with all traffic the cursor moves with the frames of the screen, until it is stopped', () => {
  const { cursor, playing, move } = playerOf('#story=fresh-five&traffic=1');
  move('play');
  wait(100);
  const { i } = cursor.value;
  expect([playing.value, i > 0]).toEqual(['forwards', true]);
  move('play');
  wait(100);
  expect([playing.value, cursor.value.i]).toEqual([null, i]);
});

it.each(['0', '1'])(
  'stops when another run is shown, and leaves its cursor where it came (traffic=%s)',
  (traffic) => {
    const { replay, cursor, playing, move } = playerOf(`#story=fresh-five&traffic=${traffic}`);
    move('play');
    wait(100);
    const other = replayOfStory('observers');
    replay.value = other;
    cursor.value = cursorAtRow(other, 5);
    wait(5_000);
    expect([playing.value, cursor.value.i]).toEqual([null, 5]);
  },
);
