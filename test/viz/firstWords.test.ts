/** The first load has few sentences: those that the captions of the first run need. */
import { expect, it } from 'vitest';
import { replayOfStory } from '../../tools/generate/gallery/replays.ts';
import { captionOf } from '../../viz/picture/caption/captionOf.ts';
import type { Layers } from '../../viz/state/lab.ts';
import { motionsIn } from '../../viz/state/motionsShown.ts';
import { DEFAULT_STORY } from '../../viz/state/requests.ts';
import { loadSpeech } from '../../viz/words/speech.ts';

const run = replayOfStory(DEFAULT_STORY);
const layerSets: readonly Layers[] = [
  new Set(['votes', 'logs', 'actions', 'plain']),
  new Set(['votes', 'logs', 'clients', 'brief']),
  new Set(['votes', 'rounds', 'logs', 'epochs', 'discovery', 'promises', 'clocks']),
];

it.each(['en', 'zh-CN'] as const)(
  'the first run has all its captions before more is loaded: %s',
  async (tag) => {
    const [first, complete] = await Promise.all([loadSpeech(tag, false), loadSpeech(tag, true)]);
    for (const layers of layerSets) {
      const motions = motionsIn(run, layers, null, []);
      expect(motions.length).toBeGreaterThan(2);
      for (const motion of motions)
        expect(captionOf(motion, run.summary, first, layers)).toEqual(
          captionOf(motion, run.summary, complete, layers),
        );
    }
  },
);
