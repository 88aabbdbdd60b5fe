/** Ways to spoil a test. Each gives a story that must not be green, and its sound twin. */
import type { Scenario } from '../../api/index.ts';

type Steps = Scenario['steps'];

/** Two servers keep the search through every order small. */
const storyOf = (steps: Steps, more: Partial<Scenario['ensemble']> = {}): Scenario =>
  ({ zablab: 3, ensemble: { servers: 2, tickTime: 200, ...more }, steps, until: '4s' }) as Scenario;

const START = { at: '0s', start: 'all' } as const;
const CUT = { after: 'learnerReady', partition: [[1], [2]], for: '2s' } as const;

export interface Sabotage {
  readonly spoilt: Scenario;
  readonly sound: Scenario;
  /** The exit code of a command, and what it must say. */
  readonly code: 1 | 3;
  readonly named: RegExp;
}

export const sabotages = {
  'no server starts': {
    spoilt: storyOf([]),
    sound: storyOf([START]),
    code: 3,
    named: /no server was started/,
  },
  'all die': {
    spoilt: storyOf([START, { after: 'learnerReady', kill: 'all' }]),
    sound: storyOf([START, { after: 'learnerReady', kill: 'all', for: '10ms' }]),
    code: 3,
    named: /no server runs at the end/,
  },
  'a trigger never fires': {
    spoilt: storyOf([START, { after: '500th leaderEstablished', restart: 1 }]),
    sound: storyOf([START, { after: 'leaderEstablished', restart: 1 }]),
    code: 3,
    named: /500th leaderEstablished.*never happened/s,
  },
  'the run ends early': {
    spoilt: storyOf([START, { after: 'leaderEstablished', wait: '5h', restart: 1 }]),
    sound: storyOf([START, { after: 'leaderEstablished', wait: '1ms', restart: 1 }]),
    code: 3,
    named: /wait: 5h.*never happened/s,
  },
  'each request is refused': {
    spoilt: storyOf([START, { after: 'learnerReady', create: { path: '/no/parent' } }]),
    sound: storyOf([START, { after: 'learnerReady', create: { path: '/parent' } }]),
    code: 3,
    named: /refused with NONODE/,
  },
  'a bug is on': {
    spoilt: storyOf([START, CUT], { variants: ['half-is-a-quorum'] }),
    sound: storyOf([START, CUT]),
    code: 1,
    named: /violated/i,
  },
} satisfies Record<string, Sabotage>;
