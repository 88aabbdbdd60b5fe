/** Prints the outages of a run, their cause, what would have helped, and the command that shows it. */
import {
  diagnose as diagnosisOf,
  type Diagnosis,
  findCause,
  findCauses,
  type KnownBug,
  moment,
  remedyText,
  type ResolvedScenario,
  resolveScenario,
  safetyRemedy,
  say,
  type Scenario,
  tell,
  tellWarning,
  textIn,
  wrongAddresses,
} from '../../scenarios/index.ts';
import { type Context, printJson } from '../terminal/context.ts';
import { type Changes, wordsOf } from '../files/changes.ts';
import { brokenRunOf, knownBugOf } from '../files/brokenRun.ts';
import { withChanges } from '../files/prepareRun.ts';
import type { FoundStory } from '../files/storySource.ts';
import { oneLine, shellWords } from '../terminal/oneLine.ts';
import { fullName } from './propertyText.ts';
import { outageTexts } from './outages.ts';
import { ensembleText, knownBugLabel, knownBugTexts } from './releaseText.ts';
import { networkNoteOf, remedyCommand } from './remedy.ts';
import { table } from '../terminal/table.ts';
import { unbroken, wrap } from '../terminal/width.ts';

interface Diagnosed {
  readonly word: string;
  /** The options that changed the story, as typed. */
  readonly changes: readonly string[];
  readonly story: Scenario;
  readonly resolved: ResolvedScenario;
  /** Whether `zablab run` takes the same word. */
  readonly isStory: boolean;
  /** The property that the run violates. */
  readonly violated: string | null;
  readonly knownBug: KnownBug | null;
}

/** Wider lines are hard to read. */
const COLUMNS_MAX = 100;
/** Ten seconds of work at most, on a slow machine. */
const EVENTS_MAX = 5_000_000;

/** @param original - Without the changes. @returns The story with the changes and the remedy. */
export function printDiagnosis(
  word: string,
  original: FoundStory,
  options: Changes & { readonly json?: boolean },
  context: Context,
): Scenario {
  const { io, language } = context;
  const found = withChanges(original, options);
  const { scenario: story } = found;
  const resolved = resolveScenario(story, found.fallbackName);
  const isStory = found.kind !== 'configuration';
  const diagnosis = diagnosisOf(story, EVENTS_MAX);
  const broken = isStory && diagnosis !== null ? brokenRunOf(found) : null;
  const violated = broken?.failure.property ?? null;
  const knownBug = broken === null ? null : knownBugOf(broken);
  const warnings =
    found.warningsIn?.(language) ??
    resolved.warnings.map((warning) => tellWarning(warning, language, word, found.positionOf(warning)));
  for (const line of warnings) io.stderr.write(`${oneLine(line)}\n`);
  const diagnosed = { word, changes: wordsOf(options), story, resolved, isStory, violated, knownBug };
  if (options.json === true) printJson(documentOf(diagnosed, diagnosis, context), context);
  else io.stdout.write(`${diagnosisLines(diagnosed, diagnosis, context).join('\n')}\n`);
  return diagnosis?.remedy?.story ?? story;
}

function diagnosisLines(
  { word, changes, story, resolved, isStory, violated, knownBug }: Diagnosed,
  diagnosis: Diagnosis | null,
  context: Context,
): readonly string[] {
  const { stdout } = context.io;
  const { language } = context;
  const paint = context.paint(stdout);
  const columns = Math.min(stdout.columns, COLUMNS_MAX);
  const { title } = resolved.texts;
  const { ensemble, seed } = resolved.run;
  const heading = [
    oneLine(context.text({ id: 'run.heading', params: { story: resolved.name, seed } })),
    ensembleText(ensemble, context),
  ].join(' · ');
  const causes = diagnosis?.hasProblem === true ? findCauses(story, diagnosis.before) : [];
  const command = remedyCommand(word, changes, diagnosis?.remedy ?? null, isStory);
  const safe = violated === null ? null : safetyRemedy(story, [violated], EVENTS_MAX);
  const change = safe === null ? [] : ['--set', `${safe.key}=${safe.better}`];
  const commands = [
    safe === null ? command : shellWords(['zablab', 'run', word, ...changes, ...change]),
    violated === null ? null : shellWords(['zablab', 'explain', word, ...changes]),
  ];
  const wrong = diagnosis === null ? [] : wrongAddresses(resolved, diagnosis.before, language);
  const isAddressWrong = wrong.length > 0 && (diagnosis?.remedy ?? null) === null;
  const remedy = isAddressWrong
    ? context.text({ id: 'diagnose.correctFiles', params: {} })
    : say(safe?.text ?? remedyText(diagnosis, ensemble), language);
  const late = (diagnosis?.before.lateServers ?? []).map(({ server, fromUs, untilUs }) =>
    context.text({
      id: 'diagnose.lateServer',
      params: { server, from: unbroken(moment(fromUs)), lasted: unbroken(moment(untilUs - fromUs)) },
    }),
  );
  return [
    ...(title === null ? [] : [paint.bold(textIn(title, language))]),
    ...wrap(heading, columns).map((line) => paint.dim(line)),
    '',
    ...table(
      [
        [
          context.text({ id: 'run.outages', params: {} }),
          [...(diagnosis === null ? [] : outageTexts(diagnosis.before, context)), ...late],
        ],
        [context.text({ id: 'diagnose.network', params: {} }), [networkNoteOf(story, context) ?? []].flat()],
        [
          context.text({ id: 'diagnose.cause', params: {} }),
          [...wrong, ...causes.map((cause) => `${tell(cause, language)} (${unbroken(moment(cause.atUs))})`)],
        ],
        [context.text({ id: 'run.remedy', params: {} }), [paint.bold(remedy)]],
        [
          context.text({ id: 'run.properties', params: {} }),
          violated === null
            ? []
            : [context.text({ id: 'check.broken', params: { name: fullName(violated, context) } })],
        ],
        [knownBugLabel(context), knownBugTexts(knownBug, context)],
      ],
      columns,
      paint,
    ),
    ...nextLines(commands, context, paint),
  ];
}

function nextLines(
  commands: readonly (string | null)[],
  context: Context,
  paint: ReturnType<Context['paint']>,
): readonly string[] {
  const shown = commands.filter((command) => command !== null);
  if (shown.length === 0) return [];
  return ['', context.text({ id: 'run.next', params: {} }), ...shown.map((line) => `  ${paint.cyan(line)}`)];
}

function documentOf(
  { word, changes, story, resolved, isStory, violated, knownBug }: Diagnosed,
  diagnosis: Diagnosis | null,
  context: Context,
): Readonly<Record<string, unknown>> {
  const { language } = context;
  const { remedy = null, before = null } = diagnosis ?? {};
  const cause = diagnosis?.hasProblem === true ? findCause(story, diagnosis.before) : null;
  return {
    story: resolved.name,
    seed: resolved.run.seed,
    outages: before?.outages.map(({ fromUs, untilUs, withoutQuorumUs, cause: { kind } }) => ({
      fromMs: fromUs / 1_000,
      untilMs: untilUs === null ? null : untilUs / 1_000,
      lastedMs: ((untilUs ?? before.endedAtUs) - fromUs) / 1_000,
      withoutQuorumMs: withoutQuorumUs / 1_000,
      cause: kind,
    })),
    lateServers: before?.lateServers.map(({ server, fromUs, untilUs }) => ({
      server,
      fromMs: fromUs / 1_000,
      lastedMs: (untilUs - fromUs) / 1_000,
    })),
    cause: cause === null ? null : tell(cause, language),
    remedy:
      remedy === null
        ? null
        : {
            kind: remedy.kind,
            ...(remedy.kind === 'setting'
              ? { setting: remedy.key, value: remedy.value, better: remedy.better }
              : {}),
            unavailableMs: remedy.after.outageUs / 1_000,
          },
    ...(violated === null ? {} : { violated, knownBug }),
    text: say(remedyText(diagnosis, resolved.run.ensemble), language),
    next: remedyCommand(word, changes, remedy, isStory),
  };
}
