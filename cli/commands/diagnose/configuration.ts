/** `zablab diagnose zoo.cfg`: whether a configuration is sound, what it survives, and its risks. */
import { judgeConfiguration } from '../../../scenarios/analysis/configuration/judgeConfiguration.ts';
import type { ReadConfiguration } from '../../../scenarios/analysis/configuration/readConfiguration.ts';
import { type Risk, risksOf } from '../../../scenarios/analysis/configuration/risks.ts';
import type { FaultOutcome } from '../../../scenarios/analysis/diagnose/commonFaults.ts';
import type { Measured } from '../../../scenarios/analysis/diagnose/measure.ts';
import {
  type Account,
  badIn,
  remarkText,
  runScenario,
  say,
  together,
  verdictOf,
} from '../../../scenarios/index.ts';
import { type Changes, wordsOf } from '../../files/changes.ts';
import { configurationStory } from '../../files/configurationStory.ts';
import type { InputFile } from '../../files/inputFile.ts';
import { withChanges } from '../../files/prepareRun.ts';
import {
  accountOfDiagnosis,
  adviceBlocks,
  type Diagnosed,
  diagnosedOf,
  diagnosisDocument,
  printScreen,
  problemBlocks,
  type Remedied,
} from '../../output/diagnosis.ts';
import { ensembleText } from '../../output/releaseText.ts';
import { type Context, printJson } from '../../terminal/context.ts';
import { oneLine } from '../../terminal/oneLine.ts';
import type { Block } from '../../terminal/table.ts';
import { diagnoseMessage as message } from './texts.ts';

/** A failover of up to this length is the price of tolerating pauses, and needs no remedy. */
const ORDINARY_FAILOVER_US = 45_000_000;

const isUnusual = ({ outageUs, lateServers, endedAtUs }: Measured, problem: string): boolean =>
  problem === 'outage'
    ? outageUs > ORDINARY_FAILOVER_US
    : problem !== 'late' || lateServers.some(({ untilUs }) => untilUs === endedAtUs);

const riskText = ({ place, ...texts }: Risk, { language }: Context): string =>
  oneLine(`${texts[language]}${place === null ? '' : ` (${place.file}:${place.line})`}`);

/** Without the losses, which the lines of the faults show. */
const failuresIn = (
  account: Account,
  outcomes: readonly FaultOutcome[],
  { language }: Context,
): readonly string[] =>
  badIn(account)
    .filter(({ name }) => !outcomes.some(({ fault }) => fault === name))
    .map((remark) => oneLine(remarkText(remark, language)));

/** @param used - The release that is simulated. */
const notesOn = ({ isListOnly, release }: ReadConfiguration, options: Changes, used: string) => [
  ...(isListOnly ? [message('configuration.listOnly')] : []),
  ...(release === null && options.release === undefined ? [message('configuration.noRelease')] : []),
  ...(release !== null && options.release === undefined && release !== used
    ? [message('configuration.nearRelease', { named: release, release: used })]
    : []),
];

export function diagnoseConfiguration(
  files: readonly InputFile[],
  options: Changes & { readonly json?: boolean },
  context: Context,
): Remedied {
  const { language, io } = context;
  const read = configurationStory(...files);
  const found = withChanges(
    { kind: 'configuration', fallbackName: '', path: null, positionOf: () => null, ...read },
    options,
  );
  const names = files.map(({ shown }) => shown);
  const hasOwnFaults = (options.do ?? []).length > 0;
  const run = diagnosedOf([...names, ...wordsOf(options)], found, context, {
    matters: (problem, measured) => hasOwnFaults || isUnusual(measured, problem),
  });
  for (const line of read.warningsIn(language)) io.stderr.write(`${oneLine(line)}\n`);
  const { ensemble } = run.resolved.run;
  const { account: ofFaults, outcomes } = judgeConfiguration(found.scenario);
  const account = together(runScenario(run.resolved).account, ofFaults);
  const risks = risksOf(read.configuration, [found.scenario.ensemble.zooCfg ?? []].flat());
  const hasProblem = run.diagnosis?.hasProblem !== false;
  const isSound =
    !hasProblem &&
    verdictOf(hasOwnFaults ? ofFaults : account) === 'passed' &&
    risks.every(({ isSlow }) => isSlow);
  const failures = hasOwnFaults ? [] : failuresIn(account, outcomes, context);
  const verdict = context.text(
    message('configuration.verdict', { isSound, risks: failures.length > 0 ? 0 : risks.length }),
  );
  const isAlone = ensemble.servers.length === 1;
  const outcomeText = (outcome: FaultOutcome): string =>
    say({ id: 'found.fault', params: { ...outcome, isAlone } }, language);
  const diagnosed: Diagnosed = hasProblem
    ? run
    : { ...run, text: isSound || risks[0] === undefined ? run.text : risks[0][language] };
  if (options.json === true) {
    const faults = outcomes.map((one) => ({
      fault: one.fault,
      unavailableMs: one.outageUs / 1_000,
      losesWrites: one.losesWrites,
      text: outcomeText(one),
    }));
    printJson(
      {
        ...diagnosisDocument(diagnosed),
        sound: isSound,
        verdict,
        servers: ensemble.servers.length,
        release: ensemble.release,
        failures,
        risks: risks.map((risk) => ({ id: risk.id, ...risk.place, text: risk[language] })),
        faults,
      },
      context,
    );
  } else {
    const notes = notesOn(read.configuration, options, ensemble.release);
    const limit = { limitMs: ensemble.syncLimit * ensemble.tickTime };
    const blocks: readonly Block[] = [
      [context.text(message('configuration.failures')), failures],
      [context.text(message('configuration.risks')), risks.map((risk) => riskText(risk, context))],
      [context.text(message('configuration.faults')), outcomes.map(outcomeText)],
      [
        context.text(message('configuration.tradeOffLabel')),
        isAlone || hasProblem ? [] : [context.text(message('configuration.tradeOff', limit))],
      ],
      ...(hasProblem ? [...problemBlocks(diagnosed, context), ...adviceBlocks(diagnosed, context)] : []),
      [context.text(message('label.note')), notes.map((note) => context.text(note))],
    ];
    const heading = `${oneLine(names.join(', '))} · ${ensembleText(ensemble, context)}`;
    printScreen({ title: verdict, heading, blocks, commands: diagnosed.commands }, context);
  }
  // Faults of `--do` make it a story, whose outages count.
  const accountOf = (): Account =>
    hasOwnFaults ? together(accountOfDiagnosis(run, context), ofFaults) : account;
  return { remedied: run.diagnosis?.remedy?.story ?? run.story, accountOf };
}
