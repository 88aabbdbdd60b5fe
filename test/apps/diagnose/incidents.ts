/** Random incidents with clients, and a check of their remedies that shares no code with the search. */
import * as fc from 'fast-check';
import { expect } from 'vitest';
import { Trace } from '../../../sim/index.ts';
import { type AuthoredStep, resolveScenario, runScenario, type Scenario } from '../../../api/index.ts';
import { diagnose } from '../../../apps/diagnose/remedies/diagnose.ts';
import { remedyText } from '../../../apps/diagnose/remedies/remedyText.ts';

const server = fc.integer({ min: 1, max: 3 });
const seconds = (min: number, max: number) => fc.integer({ min, max }).map((value) => `${value}s`);
const when = { at: seconds(5, 25), for: seconds(3, 30) };

const fault: fc.Arbitrary<AuthoredStep> = fc.oneof(
  fc.record({ ...when, powerOff: server }),
  fc.record({ ...when, kill: server }),
  fc.record({ ...when, pause: fc.constant(3) }),
  fc.record({ ...when, partition: server.map((id) => [[id], [1, 2, 3].filter((other) => other !== id)]) }),
  fc.record({ ...when, slowDisk: server, latency: seconds(1, 15) }),
  fc.record({ ...when, pauseClient: fc.constant({ by: 'a' }) }),
);

export const anyIncident: fc.Arbitrary<Scenario> = fc
  .record({
    partitions: fc.constantFrom('stall' as const, 'drop' as const),
    syncLimit: fc.constantFrom(2, 5, 10),
    faults: fc.array(fault, { minLength: 1, maxLength: 2 }),
    through: server,
    timeout: seconds(6, 50),
    writeAt: seconds(5, 50),
  })
  .map(({ partitions, syncLimit, faults, through, timeout, writeAt }) => ({
    zablab: 3,
    ensemble: { servers: 3, syncLimit, ...(partitions === 'stall' && { clientExpiry: false }) },
    network: { partitions },
    steps: [
      { at: '0s', start: 'all' },
      { at: '2s', create: { path: '/master', ephemeral: true, by: 'a', through, timeout } },
      { at: writeAt, write: { path: '/x', value: '1', through } },
      ...faults.map((step) => ({ ...step })),
    ],
    expect: [{ node: { path: '/master', at: 'running', exists: true } }, { answered: ['/x'] }],
    until: '90s',
  }));

function keptBy(story: Scenario) {
  const trace = new Trace();
  const result = runScenario(resolveScenario(story), { trace });
  const expired = [...trace.rows()].some(
    ({ kind, data }) => kind === 'sessionChanged' && (data as { state: string }).state === 'expired',
  );
  const kept = [
    ...result.expectations.flatMap(({ met }, index) => (met ? [`expectation ${index}`] : [])),
    ...result.properties.flatMap(({ name, mood, held }) => (mood !== 'sometimes' && held ? [name] : [])),
    ...(expired ? [] : ['session']),
  ];
  const lasted = result.outages.map(({ fromUs, untilUs }) => (untilUs ?? result.endedAtUs) - fromUs);
  // The first election is not printed.
  return { kept, outageUs: lasted.slice(1).reduce((sum, us) => sum + us, 0) };
}

/** @returns Whether the story has a remedy. */
export function expectNoHarm(story: Scenario): boolean {
  const diagnosis = diagnose(story);
  if (diagnosis === null || diagnosis.remedy === null) return false;
  const { remedy } = diagnosis;
  const [before, after] = [keptBy(story), keptBy(remedy.story)];
  expect(after.kept).toEqual(expect.arrayContaining(before.kept));
  expect(remedy.price.length).toBeGreaterThan(0);
  const { params } = remedyText(diagnosis, resolveScenario(story).run.ensemble);
  if (remedy.problem === 'outage')
    expect(params).toMatchObject({ beforeUs: before.outageUs, afterUs: after.outageUs });
  return true;
}
