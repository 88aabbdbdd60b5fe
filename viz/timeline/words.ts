/** Words of the timeline: English. */
import { list } from '../../scenarios/text/format.ts';

export const minimapInEnglish = {
  inWords: 'Run as text',
  leads: (p: { server: number }) => `${p.server} leads`,
  isElected: (p: { server: number }) => `${p.server} elected`,
  leadsAtOnce: (p: { servers: readonly number[] }) => list(p.servers, 'en'),
  noWrites: 'no writes',
};
