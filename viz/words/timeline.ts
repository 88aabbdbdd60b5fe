/** Words of the timeline: English. */
import { list } from '../../scenarios/text/format.ts';

export const minimapInEnglish = {
  inWords: 'Run as text',
  leads: (p: { server: number }) => `${p.server} leads`,
  zoomIn: 'Zoom the timeline in',
  zoomOut: 'Zoom the timeline out',
  leadsAtOnce: (p: { servers: readonly number[] }) => list(p.servers, 'en'),
  noWrites: 'no writes',
};

export type TimelineWords = typeof minimapInEnglish;
