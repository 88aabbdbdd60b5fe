/** Rows of a trace that are about no process: steps of the story, links, messages that a fault holds. */
import type { TraceRow } from './trace.ts';

const OUTSIDE_KINDS: readonly string[] = [
  'fault',
  'linkCut',
  'linkHeal',
  'delayChange',
  'reset',
  'messageHeld',
  'messageReleased',
  'awaitsRetransmission',
  'retransmitted',
  'expect',
];

/** @returns Whether a row is about no process. Such rows have node 0, as have those of a process 0. */
export const isOutside = ({ node, kind }: Pick<TraceRow, 'node' | 'kind'>): boolean =>
  node === 0 && OUTSIDE_KINDS.includes(kind);
