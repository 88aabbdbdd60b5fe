/** The run of `manyTroubles`, which is long: the files of one worker share it. */
import { ranOf } from '../../tools/generate/gallery/replays.ts';
import type { RanRun } from '../../viz/trace/protocol.ts';
import { type Replay, replayOf } from '../../viz/trace/replay.ts';
import { execute } from '../../viz/worker/execute.ts';
import { manyTroubles } from './manyTroubles.ts';

let ran: RanRun | undefined;

export const troubledReplay = (): Replay => replayOf((ran ??= ranOf(execute(manyTroubles))));
