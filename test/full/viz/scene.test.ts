/** The picture as data: however one comes to a row, it is the same, and it says what the trace says. */
import { pairs } from 'd3';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { resolveScenario } from '../../../api/index.ts';
import { stories } from '../../../scenarios/story/builtIn/stories.ts';
import { laneBetween, pointOn } from '../../../viz/picture/lane.ts';
import { distanceBetween, type Point, seatIn } from '../../../viz/picture/ring.ts';
import { plain, type SceneOptions } from '../../../viz/picture/scene.ts';
import { cursorAtRow, type Replay, replayOf } from '../../../viz/trace/replay.ts';
import { execute } from '../../../viz/worker/execute.ts';
import { oneIn } from '../../support/amount.ts';
import { busyRun } from '../../viz/busyRun.ts';
import { manyTroubles } from '../../viz/manyTroubles.ts';
import { fullStage } from '../../viz/stage.ts';
import { ranOf, replayOfStory } from '../../../tools/generate/gallery/replays.ts';
import { type Scene, sceneAt } from '../../../viz/picture/traffic.ts';
import { expectEqual } from './expectEqual.ts';

const runs = [
  ...oneIn(8, stories).map((story) => resolveScenario(story)),
  manyTroubles,
  resolveScenario({ ...busyRun, until: '3.5s' }),
].map((scenario) => [scenario.name, ranOf(execute(scenario))] as const);
const places = (lastRow: number) => fc.array(fc.nat(lastRow), { minLength: 1, maxLength: 12 });
const anyOptions = (lastRow: number): fc.Arbitrary<SceneOptions> =>
  fc.record({
    selection: fc.option(
      fc.oneof(
        fc.record({ kind: fc.constant('process' as const), id: fc.integer({ min: 1, max: 7 }) }),
        fc.record({ kind: fc.constant('message' as const), send: fc.nat(lastRow) }),
      ),
    ),
    hasFlight: fc.boolean(),
    showsQuiet: fc.boolean(),
  });

const stages = new WeakMap<Replay, ReturnType<typeof fullStage>>();

function sceneOf(replay: Replay, i: number, options: SceneOptions = plain): Scene {
  const stage = stages.get(replay) ?? fullStage(replay);
  stages.set(replay, stage);
  return sceneAt(stage, cursorAtRow(replay, i), options);
}

/** Whether the straight way from `a` to `b` crosses a path of straight lines. */
function crosses(path: string, a: Point, b: Point): boolean {
  const turn = (p: Point, q: Point, r: Point) =>
    Math.sign((q.x - p.x) * (r.y - p.y) - (q.y - p.y) * (r.x - p.x));
  const pointOf = (text: string): Point => ({ x: Number(text.split(',')[0]), y: Number(text.split(',')[1]) });
  return path
    .split('M')
    .flatMap((line) => pairs(line.split('L').map(pointOf)))
    .some(([c, d]) => turn(a, b, c) !== turn(a, b, d) && turn(c, d, a) !== turn(c, d, b));
}

describe.each(runs)('the picture of %s', (_name, ran) => {
  const replay = replayOf(ran);
  const { pace, lastRow, store, columns } = replay;
  const stage = fullStage(replay);

  it('is the same however one came to the row', async () => {
    await fc.assert(
      fc.property(places(lastRow), anyOptions(lastRow), (visited, options) => {
        for (const i of visited) sceneAt(stage, cursorAtRow(replay, i), options);
        const last = visited.at(-1) ?? 0;
        expectEqual(
          sceneAt(stage, cursorAtRow(replay, last), options),
          sceneOf(replayOf(ran), last, options),
        );
      }),
      { numRuns: 5, seed: 1 },
    );
  });

  it('shows the same state after a step forth and back, and after a step back and forth', () => {
    const stride = Math.max(1, Math.floor(lastRow / 120));
    for (let i = 1; i < lastRow; i += stride) {
      const here = store.stateAfter(i);
      store.stateAfter(i + 1);
      expectEqual(store.stateAfter(i), here);
      store.stateAfter(i - 1);
      expectEqual(store.stateAfter(i), here);
    }
  });

  it('has every message on its lane, between its two ends', async () => {
    await fc.assert(
      fc.property(fc.double({ min: 0, max: 1, noNaN: true }), anyOptions(lastRow), (share, options) => {
        const { messages, seats } = sceneAt(stage, pace.cursorAt(share * pace.lengthMs), options);
        for (const mark of messages) {
          const from = seatIn(seats, mark.from);
          const to = seatIn(seats, mark.to);
          expect(mark.progress).toBeGreaterThanOrEqual(0);
          expect(mark.progress).toBeLessThanOrEqual(1);
          expect(distanceBetween(mark, pointOn(laneBetween(from, to), mark.progress))).toBeLessThan(0.001);
          expect(distanceBetween(mark, from) + distanceBetween(mark, to)).toBeLessThan(
            1.1 * distanceBetween(from, to),
          );
        }
      }),
      { numRuns: 40, seed: 1 },
    );
  });

  it('never moves a message back while time advances', () => {
    const before = new Map<string, number>();
    for (let ms = 0; ms <= pace.lengthMs; ms += pace.lengthMs / 150) {
      for (const { key, progress } of sceneAt(stage, pace.cursorAt(ms)).messages) {
        expect(progress).toBeGreaterThanOrEqual(before.get(key) ?? 0);
        before.set(key, progress);
      }
    }
  });

  it('never draws a message on the far side of the wall that stops it', () => {
    const stride = Math.max(1, Math.floor(lastRow / 40));
    for (let i = 0; i <= lastRow; i += stride) {
      const { messages, sides, seats, wall } = sceneAt(stage, cursorAtRow(replay, i));
      const sideOf = (id: number) => sides.findIndex(({ members }) => members.includes(id));
      for (const { isWaiting, from, to, ...place } of messages) {
        if (!isWaiting || sideOf(from) === sideOf(to)) continue;
        expect(crosses(wall?.path ?? '', seatIn(seats, from), place)).toBe(false);
        // The measure can fail: the receiver is behind the wall.
        const isAmongServers = sideOf(from) >= 0 && sideOf(to) >= 0;
        expect(!isAmongServers || crosses(wall?.path ?? '', seatIn(seats, from), seatIn(seats, to))).toBe(
          true,
        );
      }
    }
  });

  it('has finite numbers, and of each server a sign that is not a colour', () => {
    const stride = Math.max(1, Math.floor(lastRow / 40));
    for (let i = 0; i <= lastRow; i += stride) {
      const scene = sceneAt(stage, { i, us: columns.times[i] ?? 0 });
      expect(JSON.stringify(scene)).not.toMatch(/NaN|Infinity/);
      for (const { path, outline } of scene.servers) expect([path, outline]).not.toContain('');
      for (const { turn } of scene.timers) expect(turn >= 0 && turn <= 1).toBe(true);
    }
  });

  it.each([900, 570])('keeps everything within a frame %i wide, and no two cells overlap', (width) => {
    const { frame, servers, clients, sides, plates } = sceneAt(
      fullStage(replay, { width, height: 560 }),
      cursorAtRow(replay, lastRow),
    );
    const isWithin = (x: number, y: number, halfWidth: number, halfHeight: number) => {
      expect(x - halfWidth).toBeGreaterThanOrEqual(frame.x - 0.01);
      expect(x + halfWidth).toBeLessThanOrEqual(frame.x + frame.width + 0.01);
      expect(y - halfHeight).toBeGreaterThanOrEqual(frame.y);
      expect(y + halfHeight).toBeLessThanOrEqual(frame.y + frame.height);
    };
    const cells = plates.flatMap((plate) =>
      plate.cells.map((cell) => ({ ...cell, x: plate.x + cell.x + cell.width / 2, y: plate.y + cell.y })),
    );
    for (const { x, y, radius } of servers) isWithin(x, y, radius, radius);
    for (const cell of cells) isWithin(cell.x, cell.y, cell.width / 2, cell.height / 2);
    for (const { x, y, radius } of clients) isWithin(x, y + 20, radius, radius);
    for (const { label } of sides) isWithin(label.x, label.y, 0, 24);
    const overlapping = cells.filter((a) =>
      cells.some(
        (b) =>
          a !== b &&
          2 * Math.abs(a.x - b.x) < a.width + b.width &&
          2 * Math.abs(a.y - b.y) < a.height + b.height,
      ),
    );
    expect(overlapping).toEqual([]);
  });
});

describe('the picture shows what the trace says', () => {
  it('crowns the server that the model names, and none before: with an open crown until it is established', () => {
    const replay = replayOfStory('fresh-five');
    const [decision] = replay.summary.leaders;
    expect(decision?.leader).toBe(3);
    const crownsAt = (i: number) =>
      sceneOf(replay, i).servers.flatMap(({ id, crown, isHollow }) =>
        crown === null ? [] : [[id, crown, isHollow]],
      );
    const established = replay.keys.find(({ id }) => id === 'line.leaderEstablished')?.row ?? 0;
    expect(crownsAt((decision?.row ?? 0) - 1)).toEqual([]);
    expect(crownsAt(decision?.row ?? 0)).toEqual([[3, 'open', true]]);
    expect(crownsAt(established - 1)).toEqual([[3, 'open', true]]);
    expect(crownsAt(replay.lastRow)).toEqual([[3, 'full', false]]);
  });

  it('strikes the crown of a leader that its quorum has left, while another is elected', () => {
    const replay = replayOfStory('split-brain');
    const crowns = replay.keys.map(({ row }) =>
      sceneOf(replay, row)
        .servers.map(({ crown }) => crown ?? '-')
        .join(' '),
    );
    expect(crowns).toContain('- - - open deserted');
    expect(crowns.at(-1)).toBe('- - - full -');
  });

  it('draws a server hollow until it serves', () => {
    const replay = replayOfStory('one-write');
    const seen = new Set<string>();
    for (let i = 0; i <= replay.lastRow; i++) {
      for (const mark of sceneOf(replay, i).servers) seen.add(`${mark.look} ${mark.isHollow}`);
    }
    expect([...seen].sort()).toEqual([
      'ABSENT false',
      'FOLLOWING false',
      'FOLLOWING true',
      'LEADING false',
      'LEADING true',
      'LOOKING false',
    ]);
  });

  it('keeps the ring as it is where clients are, and shows what becomes of their requests', () => {
    const replay = replayOfStory('one-write');
    const at = (i: number) => sceneOf(replay, i);
    const lowest = Math.max(...at(0).servers.map(({ y, radius }) => y + radius));
    expect(at(0).clients.every(({ y, radius }) => y - radius > lowest)).toBe(true);
    const outcomes = Array.from({ length: replay.lastRow + 1 }, (_, i) => at(i).clients[0]?.outcome);
    expect([...new Set(outcomes)]).toEqual(['idle', 'waits', 'answered']);
  });

  it('names the sides of a partition and which of them is a quorum', () => {
    const replay = replayOfStory('healed-partition');
    const scenes = replay.keys.map(({ row }) => sceneOf(replay, row));
    const split = scenes.find(({ sides }) => sides.some(({ hasQuorum }) => hasQuorum));
    expect(split?.sides.map(({ members, hasQuorum }) => [members, hasQuorum])).toEqual([
      [[1, 2], false],
      [[3, 4, 5], true],
    ]);
    // The wall stands for the six links between the sides.
    expect([split?.wall === null, split?.links]).toEqual([false, []]);
    expect(scenes.at(-1)?.sides).toEqual([]);
  });

  it('draws observers as hexagons while they look for a leader, too: circles vote', () => {
    const replay = replayOfStory('observers');
    const { servers } = sceneOf(replay, replay.lastRow);
    expect(servers.filter(({ look }) => look === 'LOOKING').map(({ id, shape }) => [id, shape])).toEqual([
      [2, 'circle'],
      [4, 'hexagon'],
      [5, 'hexagon'],
    ]);
    expect(replay.summary.cast.quorum.voters).toEqual([1, 2, 3]);
  });

  it('shows a server that was not started, one that looks, and one that decided', () => {
    const replay = replayOfStory('fresh-five');
    const looksAt = (i: number) => sceneOf(replay, i).servers.map(({ look }) => look);
    expect(looksAt(0)).toEqual(['ABSENT', 'ABSENT', 'ABSENT', 'ABSENT', 'ABSENT']);
    const [row] = replay.summary.leaders.map((from) => from.row);
    expect(looksAt(row ?? 0).slice(2)).toEqual(['LEADING', 'ABSENT', 'ABSENT']);
    expect(looksAt(replay.lastRow)).toEqual(['FOLLOWING', 'FOLLOWING', 'LEADING', 'FOLLOWING', 'FOLLOWING']);
  });
});
