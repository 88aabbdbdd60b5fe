/** The kinds of events in each group, for narration, which needs nothing else of their records (`tools/build/asData.ts`). */
import { observationGroups } from './eventRecords.ts';

export const kindsByGroup: Readonly<Record<string, readonly string[]>> = Object.fromEntries(
  Object.entries(observationGroups).map(([group, records]) => [group, Object.keys(records)]),
);
