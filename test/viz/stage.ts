/** A run on a stage with all layers. */
import { layerNames } from '../../scenarios/story/words/show.ts';
import type { Size } from '../../viz/picture/ring.ts';
import type { Layers } from '../../viz/state/lab.ts';
import { stageOf } from '../../viz/picture/scene.ts';
import { clusterInEnglish } from '../../viz/words/picture.ts';
import type { Replay } from '../../viz/trace/replay.ts';

export const allLayers: Layers = new Set([
  ...layerNames.filter((name) => name !== 'starts' && name !== 'members'),
  'traffic',
]);

export const fullStage = (replay: Replay, room?: Size) => stageOf(replay, clusterInEnglish, allLayers, room);
