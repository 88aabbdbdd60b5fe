/** The table of guarantees, as plain data. The terminal, JSON, the reports for CI and merged results all show this record. */
import type { LocalText } from '../../scenarios/text/language.ts';
import type { FaultLimits } from '../faultLimits.ts';
import type { Tried } from '../subject.ts';
import type { Counterexample } from '../tally.ts';
import { type Broken, type GuaranteeName, isClientGuarantee, worthShowing } from './guarantee.ts';

export const causeKinds = ['key', 'step', 'bug', 'design', 'unknown'] as const;

export interface Cause {
  /** `key`: of the user's file. `step`: of the user's procedure. `design`: ZooKeeper does not give this guarantee. */
  readonly kind: (typeof causeKinds)[number];
  readonly text: Required<LocalText>;
  /** The known bugs of the release behind it, which `--accept` takes. */
  readonly bugs: readonly string[];
  /** A change with which the story was played, and did no such harm. */
  readonly remedy: Required<LocalText> | null;
  /** False: only the full report can say why the guarantee broke. */
  readonly isExplained: boolean;
}

/** The shortest story of a run that breaks a guarantee. */
export interface Breach extends Broken {
  readonly run: number;
  /** The verbs of its added faults, in the order in which they happen. */
  readonly verbs: readonly string[];
  /** The same in words. */
  readonly faultsText: Required<LocalText>;
  /** Null: the search ended before it had looked for the cause. */
  readonly cause: Cause | null;
  /** Null if it was not saved. */
  readonly capsule: string | null;
}

/** The ensemble as it starts. */
export interface EnsembleFacts {
  readonly voters: number;
  readonly observers: number;
  /** Any so many voters may be down, and a quorum is left. Null: the files of the servers give different quorums. */
  readonly mayBeDown: number | null;
  /** The voters without each of which no quorum is left. */
  readonly needed: readonly number[];
  /** The longest time without writes that was measured after the loss of the leader's machine; null if no other leader came. */
  readonly failoverUs: number | null;
  /** Later steps change the members. */
  readonly isChanged: boolean;
}

/** What is known before the first run. */
export interface TableSubject {
  /** As typed. */
  readonly file: string;
  /** "ZooKeeper 3.10.0" */
  readonly release: Required<LocalText>;
  readonly ensemble: EnsembleFacts;
  /** How many there are, within the limits on faults. Null: the search does not list them. */
  readonly singleFaults: number | null;
  readonly limits: FaultLimits;
  /** The rows: all guarantees, or the one of `--find`. */
  readonly names: readonly GuaranteeName[];
  /** The bugs that the user has accepted. */
  readonly accept: readonly string[];
  /** The guarantees that the check of the configuration finds at risk, whatever the runs show. */
  readonly atRisk: readonly GuaranteeName[];
}

export interface Row {
  readonly name: GuaranteeName;
  /** `atRisk`: no run breaks it, but the check of the configuration objects. `notTried`: no run could have broken it. */
  readonly result: 'broken' | 'noneFound' | 'atRisk' | 'notTried';
  /** The fewest faults that are not excused; without any, the fewest that are. */
  readonly fewest: Breach | null;
  /** Only if `fewest` needs a failing disk: the fewest faults without one, or null. */
  readonly withHealthyDisks?: Breach | null;
  /** An excused run with fewer faults than `fewest`. */
  readonly excused?: Breach;
}

export interface GuaranteeTable extends TableSubject {
  /** The words after `zablab fuzz` that determine the runs. */
  readonly options: readonly string[];
  readonly runs: number;
  readonly tried: Tried;
  /** Runs that were planned are missing, or have no verdict. */
  readonly isIncomplete: boolean;
  /** Runs in which the ensemble did not recover, for a reason that does not count as an outage. */
  readonly unrecovered: number;
  readonly rows: readonly Row[];
}

export const NOTHING_TRIED: Tried = { singleFaults: 0, combinations: 0, faultsMax: 0, withClients: 0 };

/** Whether it fails the search, which it does only if it is not excused. @param names - The rows of that search. */
export const isFailing = ({ name, excuse }: Broken, names: readonly GuaranteeName[]): boolean =>
  excuse === undefined && (!isClientGuarantee(name) || names.length === 1);

export const breachesIn = ({ fewest, withHealthyDisks, excused }: Row): readonly Breach[] =>
  [fewest, withHealthyDisks, excused].flatMap((breach) => breach ?? []);

/** @returns The known bugs behind all that fails the search, after those that are accepted already; nothing without a new one. */
export function bugsToAcceptIn({ rows, names, accept }: GuaranteeTable): readonly string[] {
  const failing = rows.flatMap(breachesIn).filter((breach) => isFailing(breach, names));
  const bugs = failing.flatMap(({ cause }) => cause?.bugs ?? []);
  return bugs.every((bug) => accept.includes(bug)) ? [] : [...new Set([...accept, ...bugs])];
}

interface Findings {
  readonly breaches: readonly Breach[];
  /** A search that was interrupted has not shrunk them all. */
  readonly counterexamples: readonly Counterexample[];
  readonly tried: Tried;
  readonly runs: number;
}

/** @param unshrunk - Makes a breach of a run that has none. */
export function rowsOf(
  { names, atRisk }: Pick<TableSubject, 'names' | 'atRisk'>,
  { breaches, counterexamples, tried, runs }: Findings,
  unshrunk: (counterexample: Counterexample) => Breach,
): readonly Row[] {
  const isShrunk = ({ index, broken }: Counterexample): boolean =>
    breaches.some(
      ({ run, name, excuse }) => run === index && name === broken.name && excuse === broken.excuse,
    );
  const others = worthShowing(counterexamples, ({ broken }) => broken).filter((run) => !isShrunk(run));
  const all = [...breaches.toSorted((a, b) => a.run - b.run), ...others.map(unshrunk)];
  const shown = worthShowing(all, (breach) => breach);
  return names.map((name): Row => {
    const own = shown.filter((breach) => breach.name === name);
    const [counted, healthy = null] = own.filter(({ excuse }) => excuse === undefined);
    const excused = own.find(({ excuse }) => excuse !== undefined);
    if (counted !== undefined)
      return {
        name,
        result: 'broken',
        fewest: counted,
        ...(counted.needsFailingDisk && { withHealthyDisks: healthy }),
        ...(excused && { excused }),
      };
    if (excused !== undefined) return { name, result: 'broken', fewest: excused };
    const isTried = runs > 0 && (!isClientGuarantee(name) || tried.withClients > 0);
    return {
      name,
      result: atRisk.includes(name) ? 'atRisk' : isTried ? 'noneFound' : 'notTried',
      fewest: null,
    };
  });
}
