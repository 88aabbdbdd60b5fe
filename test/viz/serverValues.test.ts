/** Each value of a server is the same in all panels, and it is the one with which the server votes. */
import { expect, it } from 'vitest';
import { zxidAsPair } from '../../model/zxid.ts';
import { stories } from '../../scenarios/story/builtIn/stories.ts';
import { ranOf } from '../../tools/generate/gallery/replays.ts';
import { plain, stageOf, stillAt } from '../../viz/picture/scene.ts';
import { serverRow } from '../../viz/tables/servers/serverRows.ts';
import { positionOf } from '../../viz/trace/entries.ts';
import { replayOf } from '../../viz/trace/replay.ts';
import { loadSpeech } from '../../viz/words/speech.ts';
import { runStory } from '../../viz/worker/runStory.ts';
import { oneIn } from '../support/amount.ts';
import { given } from '../support/given.ts';

const replayFor = (name: string, interventions: readonly string[] = []) =>
  replayOf(ranOf(runStory({ source: { kind: 'story', name }, seed: null, settings: {}, interventions })));

const names = ['fresh-five', ...oneIn(20, stories).map(({ name }) => given(name))];

it.each(names)(
  '%s: the picture and the table have the same epoch and zxid after each event that is told',
  async (name) => {
    const { words } = await loadSpeech('en', true);
    const replay = replayFor(name);
    const stage = stageOf(replay, words.rooms.cluster, new Set(['epochs']), { width: 1_800, height: 1_200 });
    for (const i of [0, ...replay.summary.keys.map(({ row }) => row), replay.lastRow]) {
      const { plates } = stillAt(stage, i, { ...plain, named: ['epoch', 'zxid'] });
      for (const server of replay.store.stateAfter(i).servers) {
        const { cells } = given(plates.find(({ id }) => id === server.id));
        const drawn = (key: string) => /[\d.]+/.exec(given(cells.find((cell) => cell.key === key)).text)?.[0];
        const { epoch, zxid } = serverRow(server, null, 0, words);
        expect([drawn('epoch'), drawn('zxid')]).toEqual([/\d+/.exec(epoch)?.[0], zxid]);
      }
    }
  },
);

it('a server votes with the zxid that it has shown, and that zxid does not go back', () => {
  const { store, lastRow } = replayFor('fresh-five', ['8s kill 3']);
  const shown = (id: number): readonly string[] => {
    const all = Array.from({ length: lastRow + 1 }, (_, i) =>
      zxidAsPair(positionOf(given(store.stateAfter(i).servers[id - 1])).zxid),
    );
    return all.filter((zxid, i) => zxid !== all[i - 1]);
  };
  expect([shown(4), shown(5)]).toEqual([
    ['0.0', '1.0'],
    ['0.0', '1.0', '2.0'],
  ]);
});
