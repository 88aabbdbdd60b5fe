/** The last lines: properties that were broken, and those that held. Expectations have their lines at their own times. */
import type { ResolvedScenario } from '../../story/resolve/resolved.ts';
import { propertySentence } from '../../text/property.ts';
import { byResult } from '../propertyResults.ts';
import type { RunFacts, RunResult } from '../runResult.ts';
import type { Line } from './line.ts';

/** @param result - Of a run of `scenario`. */
export function narrateEnding(scenario: ResolvedScenario, result: RunResult | RunFacts): readonly Line[] {
  const at = { row: -1, atUs: result.endedAtUs, node: 0 };
  const lines: Line[] = [];
  for (const { name, mood, held, found } of result.properties) {
    if (mood === 'sometimes' || held) continue;
    const sentence = propertySentence(name);
    const params = { name, sentence, atUs: found?.atUs ?? result.endedAtUs };
    const row = found?.finding.rows.at(-1) ?? -1;
    const id = scenario.run.breaks.includes(name) ? 'line.brokenAsExpected' : 'line.propertyBroken';
    lines.push({ ...at, row, weight: 'key', id, params });
  }
  for (const { text, met, unjudged, atUs } of result.expectations) {
    if (!met && unjudged !== null && atUs === null)
      lines.push({ ...at, weight: 'key', id: 'line.neverJudged', params: { text } });
  }
  for (const name of scenario.asked?.background === undefined ? scenario.run.breaks : []) {
    const isBroken = result.properties.some((property) => property.name === name && !property.held);
    if (!isBroken) lines.push({ ...at, weight: 'key', id: 'line.notBroken', params: { name } });
  }
  const names = byResult(result.properties).held.map(({ name }) => name);
  if (names.length > 0) lines.push({ ...at, weight: 'key', id: 'line.propertiesHeld', params: { names } });
  return lines;
}
