import { resolveScenario, runScenario, type Scenario } from '../../api/index.ts';
import { applyChanges } from '../../scenarios/story/intervention/applyChanges.ts';
import { Trace } from '../../sim/index.ts';

/** Three servers start at once. */
export const storyOf = (settings: object, ...lines: readonly string[]): Scenario =>
  applyChanges(
    { zablab: 3, ensemble: { servers: 3 }, steps: [{ at: '0s', start: 'all' }], until: '16s' },
    Object.entries(settings).map(([key, value]) => `${key}=${value}`),
    lines,
  );

export function resultOf(story: Scenario) {
  const trace = new Trace();
  const { properties, warnings, digest } = runScenario(resolveScenario(story), { trace });
  const rows = [...trace.rows()];
  const all = (wanted: string) => rows.filter(({ kind }) => kind === wanted);
  const exits = all('exit').map(({ t: us, data }) => ({ us, code: (data as { code: number }).code }));
  const failures = (port: string, id: number): number =>
    all('bindFailed').filter(({ node, data }) => node === id && (data as { port: string }).port === port)
      .length;
  const without = exits.length > 0 ? 'exits' : failures('quorum', 3) > 1 ? 'loops' : 'waits';
  const outcome = all('leaderEstablished').length > 0 ? 'serves' : without;
  return {
    outcome,
    exits,
    failures,
    violations: properties
      .filter(({ mood, held }) => mood !== 'sometimes' && held === false)
      .map(({ name }) => name),
    digest,
    warnings: warnings.map(({ problem }) => problem.id),
  };
}

export const played = (settings: object, ...lines: readonly string[]) =>
  resultOf(storyOf(settings, ...lines));
