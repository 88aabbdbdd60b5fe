/** What the picture of a story shows beside its servers, and what its headline is about. It does not change the run. */
export const layerNames = [
  'votes',
  'rounds',
  'epochs',
  'logs',
  'starts',
  'members',
  'clients',
  'sessions',
  'locks',
  'watches',
] as const;
export type LayerName = (typeof layerNames)[number];

export const headlineNames = ['leader', 'data', 'locks', 'watches'] as const;
export type HeadlineName = (typeof headlineNames)[number];

export interface Show {
  /** By default, those for which the run has something to draw. */
  readonly layers?: readonly LayerName[];
  /** By default the locks if the run has any, else its watches, else the leader. */
  readonly headline?: HeadlineName;
}
