/** State of the menu of faults that keys can set before its code is loaded. */
import { signal } from '@preact/signals';
import type { Reason } from './faultActions.ts';

/** Why what was asked for by a key makes no sense now; null: it does, or nothing was. */
export const whyNot = signal<Reason | null>(null);
