/** The states in which a tool can find a server, with the gates that pass in each. Real servers and the model are both held to this table. */
import { readStory, resolveScenario, runScenario } from '../../api/index.ts';

export const probes = ['port', 'ruok', 'srvr', 'serving'] as const;

const ALL = 'at: 0s, start: [1, 2]';

/** Each is about server 1 at 20 s. */
export const portStates = {
  loading: { ensemble: 'servers: 3, startup: 60s', steps: [ALL], passes: ['port'] },
  'standalone, loading': {
    ensemble: 'servers: 1, standalone: true, startup: 60s',
    steps: ['at: 0s, start: 1'],
    passes: ['port', 'ruok'],
  },
  'without a quorum': { ensemble: 'servers: 3', steps: ['at: 0s, start: 1'], passes: ['port', 'ruok'] },
  following: { ensemble: 'servers: 3, leaderServes: false', steps: [ALL], passes: probes },
  // No client can write through it. `serving` asks its followers instead, or no roll of such an ensemble could end.
  'leading with leaderServes=no': {
    ensemble: 'servers: [{ id: 1, zxid: "1.1" }, 2, 3], leaderServes: false',
    steps: [ALL],
    passes: ['port', 'ruok', 'serving'],
  },
  'read-only': {
    ensemble: 'servers: 3, readOnlyMode: true',
    steps: [ALL, 'at: 5s, kill: 2'],
    passes: ['port', 'ruok', 'srvr'],
  },
  paused: { ensemble: 'servers: 3', steps: [ALL, 'at: 19s, pause: 1'], passes: ['port'] },
  down: { ensemble: 'servers: 3', steps: [ALL, 'at: 19s, kill: 1'], passes: [] },
} as const;

export type PortState = keyof typeof portStates;

/** @returns The gates that let a wait for server 1 end. */
export function gatesPassedIn(ensemble: string, steps: readonly string[]): readonly string[] {
  return probes.filter((gate) => {
    const all = [...steps, `at: 20s, waitFor: 1, gate: ${gate}, atMost: 1s`].map((step) => `{ ${step} }`);
    const text = `zablab: 3\nensemble: { ${ensemble}, release: 3.8.0 }\nsteps: [${all.join(', ')}]\nuntil: 22s`;
    return runScenario(resolveScenario(readStory(text).scenario)).expectations.every(({ met }) => met);
  });
}
