/** Makes the table of guarantees of a search of a story or a `zoo.cfg`. */
import { setImmediate } from 'node:timers/promises';
import { type Account, badIn, missedIn } from '../../scenarios/run/account/account.ts';
import { LEADERLESS } from '../../scenarios/run/failure.ts';
import { faults as commonFaults } from '../../scenarios/text/commonFaults.ts';
import { inEachLanguage } from '../../scenarios/text/translated.ts';
import { brokenBy, faultsOf, unshrunkBreach } from '../../search/guarantees/breach.ts';
import { causeOf } from '../../search/guarantees/cause.ts';
import { ensembleFactsOf } from '../../search/guarantees/ensembleFacts.ts';
import {
  type Broken,
  type GuaranteeName,
  guaranteeNames,
  worthShowing,
} from '../../search/guarantees/guarantee.ts';
import {
  type Breach,
  type Cause,
  type GuaranteeTable,
  isFailing,
  NOTHING_TRIED,
  rowsOf,
  type TableSubject,
} from '../../search/guarantees/table.ts';
import type { Counterexample, Tally } from '../../search/tally.ts';
import { testedText } from '../output/releaseText.ts';
import type { FailureRecord, Judged } from '../output/report/record.ts';
import { type Context, contextOf } from '../terminal/context.ts';
import { unlessInterrupted } from '../terminal/errors.ts';
import type { FailureReport } from './failureReport.ts';
import type { FuzzSetting } from './fuzzOptions.ts';
import type { Searched } from './runSearch.ts';

/** A failure, and what the table says of it. */
export interface Tabled {
  readonly report: FailureReport;
  readonly breaches: readonly Breach[];
  /** The table names its cause, so it needs no report. */
  readonly isInTable: boolean;
}

export interface TabledSearch {
  readonly table: GuaranteeTable;
  readonly failures: readonly Tabled[];
}

/** @returns The value of `--find`. */
export const soughtBy = ({ find, findOfClients = null }: FuzzSetting): GuaranteeName | null =>
  find ?? findOfClients;

function namesOf(setting: FuzzSetting): readonly GuaranteeName[] {
  const sought = soughtBy(setting);
  return sought === null ? guaranteeNames : [sought];
}

/** A search for one harm, and a single run, end with the report of their failure. */
export const endsWithTable = ({ listed, find, isChosen }: FuzzSetting): boolean =>
  listed !== undefined && find === null && isChosen !== true;

/** An excused run, and one that breaks a guarantee of clients, have a report although they fail no search. */
export function failsSearch({ group }: FailureReport, setting: FuzzSetting): boolean {
  const { broken } = group.first;
  return broken === undefined || isFailing(broken, namesOf(setting));
}

/** @returns The entries that the table does not show: it has the limits on faults, and the bugs that do harm. A loop that passes is no news. */
export const beyondTable = (account: Account): Account =>
  account.filter((entry) => {
    const { known, topic } = entry;
    const isPassingLoop = topic === 'loop' && entry.outcome === 'missed' && entry.isOptional === true;
    return known === undefined && topic !== 'limits' && topic !== 'accepted' && !isPassingLoop;
  });

/** A counterexample fails the search through an entry that has only the name of its property. Its row says more. */
export function withTables(
  record: Judged,
  tables: readonly GuaranteeTable[],
  counterexamples: readonly Counterexample[] = [],
): Judged {
  const properties = counterexamples.map(({ failure }) => failure.property);
  // A run that breaks a guarantee violates further properties on the side. They have no run of their own to show.
  const isBroken = counterexamples.some(({ broken }) => isFailing(broken, guaranteeNames));
  const isOnlyNamed = ({ kind, name, run, inquiry }: FailureRecord): boolean =>
    (run ?? inquiry) === undefined &&
    (kind === 'property'
      ? isBroken || properties.includes(name)
      : kind === 'run' && properties.includes(name));
  const failures = record.failures.map((failure) =>
    isOnlyNamed(failure) ? { ...failure, isInTable: true } : failure,
  );
  return tables.length === 0 ? record : { ...record, failures, tables };
}

/** @returns Null for a search that has no table. */
export function tableSubjectOf(setting: FuzzSetting, { io }: Context): TableSubject | null {
  const { listed, file, story, accept, objections = [] } = setting;
  const { verbs, maxFaults } = setting.options;
  if ((listed ?? soughtBy(setting)) === null || file === null || story === null || setting.isChosen === true)
    return null;
  return {
    file,
    release: inEachLanguage((language) => testedText(story, contextOf(io, language))),
    ensemble: ensembleFactsOf(story),
    singleFaults: listed?.faults ?? null,
    limits: { verbs, maxFaults },
    names: namesOf(setting),
    accept,
    atRisk: atRiskBy(objections),
  };
}

function atRiskBy(objections: Account): readonly GuaranteeName[] {
  const names = badIn(objections).map(({ name }): readonly GuaranteeName[] => {
    if (name === LEADERLESS) return ['outage'];
    if (name.startsWith('listsDiffer')) return ['split-brain', 'lost-write'];
    return Object.hasOwn(commonFaults, name) ? ['lost-write'] : [];
  });
  return [...new Set(names.flat())];
}

export function tableOf(
  subject: TableSubject,
  tally: Tally,
  rest: Pick<GuaranteeTable, 'options' | 'isIncomplete'> & { readonly breaches: readonly Breach[] },
): GuaranteeTable {
  const { runs, tried = NOTHING_TRIED, counterexamples = [], unrecoverable } = tally;
  const { options, isIncomplete, breaches } = rest;
  return {
    ...subject,
    options,
    runs,
    tried,
    isIncomplete,
    unrecovered: unrecoverable.reduce((sum, reason) => sum + reason.runs, 0),
    rows: rowsOf(subject, { breaches, counterexamples, tried, runs }, unshrunkBreach),
  };
}

/** Looks for the cause and the remedy of each row. After an interruption, the remaining rows have none. */
export async function tabledSearch(
  subject: TableSubject,
  setting: FuzzSetting,
  { summary, reports }: Searched,
  context: Context,
): Promise<TabledSearch> {
  const causeIn = async (report: FailureReport, name: GuaranteeName | null): Promise<Cause | null> => {
    context.progress.show(context.text({ id: 'progress.cause', params: {} }));
    // Signals are delivered between two turns of the event loop.
    await setImmediate();
    const asking = { plan: setting, options: setting.options, remedy: report.record.inquiry?.remedy };
    return (await unlessInterrupted(() => causeOf(report, name, asking))) ?? null;
  };
  const candidates = reports.flatMap((report) => brokenBy(report).map((broken) => ({ report, broken })));
  const isOwn = ({ report, broken }: (typeof candidates)[number]): boolean =>
    broken.name === (report.group.first.broken?.name ?? report.group.first.harm);
  const asked = candidates.filter(({ broken }) => subject.names.includes(broken.name));
  // A run that was shrunk for a guarantee explains it better than one that breaks it on the side.
  const best = worthShowing(
    [...asked.filter(isOwn), ...asked.filter((found) => !isOwn(found))],
    ({ broken }) => broken,
  );
  const failures: Omit<Tabled, 'isInTable'>[] = [];
  for (const report of reports) {
    const breaches: Breach[] = [];
    for (const found of asked.filter(
      (other) => other.report === report && (isOwn(other) || best.includes(other)),
    ))
      breaches.push(await breachOf(report, found.broken, await causeIn(report, found.broken.name)));
    failures.push({ report, breaches });
  }
  const breaches = failures.flatMap((failure) => failure.breaches);
  const tabled: Tabled[] = [];
  for (const { report, breaches: own } of failures) {
    const cause = own[0] === undefined ? await causeIn(report, null) : own[0].cause;
    const isNamed =
      report.group.first.broken !== undefined ||
      ((cause?.kind === 'key' || cause?.kind === 'step') &&
        breaches.some((breach) => breach.cause?.text.en === cause.text.en));
    tabled.push({
      report,
      breaches: own,
      isInTable: endsWithTable(setting) && isNamed && cause?.isExplained !== false,
    });
  }
  const isIncomplete =
    summary.isInterrupted ||
    summary.fault !== null ||
    summary.hasGaps ||
    missedIn(summary.account).length > 0;
  return {
    table: tableOf(subject, summary, { options: setting.drawOptions, isIncomplete, breaches }),
    failures: tabled,
  };
}

async function breachOf(report: FailureReport, broken: Broken, cause: Cause | null): Promise<Breach> {
  const drawn = { story: report.story, kept: report.drawn.kept };
  const faults = await unlessInterrupted(() => faultsOf(drawn));
  const breach = unshrunkBreach({ index: report.group.first.index, broken, drawn });
  return { ...breach, ...faults, cause, capsule: report.record.saved ?? null };
}
