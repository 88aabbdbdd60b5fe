/** Signs for faults and for what happens to clients, as paths: fonts differ between machines. */
import type { ClientMoment, TroubleKind } from '../trace/overview.ts';

/** In a box from −4 to 4; all are lines. */
const troubleSigns: Readonly<Record<TroubleKind, string>> = {
  down: 'M-3,-3L3,3M-3,3L3,-3',
  paused: 'M-1.8,-3V3M1.8,-3V3',
  cut: 'M-1.5,-4V4M1.5,-4V4M-4,0H-1.5M1.5,0H4',
  slow: 'M-3.5,2.5Q-1.8,-5 0,0T3.5,-2.5',
  held: 'M-3,-3H3V3H-3ZM0,-1V1',
  disk: 'M-3,-2.4V2.4A3,1.2 0 0 0 3,2.4V-2.4A3,1.2 0 0 0 -3,-2.4A3,1.2 0 0 0 3,-2.4',
  clock: 'M-3.5,0A3.5,3.5 0 1 0 3.5,0A3.5,3.5 0 1 0 -3.5,0M0,-2.2V0L1.8,1.2',
};

const clientSigns: Readonly<Record<ClientMoment['kind'], string>> = {
  request: 'M0,-4V4',
  disconnected: 'M-3,4L0,-4M0,4L3,-4',
  expired: 'M-3.5,-3.5L3.5,3.5M-3.5,3.5L3.5,-3.5',
  watch: 'M-5,0Q0,-6 5,0Q0,6 -5,0ZM0,0h.01',
};

export const signPaths = { ...troubleSigns, ...clientSigns, broken: 'M0,-5L5,0L0,5L-5,0Z' };
