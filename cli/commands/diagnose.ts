/** `zablab diagnose`: outages of a run, their cause, what would have helped, and the command that shows it. */
import { extname, resolve } from 'node:path';
import {
  diagnose as diagnosisOf,
  type Diagnosis,
  findCause,
  findCauses,
  moment,
  remedyText,
  safetyRemedy,
  say,
  type Scenario,
  tell,
  textIn,
  writeStory,
  wrongAddresses,
} from '../../scenarios/index.ts';
import { type Context, ownVersion } from '../context.ts';
import { EXIT, InputError } from '../errors.ts';
import { type DiagnosedStory, findDiagnosed } from '../input/diagnosedStory.ts';
import { isSameFile } from '../input/files.ts';
import { findBrokenRun } from '../input/brokenRun.ts';
import { oneLine, shellWords } from '../output/oneLine.ts';
import { fullName } from '../output/propertyText.ts';
import { outageTexts } from '../output/outages.ts';
import { remedyCommand } from '../output/remedy.ts';
import { table } from '../output/table.ts';
import { unbroken, wrap } from '../output/width.ts';
import { requireWritable, writeWhole } from '../search/failureFolder.ts';

export interface DiagnoseOptions {
  readonly json?: boolean;
  readonly out?: string;
}

/** Wider lines are hard to read. */
const COLUMNS_MAX = 100;
/** Ten seconds of work at most, on a slow machine. */
const EVENTS_MAX = 5_000_000;

export function diagnose(word: string, options: DiagnoseOptions, context: Context): number {
  const found = findDiagnosed(word, context.io);
  const write = options.out === undefined ? null : writerOf(options.out, found, context);
  const diagnosis = diagnosisOf(found.story, EVENTS_MAX);
  if (write !== null) write(diagnosis?.remedy?.story ?? found.story);
  const { stdout, stderr } = context.io;
  for (const line of found.warningsIn(context.language)) stderr.write(`${oneLine(line)}\n`);
  const text =
    options.json === true
      ? JSON.stringify(documentOf(word, found, diagnosis, context), null, 2)
      : diagnosisLines(word, found, diagnosis, context).join('\n');
  stdout.write(`${text}\n`);
  return EXIT.ok;
}

/** @throws InputError if the file cannot be written; nothing has run by then. */
export function writerOf(
  out: string,
  { path }: Pick<DiagnosedStory, 'path'>,
  { io }: Context,
): (story: Scenario) => void {
  if (out === '') throw new InputError({ id: 'wrong.emptyPath', params: { option: '--out' } });
  const target = resolve(io.directory, out);
  const extension = extname(out).toLowerCase();
  if (path !== null && isSameFile(target, path))
    throw new InputError({ id: 'wrong.outOverInput', params: { path: out } });
  if (!['.yaml', '.yml', '.json'].includes(extension))
    throw new InputError({ id: 'wrong.outStory', params: { path: out } });
  requireWritable(target, out);
  return (story) =>
    writeWhole(
      target,
      out,
      Buffer.from(extension === '.json' ? `${JSON.stringify(story, null, 2)}\n` : writeStory(story)),
    );
}

function diagnosisLines(
  word: string,
  { story, resolved, isStory }: Omit<DiagnosedStory, 'path'>,
  diagnosis: Diagnosis | null,
  context: Context,
): readonly string[] {
  const { stdout } = context.io;
  const { language } = context;
  const paint = context.paint(stdout);
  const columns = Math.min(stdout.columns, COLUMNS_MAX);
  const { title } = resolved.texts;
  const { ensemble, seed } = resolved.run;
  const observers = resolved.run.ensemble.servers.filter(({ role }) => role === 'observer').length;
  const { release, tickTime, servers } = ensemble;
  const heading = [
    oneLine(context.text({ id: 'run.heading', params: { story: resolved.name, seed } })),
    context.text({ id: 'run.ensemble', params: { servers: servers.length, observers, release, tickTime } }),
  ].join(' · ');
  const causes = diagnosis?.hasProblem === true ? findCauses(story, diagnosis.before) : [];
  const command = remedyCommand(word, [], diagnosis?.remedy ?? null, isStory);
  const violated = isStory && diagnosis !== null ? violatedIn(word, context) : null;
  const safe = violated === null ? null : safetyRemedy(story, [violated], EVENTS_MAX);
  const change = safe === null ? [] : ['--set', `${safe.key}=${safe.better}`];
  const commands = [
    safe === null ? command : shellWords(['zablab', 'run', word, ...change]),
    violated === null ? null : shellWords(['zablab', 'explain', word]),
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

/** @returns The property that the run violates, which no setting repairs; null if it violates none. */
function violatedIn(word: string, { io }: Context): string | null {
  try {
    return findBrokenRun(word, io).failure.property;
  } catch (error) {
    if (error instanceof InputError && error.problem.id === 'wrong.nothingBreaks') return null;
    throw error;
  }
}

function documentOf(
  word: string,
  { story, resolved, isStory }: DiagnosedStory,
  diagnosis: Diagnosis | null,
  context: Context,
): Readonly<Record<string, unknown>> {
  const { language } = context;
  const { remedy = null, before = null } = diagnosis ?? {};
  const cause = diagnosis?.hasProblem === true ? findCause(story, diagnosis.before) : null;
  const violated = isStory && diagnosis !== null ? violatedIn(word, context) : null;
  return {
    version: ownVersion(),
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
    ...(violated === null ? {} : { violated }),
    text: say(remedyText(diagnosis, resolved.run.ensemble), language),
    next: remedyCommand(word, [], remedy, isStory),
  };
}
