/** What has gone wrong in a run, in the words in which each bug declares what it breaks. */
import { originOf } from '../../model/bugs/affected.ts';
import { breaksByName } from '../../model/bugs/breaks.ts';
import { claimNamed } from '../../model/properties/all.ts';
import type { Protected } from '../../model/safetySteps.ts';
import type { Fault } from '../../sim/index.ts';
import { verbsViolating } from '../story/verbs/faults.ts';
import { LEADERLESS, serverToReturn } from './failure.ts';
import { harmNames, propertyOfHarm, ruleAgainst } from './harm/harm.ts';
import type { ZabRun } from './runWith.ts';

/** @param bug - Its name or a JIRA id. @returns Steps of the safety argument, and properties. */
export const breaksOf = (bug: string): readonly string[] => breaksByName[originOf(bug)?.name ?? bug] ?? [];

/** @param name - A property, or a harm. @returns The verbs of these faults whose records say that they can bring it about. */
export function verbsBreaking(name: string, faults: readonly Fault[]): readonly string[] {
  const harm = harmNames.find((known) => propertyOfHarm(known) === name);
  // A server that has lost data differs from one that still has them.
  const ofLoss = harm === 'different-data' ? [ruleAgainst['lost-write']] : [];
  const rules = [harm === undefined ? name : ruleAgainst[harm], ...ofLoss];
  return [...new Set(rules.flatMap((rule) => verbsViolating(rule, faults)))];
}

/** Which deadline a stuck ensemble misses first depends on its clients, so all of them count as one symptom. */
export function isStall(name: string): boolean {
  const claim = claimNamed(name);
  return (
    [LEADERLESS, propertyOfHarm('outage')].includes(name) ||
    serverToReturn(name) !== null ||
    (claim?.mood === 'eventually' && claim.harm === 'stuck')
  );
}

export const breaksAny = (bug: string, symptoms: readonly string[]): boolean =>
  breaksOf(bug).some((name) => symptoms.includes(name) || (isStall(name) && symptoms.some(isStall)));

/** @returns The violated properties of a run, each with the event of its violation. */
const violationsIn = (run: ZabRun) =>
  run
    .verdicts()
    .flatMap(({ name, found }) => (found && claimNamed(name) ? { name, event: found.event } : []));

export const violatedIn = (run: ZabRun): readonly string[] => violationsIn(run).map(({ name }) => name);

/**
 * Later violations follow from the first, whichever bug has caused that. For example, each bug that loses a transaction ends with a violation
 * of "contiguity".
 *
 * @param run - It has been played up to the effect. @param effect - A property or a harm. @param step - The false step of that harm.
 */
export function symptomsIn(run: ZabRun, effect: string, step: Protected | null = null): readonly string[] {
  const violations = violationsIn(run);
  const first = Math.min(...violations.map(({ event }) => event));
  const own = [step ?? effect, ...violations.flatMap(({ name, event }) => (event === first ? name : []))];
  // A learner can also have an uncommitted transaction because its synchronisation has not removed it.
  if (own.includes('applied is committed')) own.push('commit', 'synchronisation');
  // A server that has skipped the last write shows no gap until the next one. So far it only seems to be slow.
  return effect === 'a write reaches every server' ? [...own, 'history', 'synchronisation'] : own;
}

/** @returns The bugs, and last those that break what this run has violated, in the order of these violations. */
export function likeliestLast(bugs: readonly string[], run: ZabRun): readonly string[] {
  const violations = violationsIn(run);
  const eventOf = (bug: string): number =>
    Math.max(-1, ...violations.flatMap(({ name, event }) => (breaksOf(bug).includes(name) ? event : [])));
  return bugs.toSorted((a, b) => eventOf(a) - eventOf(b));
}
