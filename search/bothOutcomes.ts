/** A run of a search can consist of several stories. */
import { together } from '../scenarios/run/account/account.ts';
import type { Outcome } from './subject.ts';
import { bothTried } from './tally.ts';

/** @returns One run that consists of both. Its failure is that of the first, if that has one. */
export function bothOutcomes(first: Outcome, second: Outcome): Outcome {
  const [main, rest] = first.failure === null && second.failure !== null ? [second, first] : [first, second];
  const { failure, failed, account } = rest;
  return {
    ...main,
    account: together(main.account, account),
    events: first.events + second.events,
    faults: first.faults + second.faults,
    digest: second.digest,
    verdicts: bothVerdicts(main.verdicts, rest.verdicts),
    ...((first.levels ?? second.levels) && { levels: [...(first.levels ?? []), ...(second.levels ?? [])] }),
    otherFailures: [
      ...(main.otherFailures ?? []),
      ...(failure && failed ? [{ failure, failed, account }] : []),
      ...(rest.otherFailures ?? []),
    ],
    counterexamples: [...(first.counterexamples ?? []), ...(second.counterexamples ?? [])],
    ...(first.tried && second.tried && { tried: bothTried(first.tried, second.tried) }),
  };
}

/** Probes stay those of the first, since they are counted by runs. */
export function bothVerdicts(own: Outcome['verdicts'], more: Outcome['verdicts']): Outcome['verdicts'] {
  const cases = new Map(more.map(({ name, exercised }) => [name, exercised]));
  return own.map((verdict) =>
    verdict.mood === 'sometimes'
      ? verdict
      : { ...verdict, exercised: verdict.exercised + (cases.get(verdict.name) ?? 0) },
  );
}
