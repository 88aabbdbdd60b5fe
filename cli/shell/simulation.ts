/** Deprecated: use `Host`. */
import type { Scenario } from '../../scenarios/index.ts';
import { Host } from '../../scenarios/live/host.ts';
import { realClock } from '../serve/realClock.ts';
import type { Recorder } from '../serve/recorder.ts';

export class Simulation extends Host {
  constructor(scenario: Scenario, pace: 'realTime' | 'instant', recorder: Recorder | null = null) {
    super(scenario, { clock: pace === 'realTime' ? realClock : null, recorder });
    this.start();
  }
}
