/** The stories of the recorded incidents give the real leaders, epochs and outages. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { readStory, resolveScenario, runScenario } from '../../../../api/index.ts';
import { namesIn, truthOf } from './corpus.ts';
import { oneIn } from '../../../support/amount.ts';

/** The real outage counts from the first answer of a starting JVM, 2.5 s before its first election; the model's counts from that election. */
const STARTING_S: Readonly<Record<string, number>> = { 'names-unresolved': 2.5 };

it('are sixteen', () => {
  expect(namesIn('incidents')).toHaveLength(16);
});

it.each(oneIn(4, namesIn('incidents'), 1))('%s', (name) => {
  const { scenario } = readStory(readFileSync(new URL(`stories/${name}.yaml`, import.meta.url), 'utf8'));
  const truth = truthOf(name);
  const { elections, outages, endedAtUs } = runScenario(resolveScenario(scenario));
  expect(elections.map(({ leader, epoch }) => [leader, epoch])).toEqual(
    truth.leaders.map(({ id, epoch }) => [id, epoch]),
  );
  const lasted = outages
    .map(({ fromUs, untilUs, cause }) => ({ cause, s: ((untilUs ?? endedAtUs) - fromUs) / 1e6 }))
    .filter(({ cause, s }) => cause.kind !== 'firstElection' || s > 1);
  expect(lasted).toHaveLength(truth.outages.length);
  truth.outages.forEach(({ from, to }, index) => {
    const realS = (Date.parse(to) - Date.parse(from)) / 1_000 - (STARTING_S[name] ?? 0);
    expect(Math.abs((lasted[index]?.s ?? 0) - realS)).toBeLessThan(Math.max(2, 0.15 * realS));
  });
});
