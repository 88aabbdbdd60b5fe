/** Judges the runs of a command, and groups those that end alike. */
import { errorIn, generalised } from '../../../scenarios/search/exec/errorMessage.ts';
import { type Suspicion, suspicionsIn } from '../../../scenarios/search/exec/suspicions.ts';
import { type FaultKind, kindOfStep } from '../../../scenarios/search/exec/sweep.ts';
import { failureName } from '../../../scenarios/search/programs/programSubject.ts';
import type { AuthoredStep } from '../../../scenarios/index.ts';
import type { LoggedFault } from '../../../scenarios/run/requestLog.ts';
import { readTrigger, writeTrigger } from '../../../scenarios/story/syntax/triggerText.ts';
import type { CommandRun } from './commandRunner.ts';

export interface Verdict {
  readonly kind: 'wrongResult' | 'hang' | 'connectionError';
  /** From the output; empty if it has none. */
  readonly message: string;
  /**
   * `accepted`: a connection error that is tolerated, or that is the right answer of a client that reaches no server. `afterExpiry`: the session was
   * lost, which many correct tests cannot survive. `flaky`: the command also ends like this without faults.
   */
  readonly weight: 'failure' | 'accepted' | 'afterExpiry' | 'flaky';
  /** The same for runs that end alike. */
  readonly name: string;
}

export interface Group<What> {
  what: What;
  /** The one with the simplest faults. */
  run: CommandRun;
  runs: number;
  readonly kinds: Set<FaultKind>;
  /** Null: it was not run again. */
  reruns: { readonly failed: number; readonly of: number } | null;
}

export interface Judging {
  readonly clean: readonly CommandRun[];
  readonly tolerates: boolean;
  /** The user has asked for expiries, so what follows them counts. */
  readonly minds: 'expiry' | 'noExpiry';
}

/** A step of a run that took effect; with its request, if it has a trigger. */
export interface Happened {
  readonly step: AuthoredStep;
  readonly fired: LoggedFault | null;
}

/** @returns The faults of a run that happened: those without a trigger, and then the others in their order. */
export function happenedIn({ steps, log }: CommandRun): readonly Happened[] {
  const waits = (step: AuthoredStep): boolean =>
    step.on !== undefined || /^(?:lose|commit)/.test(kindOfStep(step) ?? '');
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
  if (fault === 'trigger')
    return !/^(?:lose|commit)/.test(kindOfStep(step) ?? '') && writeTrigger(own) === trigger;
  // The verb may have named the client, and `loseReply` always waits for a reply.
  return fault in step && writeTrigger({ ...own, at: fired.at, by: own.by ?? fired.by }) === trigger;
}

const kindsIn = (run: CommandRun): readonly FaultKind[] =>
  happenedIn(run).flatMap(({ step }) => kindOfStep(step) ?? []);

/** @returns Null if the command has passed. */
export function verdictOf(run: CommandRun, { clean, tolerates, minds }: Judging): Verdict | null {
  if (run.exit === 0) return null;
  const error = run.exit === null ? null : errorIn(run.output, clean[0]?.output ?? '');
  const kind = error === null ? 'hang' : error.isOfConnection ? 'connectionError' : 'wrongResult';
  const message = error?.message ?? '';
  const [happened, kinds] = [happenedIn(run), kindsIn(run)];
  const isExpired = kinds.includes('expire');
  const isAccepted = kind === 'connectionError' && (tolerates || isExpired || kinds.includes('isolate'));
  const weight =
    happened.length === 0
      ? 'flaky'
      : isAccepted
        ? 'accepted'
        : isExpired && minds === 'noExpiry'
          ? 'afterExpiry'
          : 'failure';
  const detail = kind === 'hang' && !isExpired ? placeOf(happened.at(-1)) : generalised(message);
  return {
    kind,
    message,
    weight,
    name: failureName(`${weight}${isExpired ? ' expired' : ''} ${kind} ${detail}`),
  };
}

/** A hang has no message, so its last fault tells it from others. Most faults are a lost connection to the client. */
function placeOf(last: Happened | undefined): string {
  const kind = last === undefined ? null : kindOfStep(last.step);
  return `${kind === 'commitLate' || kind === 'staleRead' ? kind : ''} ${last?.fired?.request?.operation ?? ''}`;
}

export class Findings {
  readonly verdicts = new Map<string, Group<Verdict>>();
  readonly suspicions = new Map<string, Group<Suspicion>>();
  /** Triggers of single faults that never fired. */
  readonly unfired: string[] = [];
  runs = 0;
  passed = 0;
  faults = 0;
  runsWithFaults = 0;
  private readonly judging: Judging;

  constructor(judging: Judging) {
    this.judging = judging;
  }

  add(run: CommandRun): Verdict | null {
    const verdict = verdictOf(run, this.judging);
    const { length } = happenedIn(run);
    this.runs++;
    this.faults += length;
    if (length > 0) this.runsWithFaults++;
    if (verdict === null) this.passed++;
    else count(this.verdicts, verdict.name, verdict, run);
    const logs = this.judging.clean.map(({ log }) => log);
    const suspicions = suspicionsIn(run.log, logs).map(
      (one) => [`${one.kind} ${one.write.operation} ${folderOf(one.path)}`, one] as const,
    );
    for (const [name, suspicion] of new Map(suspicions)) count(this.suspicions, name, suspicion, run);
    return verdict;
  }

  /** @returns The groups of one weight, the worst first. */
  weighing(weight: Verdict['weight']): readonly Group<Verdict>[] {
    const groups = [...this.verdicts.values()].filter(({ what }) => what.weight === weight);
    return (['wrongResult', 'hang', 'connectionError'] as const).flatMap((kind) =>
      groups.filter(({ what }) => what.kind === kind),
    );
  }
}

const folderOf = (path: string): string => path.split('/').map(generalised).slice(0, -1).join('/');

const PLAINEST_FIRST: readonly FaultKind[] = [
  'loseReply',
  'loseRequest',
  'disconnect',
  'staleRead',
  'isolate',
  'commitLate',
  'expire',
];

/** Fewer and plainer faults are easier to read. One that names no client does not depend on which client connects first. */
const difficultyOf = (run: CommandRun): number =>
  kindsIn(run).reduce((sum, kind) => sum + 100 + 2 * PLAINEST_FIRST.indexOf(kind), 0) +
  Number(run.steps.some(({ on = '' }) => readTrigger(on)?.by));

function count<What>(groups: Map<string, Group<What>>, name: string, what: What, run: CommandRun): void {
  const group = groups.get(name) ?? { what, run, runs: 0, kinds: new Set(), reruns: null };
  groups.set(name, group);
  group.runs++;
  // Runs overlap, so they end in any order.
  if (difficultyOf(run) < difficultyOf(group.run)) Object.assign(group, { what, run });
  for (const kind of kindsIn(run)) group.kinds.add(kind);
}
