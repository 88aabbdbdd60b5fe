/** For a story that is played many times for a few properties or harms. */
import { properties as builtIn, type ZabProcess } from '../../model/index.ts';
import type { Property } from '../../sim/index.ts';
import { harmMonitors } from './harm/monitors.ts';
import { clientMonitors } from './harm/ofClients.ts';
import type { RunParts } from './runWith.ts';

/** For a run that is only played to look at its events. */
export const UNWATCHED: RunParts = { isUnchecked: true, skipsOutages: true, isIncomparable: true };

/** A run without a digest and with this property alone saves a third of the time. An assertion may be in any property. */
export function checkingOnly(
  property: string | readonly string[],
  own: readonly Property<ZabProcess>[] = [],
): RunParts {
  const wanted = [...builtIn, ...harmMonitors, ...clientMonitors, ...own].filter(({ name }) =>
    [property].flat().includes(name),
  );
  if (wanted.length === 0) return { properties: own };
  return { ...UNWATCHED, properties: wanted };
}
