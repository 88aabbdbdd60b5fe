/** The record of the results of campaigns. */
import { badIn, type Remark } from '../../../scenarios/run/account/account.ts';
import { knownBugsIn } from '../../../scenarios/run/account/knownBugRuns.ts';
import { simulatedText } from '../../../scenarios/text/simulated.ts';
import { fullName } from '../../output/propertyText.ts';
import { type FailureRecord, type Judged, judged, runRemark } from '../../output/report/record.ts';
import { recordMessage } from '../../output/report/texts.ts';
import { BUILD } from '../../../scenarios/run/version.ts';
import { withTables } from '../../search/guaranteeTable.ts';
import { placeKey } from '../../search/resultLines.ts';
import type { Context } from '../../terminal/context.ts';
import { commandOnFile, shellWords } from '../../terminal/oneLine.ts';
import { knownLines } from './knownFailures.ts';
import type { MergedResults } from './mergedResults.ts';
import { fileIn, simulatedBy, withOptionsOf } from '../../search/storedSearch.ts';
import { reportMessage } from './texts.ts';
import { limitTexts } from '../../output/report/judgedRuns.ts';

/** For the first line of each format. */
export const sizeOf = ({ runs, events, violated, account }: MergedResults) => ({
  runs,
  events,
  found: violated.length,
  knownBugs: knownBugsIn(account).length,
  hasFailed: badIn(account).length > 0,
});

/** @returns The releases of the searches: "ZooKeeper 3.9.5 with zablab's fixes". */
export function simulatedTexts({ campaigns }: MergedResults, context: Context): readonly string[] {
  const texts = campaigns.map(simulatedBy).map(({ unless: file, ...simulated }) => {
    const text = simulatedText(simulated, context.language);
    return file === null ? text : context.text(reportMessage('report.unless', { text, file }));
  });
  return [...new Set(texts)];
}

/** @param files - As typed. */
export function resultsRecord(files: readonly string[], results: MergedResults, context: Context): Judged {
  const { runs, found, damaged, campaigns } = results;
  const [build = null, ...others] = buildsOf(results);
  const warnings = [
    ...(runs > 0 && others.length === 0 && build !== BUILD
      ? [reportMessage('report.otherBuild', { build, own: BUILD })]
      : []),
    ...(results.countedTwice > 0 ? [reportMessage('report.countedTwice', results)] : []),
    ...(damaged > 0 ? [reportMessage('report.damaged', { lines: damaged })] : []),
  ];
  const [file = null, ...otherFiles] = new Set(campaigns.map(({ options }) => fileIn(options)));
  const folder = otherFiles.length === 0 ? file : null;
  const size = context.text(reportMessage('report.size', sizeOf(results)));
  const summary = [size, ...simulatedTexts(results, context), ...limitTexts(results.account, context)].join(
    ' · ',
  );
  const record = judged(
    { subject: 'search', shown: folder ?? context.text(recordMessage('record.search')), folder },
    {
      account: [...results.account, ...gapsOf(results)],
      failures: found.map((one) => failureOf(one, results, context)),
      originOf: (remark) => originOf(remark, results),
      warnings: [...warnings.map((message) => ({ sentence: context.text(message) })), ...results.warnings],
      summary,
      details: [summary, ...knownLines(results, context)].join('\n'),
      command: ['report', ...files, '--strict'],
    },
    context,
  );
  return withTables(record, results.tables, results.counterexamples);
}

/** What has failed or was missed outside the numbered runs, such as an expectation, is repeated by its whole search. */
function originOf(
  remark: Remark,
  { searches }: MergedResults,
): Pick<FailureRecord, 'file' | 'position' | 'commands'> {
  const search = searches.find(({ account, options }) => options.length > 0 && account.includes(remark));
  if (search === undefined) return {};
  const file = fileIn(search.options);
  return {
    ...(file !== null && { file }),
    ...search.places.get(placeKey(remark)),
    commands: { repeat: shellWords(['zablab', 'fuzz', ...search.options]) },
  };
}

/** The runs of a command are repeated by their faults, not by their numbers. */
export const repeatOf = ({
  first,
  options,
  failure,
}: Pick<MergedResults['found'][number], 'first' | 'options' | 'failure'>): string =>
  options.includes('--exec')
    ? failure === null
      ? shellWords(['zablab', 'fuzz', ...options])
      : withOptionsOf(options, failure.again)
    : shellWords(['zablab', 'fuzz', ...options, '--only', String(first)]);

function failureOf(
  { property, runs, first, options, failure }: MergedResults['found'][number],
  { account }: MergedResults,
  context: Context,
): FailureRecord {
  const { language } = context;
  const { damage = null, steps = [], capsule = '', replay = '', link = null } = failure ?? {};
  const file = fileIn(options);
  const kind = badIn(account).find((entry) => entry.name === property)?.kind ?? 'property';
  const { inquiry, neededParts } = damage ?? {};
  const headline = damage?.headline[language] ?? null;
  // That of a program is its error, of which the name has only the general form.
  const [name, condition] =
    kind === 'program'
      ? [headline ?? property, null]
      : [fullName(property, context), inquiry === undefined ? headline : (neededParts?.[language] ?? null)];
  const times = context.text(reportMessage('report.runs', { runs, first }));
  return {
    kind,
    name: property,
    sentence: context.text(reportMessage('report.failure', { name, times, isOfProgram: kind === 'program' })),
    ...(file !== null && { file }),
    ...failure?.place,
    condition,
    label: failure?.label,
    isInTable: failure?.isInTable === true,
    ...(inquiry && { inquiry }),
    run: first,
    runs,
    steps,
    explanation: damage && {
      causes: damage.causes.map((cause) => ({ ...cause, text: cause.text[language] })),
    },
    saved: capsule || null,
    commands: {
      repeat: repeatOf({ first, options, failure }),
      replay: replay || null,
      view: damage && commandOnFile('view', capsule || null),
    },
    link,
  };
}

export const buildsOf = ({ coverage }: MergedResults): readonly (string | null)[] => [
  ...new Set(coverage.map(({ build }) => build)),
];

/** Runs that were planned and are missing, or that do not belong together. */
function gapsOf(results: MergedResults): readonly Remark[] {
  const { coverage } = results;
  const builds = buildsOf(results).map((build) => ({
    build,
    runs: coverage.reduce((sum, one) => sum + (one.build === build ? one.runs : 0), 0),
  }));
  return [
    ...coverage
      .filter(({ isComplete }) => isComplete !== true)
      .map((one) => {
        const command = shellWords(['zablab', 'fuzz', ...(one.options ?? ['…'])]);
        const id = one.isComplete === null ? 'report.unplanned' : 'report.incomplete';
        return runRemark('missed', command, reportMessage(id, { ...one, command }));
      }),
    ...(builds.length > 1
      ? [runRemark('missed', 'one build', reportMessage('report.builds', { builds }))]
      : []),
  ];
}
