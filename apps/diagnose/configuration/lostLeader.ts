/** What happens to the ensemble of a configuration, where a command needs a story of it. */
import type { Scenario } from '../../../scenarios/story/authored/scenario.ts';

/** The ensemble starts, and the machine of its leader is lost for a minute. */
export const LOST_LEADER = {
  steps: [
    { at: '0s', start: 'all' },
    { at: '30s', powerOff: 'leader' },
    { at: '90s', start: 'all' },
  ],
  until: '150s',
} as const satisfies Partial<Scenario>;
