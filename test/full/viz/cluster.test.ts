/** The painter of the picture: what it draws does not depend on what it drew before, and it writes only what has changed. */
import { maxIndex } from 'd3';
import { parseHTML } from 'linkedom';
import { describe, expect, it } from 'vitest';
import { resolveScenario } from '../../../api/index.ts';
import { legendOf } from '../../../viz/picture/legendEntries.ts';
import { sidesText } from '../../../viz/picture/partition.ts';
import { pictureIn } from '../../../viz/picture/painter.ts';
import { plain, type SceneOptions } from '../../../viz/picture/scene.ts';
import { processNames } from '../../../viz/picture/serverText.ts';
import { clientRow, messageRows, serverRow } from '../../../viz/tables/servers/serverRows.ts';
import { kindAt } from '../../../viz/trace/columns.ts';
import { cursorAtRow, type Replay } from '../../../viz/trace/replay.ts';
import { rowAt } from '../../../viz/trace/rows.ts';
import { execute } from '../../../viz/worker/execute.ts';
import { chinese } from '../../../tools/generate/gallery/allWords.ts';
import type { Words } from '../../../viz/words/words.ts';
import { english } from '../../../tools/generate/gallery/allWords.ts';
import { busyRun } from '../../viz/busyRun.ts';
import { manyTroubles } from '../../viz/manyTroubles.ts';
import { allLayers, fullStage } from '../../viz/stage.ts';
import { replayOfRun, replayOfStory } from '../../../tools/generate/gallery/replays.ts';
import { drawWhole, paintTraffic, sceneAt } from '../../../viz/picture/traffic.ts';

const troubles = replayOfRun(execute(manyTroubles));
const split = replayOfStory('split-brain');
const fresh = replayOfStory('fresh-five');

/** @returns The row at which most messages are drawn, as far as one looks. */
function busiestRow(replay: Replay): number {
  const stage = fullStage(replay);
  const rows = Array.from({ length: Math.floor(replay.lastRow / 50) }, (_, k) => k * 50);
  return 50 * maxIndex(rows, (i) => sceneAt(stage, cursorAtRow(replay, i)).messages.length);
}

/** A picture in a document without a browser. */
function easel(replay: Replay) {
  const { document } = parseHTML('<html><body></body></html>');
  const svg = document.createElementNS('http://www.w3.org/2000/svg', 'svg');
  const picture = pictureIn(svg);
  const stage = fullStage(replay);
  return {
    svg,
    draw: (i: number, options: SceneOptions = plain) => {
      const scene = sceneAt(stage, cursorAtRow(replay, i), options);
      drawWhole(picture, scene, stage.words);
    },
    move: (us: number, i: number) => paintTraffic(picture, sceneAt(stage, { i, us })),
  };
}

/** Attributes and texts that are written while something happens. */
function writesDuring(svg: SVGSVGElement, act: () => void): readonly string[] {
  const writes: string[] = [];
  for (const element of [svg, ...svg.querySelectorAll('*')]) {
    const set = element.setAttribute.bind(element);
    element.setAttribute = (name, value) => {
      writes.push(name);
      set(name, value);
    };
  }
  act();
  return writes;
}

const rowOf = ({ keys }: Replay, id: Replay['keys'][number]['id']): number =>
  keys.find((key) => key.id === id)?.row ?? -1;

describe('the painter', () => {
  it('draws the same whatever it drew before', () => {
    const used = easel(troubles);
    const { lastRow } = troubles;
    const selection = { kind: 'process', id: 2 } as const;
    const stride = Math.floor(lastRow / 15);
    for (let i = 0; i <= lastRow; i += stride) {
      used.draw((i * 7_919) % lastRow, { ...plain, hasFlight: false });
      used.draw(i, { ...plain, selection });
      const unused = easel(troubles);
      unused.draw(i, { ...plain, selection });
      expect(used.svg.outerHTML.split('<')).toEqual(unused.svg.outerHTML.split('<'));
    }
  });

  const busy = replayOfRun(execute(resolveScenario({ ...busyRun, until: '3.5s' })));
  /** Where most is on its way. */
  const busiest = busiestRow(busy);

  it('writes nothing where nothing has changed, and only what moves where only time has advanced', () => {
    const { svg, draw, move } = easel(busy);
    draw(busiest);
    expect(svg.querySelectorAll('.message').length).toBeGreaterThanOrEqual(60);
    expect(writesDuring(svg, () => draw(busiest))).toEqual([]);
    const us = busy.columns.times[busiest] ?? 0;
    const moved = new Set(writesDuring(svg, () => move(us + 20_000, busiest)));
    expect([...moved].sort()).toEqual(['d', 'stroke-dasharray', 'transform']);
  });

  it('makes few elements, sixty messages or not', () => {
    const { svg, draw } = easel(busy);
    draw(busiest);
    expect(svg.querySelectorAll('*').length).toBeLessThan(720);
  });
});

describe('the picture', () => {
  const stages = new Map([split, troubles, fresh].map((replay) => [replay, fullStage(replay)]));
  const at = (replay: Replay, i: number, options: Partial<SceneOptions> = {}) =>
    sceneAt(stages.get(replay) ?? fullStage(replay), cursorAtRow(replay, i), { ...plain, ...options });

  it('has a wall between the sides of a partition, at which one message of each lane waits', () => {
    const before = at(split, rowOf(split, 'line.partitioned') - 1);
    expect(before.wall).toBeNull();
    const later = at(split, rowOf(split, 'line.epochProposed'));
    const { i, replay } = { i: rowOf(split, 'line.epochProposed'), replay: split };
    const sideOf = (id: number) => later.sides.findIndex(({ members }) => members.includes(id));
    const across = replay.store
      .stateAfter(i)
      .network.inFlight.filter(({ from, to }) => from <= 5 && to <= 5 && sideOf(from) !== sideOf(to));
    expect(later.wall).not.toBeNull();
    expect(across.length).toBeGreaterThan(0);
    expect(later.links.filter(({ cross }) => cross !== null)).toEqual([]);
    const small = later.messages.filter(({ isWaiting }) => isWaiting);
    const lanes = small.map(({ from, to }) => `${from}>${to}`);
    expect(new Set(lanes).size).toBe(lanes.length);
  });

  it('keeps the labels of sides apart from each other', () => {
    for (const replay of [split, troubles]) {
      for (let i = 0; i <= replay.lastRow; i += 50) {
        const places = at(replay, i).sides.map(({ label }) => label);
        for (const a of places)
          for (const b of places)
            expect(a === b || Math.abs(a.x - b.x) >= 100 || Math.abs(a.y - b.y) >= 44).toBe(true);
      }
    }
  });

  it('shows a link that is cut one way by an arrow, and no wall', () => {
    const replay = replayOfStory('one-way-link');
    const { links, wall } = at(replay, rowOf(replay, 'line.cut') + 5);
    expect(links.flatMap(({ oneWaySign }) => (oneWaySign === null ? [] : [oneWaySign]))).toHaveLength(1);
    expect(wall).toBeNull();
  });

  it('empties each arc, also that of the wait for a better vote', () => {
    const waiting = rowOf(fresh, 'line.waiting');
    const end = rowOf(fresh, 'line.elected');
    const stage = fullStage(fresh);
    const turns = (us: number) =>
      sceneAt(stage, { i: waiting, us }).timers.map(({ name, turn }) => [name, turn] as const);
    const { t: fromUs } = rowAt(fresh.store, waiting);
    const { t: toUs } = rowAt(fresh.store, end);
    const [early, late] = [turns(fromUs), turns(toUs - 1)];
    expect(early.filter(([name]) => name === 'finalize').length).toBeGreaterThan(0);
    late.forEach(([, turn], index) => {
      const before = early[index]?.[1] ?? 0;
      expect(turn).toBeLessThan(before);
    });
    expect(Math.min(...late.filter(([name]) => name === 'finalize').map(([, turn]) => turn))).toBeLessThan(
      0.05,
    );
  });

  it('knows when each timer is due: then it fires, unless its process is paused', () => {
    const { store, columns, lastRow } = troubles;
    const fired = Array.from({ length: lastRow }, (_, k) => k + 1).filter(
      (i) => kindAt(columns, i) === 'timerFire',
    );
    const seen = fired.flatMap((i) => {
      const { node, cause, t } = rowAt(store, i);
      const before = store.stateAfter(i - 1).servers.find(({ id }) => id === node);
      const timer = before?.timers.find(({ row }) => row === cause);
      return timer === undefined ? [] : [{ i, node, lateUs: t - timer.dueUs, row: timer.row }];
    });
    expect(seen.length).toBeGreaterThan(30);
    expect(seen.filter(({ lateUs }) => lateUs < 0)).toEqual([]);
    // One server was paused for two seconds.
    expect(seen.filter(({ lateUs }) => lateUs > 0).length).toBeLessThan(5);
    for (const { i, node, row } of seen) {
      const after = store.stateAfter(i).servers.find(({ id }) => id === node);
      expect(after?.timers.map((timer) => timer.row)).not.toContain(row);
    }
  });

  it('hides pings beside other messages unless they are asked for', () => {
    const quietAt = (i: number, showsQuiet: boolean) =>
      at(split, i, { showsQuiet }).messages.filter(
        ({ family, isDropped }) => family === 'quiet' && !isDropped,
      ).length;
    const rows = Array.from({ length: Math.floor(split.lastRow / 50) }, (_, k) => k * 50);
    const isMixed = (i: number) => at(split, i).messages.some(({ family }) => family !== 'quiet');
    expect(rows.filter((i) => isMixed(i) && quietAt(i, false) > 0)).toEqual([]);
    expect(rows.filter((i) => isMixed(i) && quietAt(i, true) > 0).length).toBeGreaterThan(0);
    expect(rows.filter((i) => !isMixed(i) && quietAt(i, false) > 0).length).toBeGreaterThan(0);
  });

  it('draws an arrow for each message where nothing flies, in the same place all the time', () => {
    const i = rowOf(fresh, 'line.voteChanged');
    const stage = fullStage(fresh);
    const { t } = rowAt(fresh.store, i);
    const still = (us: number) => sceneAt(stage, { i, us }, { ...plain, hasFlight: false }).messages;
    expect(still(t).length).toBeGreaterThan(0);
    expect(still(t + 300)).toEqual(still(t));
    for (const { way } of still(t)) expect(way?.arrowHead).toMatch(/Z$/);
  });

  it('marks what is selected, server, client or message', () => {
    const scene = (selection: SceneOptions['selection']) => at(split, 3_000, { selection });
    expect(
      scene({ kind: 'process', id: 4 })
        .servers.filter(({ isSelected }) => isSelected)
        .map(({ id }) => id),
    ).toEqual([4]);
    const [client] = scene(null).clients;
    expect(
      scene({ kind: 'process', id: client?.id ?? 0 }).clients.filter(({ isSelected }) => isSelected),
    ).toHaveLength(1);
    const [message] = scene(null).messages;
    const picked = scene({ kind: 'message', send: message?.send ?? 0 }).messages;
    expect(picked.filter(({ isSelected }) => isSelected)).toHaveLength(1);
  });
});

describe.each([
  ['English', english],
  ['Chinese', chinese],
] as const)('in words, %s', (_language, words: Words) => {
  const shownAt = (replay: Replay, i: number) => ({
    replay,
    i,
    row: rowAt(replay.store, i),
    state: replay.store.stateAfter(i),
  });

  it('names servers and clients as they are', () => {
    const names = processNames(shownAt(fresh, fresh.lastRow), words);
    expect([...names.keys()]).toEqual([1, 2, 3, 4, 5]);
    expect(names.get(3)).toBe(
      words === english
        ? 'Server 3, LEADING, established, epoch 1, last zxid 1.0, 3 of 5 votes'
        : '服务器 3，LEADING，地位已确立，纪元 1，最后的 zxid 是 1.0，5 票中得 3 票',
    );
  });

  it('describes the sides of a partition, and is empty without one', () => {
    expect(sidesText(shownAt(split, 100), words.rooms.cluster)).toBe('');
    const text = sidesText(shownAt(split, rowOf(split, 'line.epochProposed')), words.rooms.cluster);
    expect(text).toMatch(
      words === english ? /Servers 2, 3 and 4: 3 of 5, a quorum\./ : /服务器 2、3 和 4：5 台中 3 台/,
    );
  });

  it('has a row for each server, client and message of the picture', () => {
    for (let i = 0; i <= troubles.lastRow; i += 40) {
      const shown = shownAt(troubles, i);
      const { servers, clients, network } = shown.state;
      const rows = servers.map((server) => serverRow(server, null, shown.row.t, words));
      expect(rows.map(({ id }) => id)).toEqual(servers.map(({ id }) => id));
      for (const { state } of rows) expect(state).not.toBe('');
      expect(clients.map((client) => clientRow(client, { words, tell: () => '' }).label)).toEqual([1, 2]);
      const messages = messageRows(shown, words);
      expect(messages.reduce((sum, { count }) => sum + count, 0)).toBeLessThanOrEqual(
        network.inFlight.length,
      );
      for (const { name, way } of messages) expect([name, way]).not.toContain('');
    }
  });

  it('explains only signs that occur', () => {
    const texts = ({ summary }: Replay) =>
      legendOf(summary.cast, summary.occurrences, allLayers, words).flatMap(({ entries }) =>
        entries.map(({ text }) => text),
      );
    const wall = words.rooms.legend.wall;
    expect(texts(split)).toContain(wall);
    expect(texts(fresh)).not.toContain(wall);
    expect(texts(fresh)).toContain(words.rooms.legend.finalizes);
    expect(new Set(texts(troubles)).size).toBe(texts(troubles).length);
  });
});
