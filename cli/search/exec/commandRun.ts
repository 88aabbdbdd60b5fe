/** One run of a command, and the faults that happened in it. */
import type { Account } from '../../../scenarios/run/account/account.ts';
import type { Failure } from '../../../scenarios/run/failure.ts';
import type { AuthoredStep } from '../../../scenarios/story/authored/authoredStep.ts';
import type { LoggedFault, LoggedRequest, RequestLog } from '../../../scenarios/run/requestLog.ts';
import { type FaultKind, kindOfStep } from '../../../search/exec/sweep.ts';
import type { RecordedRun } from '../../../search/programs/runRecorder.ts';
import { readTrigger, writeTrigger } from '../../../scenarios/story/syntax/triggerText.ts';

export interface CommandRun {
  /** Those that were added to the ensemble's own. */
  readonly steps: readonly AuthoredStep[];
  /** As `CommandProcess.exited`; null: it reached its time limit. */
  readonly exit: number | string | null;
  readonly output: string;
  readonly ms: number;
  readonly parts: readonly [Part, ...Part[]];
}

/** From the start, or from a `reset` of a fixture, to the next. Each part has all steps of the run. */
export interface Part {
  /** As its fixture names it. */
  readonly test: string | null;
  readonly log: RequestLog;
  readonly recorded: RecordedRun;
  readonly account: Account;
  /** The first property that the servers violated. */
  readonly failure: Failure | null;
  readonly happened: readonly Happened[];
  /** Triggers that still waited at its end. */
  readonly armed: readonly string[];
}

/** A step of a run that took effect; with its request, if it has a trigger. */
export interface Happened {
  readonly step: AuthoredStep;
  readonly fired: LoggedFault | null;
}

const actsOnRequest = (step: AuthoredStep): boolean => /^(?:lose|commit)/.test(kindOfStep(step) ?? '');
const waits = (step: AuthoredStep): boolean => step.on !== undefined || actsOnRequest(step);

/** @param steps - Those that were taken. @returns The faults among them: those without a trigger, and then the others in their order. */
export function faultsAmong(steps: readonly AuthoredStep[], log: RequestLog): readonly Happened[] {
  const left = steps.filter(waits);
  const plain = steps.filter((step) => !waits(step) && !('moveClient' in step));
  const fired = log.faults.flatMap((fault): readonly Happened[] => {
    const index = left.findIndex((step) => isTriggerOf(step, fault));
    return index < 0 ? [] : left.splice(index, 1).map((step) => ({ step, fired: fault }));
  });
  return [...plain.map((step) => ({ step, fired: null })), ...fired];
}

function isTriggerOf(step: AuthoredStep, { fault, trigger }: LoggedFault): boolean {
  const [own, fired] = [readTrigger(step.on ?? 'write'), readTrigger(trigger ?? '')];
  if (own === null || fired === null) return false;
  if (fault === 'trigger') return !actsOnRequest(step) && writeTrigger(own) === trigger;
  // The verb may have named the client, and `loseReply` always waits for a reply.
  return fault in step && writeTrigger({ ...own, at: fired.at, by: own.by ?? fired.by }) === trigger;
}

/** @returns Each step that took effect in any part. */
export const happenedIn = ({ parts }: CommandRun): readonly AuthoredStep[] => [
  ...new Set(parts.flatMap(({ happened }) => happened.map(({ step }) => step))),
];

export const kindsIn = (run: CommandRun): readonly FaultKind[] =>
  happenedIn(run).flatMap((step) => kindOfStep(step) ?? []);

/** @returns The triggers that fired in no part. Those that a test has set by itself are its own matter. */
export function unfiredIn(run: CommandRun): readonly string[] {
  const happened = happenedIn(run);
  if (run.steps.every((step) => !waits(step) || happened.includes(step))) return [];
  return run.parts[0].armed.filter((trigger) => run.parts.every(({ armed }) => armed.includes(trigger)));
}

/** @returns The requests at which its faults have fired. */
export const hitIn = ({ parts }: CommandRun): readonly LoggedRequest[] =>
  parts.flatMap(({ happened }) => happened.flatMap(({ fired }) => fired?.request ?? []));

export const requestsIn = ({ parts }: CommandRun) => parts.flatMap(({ log }) => log.requests);

/** A client that opens a new session counts again. */
export const clientsIn = ({ parts }: CommandRun): number =>
  parts.reduce((sum, { log }) => sum + log.clients, 0);

/** @param test - As the output names it, perhaps after its class. @returns The part with its faults, or else the first with any. */
export function partOf({ parts }: CommandRun, test: string | null): Part {
  const disturbed = parts.filter(({ happened }) => happened.length > 0);
  const isOwn = (part: Part): boolean =>
    part.test !== null && [' ', '.'].some((mark) => ` ${test}`.endsWith(mark + part.test));
  return (
    disturbed.find(isOwn) ??
    disturbed.find(({ log }) => log.clients > 0) ??
    disturbed[0] ??
    parts.at(-1) ??
    parts[0]
  );
}

/** @returns The log of the same part in each of these runs. Tests may run in another order. */
export function logsLike(part: Part, run: CommandRun, others: readonly CommandRun[]): readonly RequestLog[] {
  const namesakesIn = ({ parts }: CommandRun) => parts.filter(({ test }) => test === part.test);
  const index = namesakesIn(run).indexOf(part);
  return others.flatMap((other) => namesakesIn(other)[index]?.log ?? []);
}
