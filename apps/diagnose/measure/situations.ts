/** What `zablab measure` does to an ensemble. */
import type { AuthoredStep } from '../../../scenarios/story/authored/authoredStep.ts';
import { duration } from '../../../scenarios/text/format.ts';

/** A leader that is killed closes its connections. One whose machine, network or process stops is missed only after a timeout. */
export const situations = ['start', 'leader-killed', 'leader-lost', 'rolling-restart'] as const;
export type Situation = (typeof situations)[number];

/** An ensemble that has a leader, and a moment. */
export interface Settled {
  readonly servers: readonly number[];
  readonly leader: number;
  readonly atUs: number;
}

/** Between two restarts, so that the server before it has joined again. */
const RESTART_EVERY_US = 30_000_000;

/** @returns What happens in a situation. The start has no step of its own: it is part of every run. */
export function stepsOf(situation: Situation, { servers, leader, atUs }: Settled): readonly AuthoredStep[] {
  const at = duration(atUs);
  const others = servers.filter((id) => id !== leader);
  switch (situation) {
    case 'start':
      return [];
    case 'leader-killed':
      return [{ at, kill: leader }];
    case 'leader-lost':
      return [{ at, powerOff: leader }];
    case 'rolling-restart':
      return [...others, leader].map((restart, index) => ({
        at: duration(atUs + index * RESTART_EVERY_US),
        restart,
      }));
  }
}

/** @returns When all that happens has happened. */
export const lastStepUs = (situation: Situation, { servers, atUs }: Settled): number =>
  situation === 'rolling-restart' ? atUs + (servers.length - 1) * RESTART_EVERY_US : atUs;
