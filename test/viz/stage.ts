/** A run on a stage with all layers. */
import { layerNames } from '../../scenarios/story/words/show.ts';
import type { Layers, Size } from '../../viz/picture/ring.ts';
import { stageOf } from '../../viz/picture/scene.ts';
import { clusterInEnglish } from '../../viz/picture/words.ts';
import type { Replay } from '../../viz/trace/replay.ts';

export const allLayers: Layers = new Set(
  layerNames.filter((name) => name !== 'starts' && name !== 'members'),
);

export const fullStage = (replay: Replay, room?: Size) => stageOf(replay, clusterInEnglish, allLayers, room);
