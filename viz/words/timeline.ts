/** Words of the timeline: English. */
import { list } from '../../scenarios/text/format.ts';

export const minimapInEnglish = {
  inWords: 'Run as text',
  leads: (p: { server: number }) => `${p.server} leads`,
  zoomIn: 'Zoom the timeline in',
  zoomOut: 'Zoom the timeline out',
  leadsAtOnce: (p: { servers: readonly number[] }) => list(p.servers, 'en'),
  noWrites: 'no writes',
  positionText: (p: { row: number; rows: number; time: string; text: string }) =>
    `entry ${p.row} of ${p.rows}, ${p.time}, ${p.text}`,
};

export type TimelineWords = typeof minimapInEnglish;
