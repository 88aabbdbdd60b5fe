/** Plays a short story, and says what each server has done in it. */
import type { StoredRecord } from '../../model/server/database/database.ts';
import { zxidAsPair } from '../../model/zxid.ts';
import {
  applySettings,
  beginRun,
  type ResolvedScenario,
  resolveScenario,
  runScenario,
  type Scenario,
  storyNamed,
} from '../../api/index.ts';
import { Trace } from '../../sim/index.ts';
import { given } from '../support/given.ts';

export function played(story: Scenario, settings: Readonly<Record<string, string>> = {}) {
  const trace = new Trace(0);
  const scenario = resolveScenario(applySettings(story, settings));
  const result = runScenario(scenario, { trace });
  const rows = [...trace.rows()];
  return {
    unmet: result.expectations.filter(({ met }) => !met).length,
    violated: result.properties
      .filter(({ mood, held }) => mood !== 'sometimes' && !held)
      .map(({ name }) => name),
    of: (kind: string, server: number) =>
      rows
        .filter((row) => row.kind === kind && row.node === server)
        .map(({ data, t }) => ({ ...(data as object), t })),
    logOf: (server: number) => logAtEnd(scenario, server),
  };
}

function logAtEnd(scenario: ResolvedScenario, server: number): readonly string[] {
  const run = beginRun(scenario);
  run.advance(scenario.run.untilUs);
  const { log } = run.world.diskOf(server).contents;
  return Array.from({ length: log.length }, (_, at) => zxidAsPair((log.at(at) as StoredRecord).record.zxid));
}

export const named = (name: string): Scenario => given(storyNamed(name));

export const storyOf = (ensemble: object, until: string, ...steps: readonly object[]): Scenario =>
  ({
    zablab: 3,
    ensemble: { servers: 3, tickTime: 500, release: '3.9.5', ...ensemble },
    network: { latency: '1ms' },
    disk: { sync: '1ms' },
    steps: [{ at: '0s', start: 'all' }, ...steps],
    until,
  }) as Scenario;

export const write = (at: string, path: string, through = 3) => ({
  at,
  write: { path, value: '1', through, session: 'kept' },
});
