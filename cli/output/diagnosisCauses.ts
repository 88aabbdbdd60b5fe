/** The lines of a run that `diagnose` names as causes. */
import type { Diagnosis } from '../../apps/diagnose/remedies/diagnose.ts';
import type { Line } from '../../scenarios/run/narration/line.ts';
import { budgetOfCauses, causesWithin, windowOf } from '../../apps/diagnose/remedies/findCause.ts';
import type { Retellings } from '../../apps/diagnose/remedies/retelling.ts';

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
export function causeLines(retellings: Retellings, { before, problems, remedy }: Diagnosis) {
  const shown = problems.filter(
    (problem, index) =>
      index === 0 || problem === 'outage' || problem === 'late' || problem === remedy?.problem,
  );
  const beginningsUs = shown.flatMap((problem) => windowOf(before, problem)?.fromUs ?? []);
  // In this order, the story is played only once.
  for (const atUs of beginningsUs.toSorted((a, b) => a - b)) retellings.retellingAt(Math.max(0, atUs));
  return shown.map((problem) => {
    const budget = budgetOfCauses();
    return { lines: causesWithin(budget, retellings, before, problem), budget };
  });
}
