/** The lines of a run that `diagnose` names as causes. */
import type { Diagnosis } from '../../apps/diagnose/remedies/diagnose.ts';
import type { Line } from '../../scenarios/run/narration/line.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { budgetOfCauses, causesWithin } from '../../apps/diagnose/remedies/findCause.ts';

/** The rules of a firewall before one port share a line. */
export function withRulesJoined(lines: readonly Line[]): readonly Line[] {
  const rules = lines.filter((line) => line.id === 'line.portBlocked');
  const keyOf = ({ atUs, params }: Line): string => JSON.stringify({ ...params, from: atUs });
  return lines.flatMap((line): Line | [] => {
    if (line.id !== 'line.portBlocked' || line.params.ways === 'both') return line;
    const same = rules.filter((rule) => keyOf(rule) === keyOf(line));
    const each = [same.map(({ params }) => params.from), [line.params.to]];
    return line === same[0] ? { ...line, params: { ...line.params, each } } : [];
  });
}

/** Of the worst problem, of each wait, and of the one that the remedy solves. */
export function causeLines(story: Scenario, { before, problems, remedy }: Diagnosis) {
  const shown = problems.filter(
    (problem, index) =>
      index === 0 || problem === 'outage' || problem === 'late' || problem === remedy?.problem,
  );
  return shown.map((problem) => {
    const budget = budgetOfCauses();
    return { lines: causesWithin(budget, story, before, problem), budget };
  });
}
