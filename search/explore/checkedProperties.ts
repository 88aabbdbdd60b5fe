/** What a search checks in every state. What must come true some day needs time, and in a search time does not pass. */
import { properties, type ZabProcess } from '../../model/index.ts';
import type { Property } from '../../sim/index.ts';

export const checked: readonly Property<ZabProcess>[] = properties.filter(({ mood }) => mood === 'always');

/** Place of the one property that looks at the states of all servers, and not only of that at which something happens. */
export const LOOKS_AT_ALL = checked.findIndex(({ name }) => name === 'one backed leader');
