import type { RunRequest } from '../../trace/protocol.ts';
import type { Exhibit } from './exhibit.ts';
import { exhibits } from './exhibits.ts';

/** @returns The exhibit whose story a run has. */
export const exhibitOf = ({ source }: Pick<RunRequest, 'source'>): Exhibit | undefined =>
  exhibits.find(({ story }) => source.kind === 'story' && story === source.name.toLowerCase());
