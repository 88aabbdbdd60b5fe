/** The znode that is selected in the panel Data: the form for requests begins with its path. */
import { signal } from '@preact/signals';

/** Its key; null: none is. */
export const picked = signal<string | null>(null);
