/** How a run of a command has failed, and whether that counts. */
import type { AuthoredStep } from '../../../scenarios/story/authored/authoredStep.ts';
import { writeIntervention } from '../../../scenarios/story/intervention/writeIntervention.ts';
import {
  type AcceptedEntry,
  LOSSES,
  type ResultKind,
  type Signature,
} from '../../../search/exec/accepted.ts';
import { errorsIn, generalised, isAssertion, strayErrorsIn } from '../../../search/exec/errorMessage.ts';
import { kindOfStep } from '../../../search/exec/sweep.ts';
import { failureName } from '../../../search/programs/failureName.ts';
import { type CommandRun, type Happened, happenedIn, kindsIn, partOf } from './commandRun.ts';

/**
 * `accepted`: a connection error that is tolerated, or that is the right answer of a client that reaches no server. `afterExpiry`: the session was
 * lost, or no server answered for longer than it lasts, which many correct tests cannot survive. `flaky`: the command also ends like this without faults.
 */
export type Weight = 'failure' | 'accepted' | 'afterExpiry' | 'flaky';

export interface Ending {
  readonly kind: ResultKind;
  /** From the output; empty if it has none. */
  readonly message: string;
  readonly test: string | null;
  readonly weight: Weight;
  readonly signature: Signature;
  /** The same for runs that end alike. */
  readonly name: string;
}

export interface Judging {
  readonly clean: readonly CommandRun[];
  readonly tolerates: boolean;
  /** The user has asked for expiries, so what follows them counts. */
  readonly minds: 'expiry' | 'noExpiry';
  /** The faults are those of `--do`. */
  readonly areGiven: boolean;
  readonly accepted: readonly AcceptedEntry[];
}

const HANG = { kind: 'hang', message: '', test: null } as const;

/** @returns One for each test that has failed; nothing if the command has passed. */
export function endingsOf(run: CommandRun, judging: Judging): readonly Ending[] {
  const { clean, minds } = judging;
  const loss = LOSSES.find((kind) => kindsIn(run).includes(kind));
  const weightOf = (kind: ResultKind): Weight => {
    if (happenedIn(run).length === 0) return 'flaky';
    if (kind === 'connectionError' && mayLoseConnection(run, judging)) return 'accepted';
    return loss !== undefined && minds === 'noExpiry' ? 'afterExpiry' : 'failure';
  };
  const errors =
    run.exit === null
      ? [HANG]
      : (run.exit === 0 ? strayAssertionsOf(run, judging) : errorsIn(run.output, clean[0]?.output ?? '')).map(
          ({ isOfConnection, ...error }) =>
            ({ ...error, kind: isOfConnection ? 'connectionError' : 'wrongResult' }) as const,
        );
  return errors.map((error) => {
    const { kind, test } = error;
    const [weight, { happened }] = [weightOf(kind), partOf(run, test)];
    const message = kind === 'hang' ? '' : error.message || `exit ${run.exit}`;
    const causes = loss !== undefined ? [loss] : kind === 'hang' ? happened.map(placeOf) : [];
    const signature = { result: kind, test, message, causes, faults: happened.map(faultText) };
    const words = [weight !== 'accepted' && causes.at(-1), kind, generalised(message)];
    return { ...error, weight, signature, name: failureName(words.filter(Boolean).join(' ')) };
  });
}

const mayLoseConnection = (run: CommandRun, { tolerates, areGiven }: Judging): boolean =>
  tolerates ||
  kindsIn(run).some(
    (kind) =>
      kind === 'expire' || kind === 'isolate' || (!areGiven && (kind === 'lostLeader' || kind === 'outage')),
  );

/** An error that a command has printed, although it exited with 0. */
export interface StrayError {
  readonly kind: 'strayError';
  readonly message: string;
}

const strayOf = (run: CommandRun, { clean }: Judging) =>
  run.exit !== 0 || happenedIn(run).length === 0
    ? []
    : strayErrorsIn(
        run.output,
        clean.map(({ output }) => output),
      );

/** An assertion in a thread or a callback has failed, whether or not the exit code shows it. Other errors may be handled ones that a library logs. */
const strayAssertionsOf = (run: CommandRun, judging: Judging) =>
  strayOf(run, judging).filter(({ message }) => isAssertion(message));

export const strayErrorsOf = (run: CommandRun, judging: Judging): readonly StrayError[] =>
  strayOf(run, judging)
    .filter(
      ({ message, isOfConnection }) =>
        !isAssertion(message) && !(isOfConnection && mayLoseConnection(run, judging)),
    )
    .map(({ message }) => ({ kind: 'strayError', message }));

/** A hang has no message, so its last fault tells it from others. Most faults are a lost connection to the client. */
function placeOf({ step, fired }: Happened): string {
  const [kind, operation] = [kindOfStep(step), fired?.request?.operation];
  // It disconnects all clients, whichever request it comes at.
  if (kind === 'lostLeader') return kind;
  if (operation === undefined) return stepText(step);
  return kind === 'commitLate' || kind === 'staleRead' ? `${kind} at ${operation}` : operation;
}

export const isAlike = (one: Ending, other: Ending): boolean =>
  one.kind === other.kind && generalised(one.message) === generalised(other.message);

/** As `--do` takes it. */
export const stepText = (step: AuthoredStep): string => writeIntervention(step).replace(/^0s /, '');

function faultText({ step, fired }: Happened): string {
  const [fault, request] = [kindOfStep(step), fired?.request ?? null];
  if (fault === null || request === null) return stepText(step);
  return `${fault} at ${request.operation}${request.path === null ? '' : ` ${request.path}`}`;
}
