/** State of the menu of faults that keys can set before its code is loaded. */
import { signal } from '@preact/signals';
import type { Reason } from './faultActions.ts';

/** Whether the editor of partitions is open. */
export const isPartitionOpen = signal(false);

/** Why what was asked for by a key makes no sense now; null: it does, or nothing was. */
export const whyNot = signal<Reason | null>(null);
