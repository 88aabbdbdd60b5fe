/** Replays a recording of operations with the open bugs of the release, and compares all that was recorded. */
import { equalValues } from '../../../sim/index.ts';
import type { Scenario } from '../../../scenarios/story/authored/scenario.ts';
import type { Settings, StepDifference } from '../service/recordedServers.ts';
import type { Keyed } from '../../../scenarios/story/shape/typed.ts';
import { Operator } from './operator.ts';
import type { RecordedOperations } from './readOperations.ts';

/** @returns The first difference of each action. */
export function operationDifferences(
  operations: RecordedOperations,
  settings: Settings,
): readonly StepDifference[] {
  const operator = new Operator(storyOf(operations, settings));
  return operations.actions.flatMap(({ input, recorded, timing }, index) => {
    const differences = Object.entries(operator.perform(input)).flatMap(([key, simulated]) =>
      differencesIn({ field: key, recorded: recorded[key], simulated }, timing),
    );
    return differences.slice(0, 1).map((one) => ({ ...one, field: `actions[${index}].${one.field}` }));
  });
}

function storyOf({ config, ackRace, actions }: RecordedOperations, settings: Settings): Scenario {
  const ids = actions.flatMap(({ input }) => {
    if (input.kind === 'start') return [...input.servers, ...(input.list?.servers ?? []).map(({ id }) => id)];
    return 'servers' in input ? input.servers : 'server' in input ? [input.server] : [];
  });
  const servers = [...new Set([1, 2, ...ids])];
  return {
    zablab: 3,
    name: 'recording',
    ensemble: {
      readOnlyMode: false,
      ...config,
      servers,
      release: ackRace ? '3.9.5' : config.release,
      ...settings,
    },
    bugs: 'as-released',
    network: { latency: '100us' },
    disk: { append: '1us', sync: '1ms' },
    steps: [],
    until: '1000h',
  };
}

const isKeyed = (value: unknown): value is Keyed =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

function differencesIn(
  { field, recorded = null, simulated = null }: StepDifference,
  timing: readonly string[],
): readonly StepDifference[] {
  if (timing.includes(field)) return [];
  // The newline after the answer to a four-letter word may have been left out.
  if (field === 'result.text' && typeof recorded === 'string' && recorded.trim() === simulated) return [];
  if (!isKeyed(recorded) || !isKeyed(simulated))
    return equalValues(recorded, simulated) ? [] : [{ field, recorded, simulated }];
  return Object.keys({ ...recorded, ...simulated }).flatMap((key) =>
    differencesIn({ field: `${field}.${key}`, recorded: recorded[key], simulated: simulated[key] }, timing),
  );
}
