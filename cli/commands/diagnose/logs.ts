/** `zablab diagnose zk1.log zk2.log zk3.log`: who led when, why each election began, the outages, and what to do. */
import { deriveStory } from '../../../apps/diagnose/logs/deriveStory.ts';
import type { ReadLog } from '../../../apps/diagnose/logs/logReader.ts';
import { logTopics as topics } from '../../../apps/diagnose/logs/conclusion.ts';
import { shownMs } from '../../../apps/diagnose/logs/outages.ts';
import { type LogReport, reportOf } from '../../../apps/diagnose/logs/report.ts';
import type { Statement } from '../../../apps/diagnose/logs/statement.ts';
import { isoTime } from '../../../apps/diagnose/logs/time.ts';
import { type KnownSettings, type Timeline, timelineOf } from '../../../apps/diagnose/logs/timeline.ts';
import type { Account } from '../../../scenarios/run/account/account.ts';
import type { Scenario } from '../../../scenarios/story/authored/scenario.ts';
import { printScreen } from '../../output/diagnosis.ts';
import { findAdvice } from '../../output/remedy.ts';
import { finding } from '../../output/strict.ts';
import { type Context, printJson } from '../../terminal/context.ts';
import { InputError } from '../../terminal/errors.ts';
import { oneLine, shellWords } from '../../terminal/oneLine.ts';
import type { Block } from '../../terminal/table.ts';
import { diagnoseMessage as message } from './texts.ts';

/** Of each kind the last ones are printed; `--json` has all. */
const SHOWN_MAX = 3;

export interface StoryOutput {
  readonly path: string;
  readonly write: (story: Scenario) => boolean;
}

export function diagnoseLogs(
  logs: readonly ReadLog[],
  known: KnownSettings,
  options: { readonly json?: boolean; readonly out: StoryOutput | null },
  context: Context,
): Account {
  const { language } = context;
  const timeline = timelineOf(logs, known);
  const report = reportOf(timeline);
  const derived = options.out && writeStory(timeline, options.out, context);
  const advice = report.advice.map((one) => oneLine(one[language]));
  const outcome = ({ healthy: 'seen', problem: 'bad', unknown: 'missed' } as const)[report.answer];
  const account = [finding('logs', outcome, report.verdict[language])];
  if (options.json === true) {
    const statements = topics.flatMap((topic) =>
      report[topic].map(({ text, basis, sources }) => ({ topic, text: text[language], basis, sources })),
    );
    const story = derived && {
      story: { path: options.out?.path, agrees: derived.agrees, whatIf: derived.lines.slice(1) },
    };
    const said = {
      answer: report.answer,
      healthy: report.answer === 'healthy',
      text: report.verdict[language],
      statements,
      advice,
      fetch: report.fetch,
      next: derived?.commands[0] ?? null,
    };
    printJson({ ...timelineDocument(timeline, report), ...said, ...story }, context);
    return account;
  }
  const cited = ({ text, basis, sources }: Statement): string => {
    const places = sources.map(({ file, line }) => `${file}:${line}`).join(', ');
    return `${oneLine(text[language])} ${context.paint(context.io.stdout).dim(oneLine(context.text(message('logs.cited', { basis, places }))))}`;
  };
  const blockOf = (topic: (typeof topics)[number]): Block => {
    const more = report[topic].length - SHOWN_MAX;
    return [
      context.text(message('logs.label', { topic })),
      [
        ...(more > 0 ? [context.text(message('logs.more', { more }))] : []),
        ...report[topic].slice(-SHOWN_MAX).map(cited),
      ],
    ];
  };
  const { voters, observers, release, fromAt } = timeline;
  const lines = logs.reduce((sum, log) => sum + log.lines, 0);
  const heading = context.text(
    message('logs.heading', {
      files: logs.length,
      lines,
      servers: [...voters, ...observers],
      release,
      day: fromAt > 86_400_000 ? isoTime(fromAt).slice(0, 10) : null,
    }),
  );
  const blocks: readonly Block[] = [
    ...topics.map(blockOf),
    [context.text(message('label.advice')), advice.slice(0, SHOWN_MAX)],
    [context.text(message('label.story')), derived?.lines ?? []],
  ];
  const isOpen = report.answer === 'unknown' || timeline.waits.some(({ isLast }) => isLast);
  const commands = derived?.commands ?? (isOpen && outcome !== 'seen' ? ['zablab list no leader'] : []);
  printScreen({ title: oneLine(report.verdict[language]), heading, blocks, commands }, context);
  return account;
}

/** What-ifs are offered only for a story that agrees with the logs. @returns Null if it is not written. @throws InputError if there is no story. */
function writeStory(
  timeline: Timeline,
  { path, write }: StoryOutput,
  context: Context,
): {
  readonly agrees: boolean;
  readonly lines: readonly string[];
  readonly commands: readonly string[];
} | null {
  const derived = deriveStory(timeline);
  if (derived === null) throw new InputError(message('logs.noStory', { path }));
  const { story, agrees } = derived;
  if (!write(story)) return null;
  const written = oneLine(context.text(message('logs.written', { path, agrees })));
  if (!agrees) return { agrees, lines: [written], commands: [] };
  const advice = findAdvice(path, [], { kind: 'story', scenario: story }, null, context);
  const isAboutOutage = advice?.remedy?.problem === 'outage' && advice.text !== null;
  const whatIf = isAboutOutage
    ? [context.text(message('logs.whatIf', { change: advice.text, price: advice.price[0] ?? '' }))]
    : [];
  return {
    agrees,
    lines: [written, ...whatIf],
    commands: [
      ...(isAboutOutage ? [advice.command ?? ''] : []),
      shellWords(['zablab', 'diagnose', path]),
      shellWords(['zablab', 'view', path]),
    ],
  };
}

/** Times without a zone in the logs are written as if they were UTC. */
function timelineDocument(
  { reigns, outages, voters, observers, release, servers, fromAt, endAt }: Timeline,
  report: LogReport,
): object {
  const time = (at: number | null): string | null => (at === null ? null : isoTime(at));
  const proof = (statement: Statement | undefined) => ({
    basis: statement?.basis,
    sources: statement?.sources,
  });
  return {
    release,
    voters,
    observers,
    from: time(fromAt),
    to: time(endAt),
    leaders: reigns.flatMap(({ id, epoch, from, to }, index) =>
      id === null ? [] : { id, epoch, from: time(from), to: time(to), ...proof(report.leaders[index]) },
    ),
    outages: outages.map((outage, index) => ({
      from: time(outage.from),
      to: time(outage.to),
      fromMs: outage.from - fromAt,
      untilMs: outage.to === null ? null : outage.to - fromAt,
      lastedMs: shownMs(outage),
      endUnknown: outage.isEndUnknown ?? false,
      cause: outage.cause,
      ...proof(report.outages[index]),
    })),
    clocks: servers.filter(({ aheadMs }) => aheadMs !== 0).map(({ id, aheadMs }) => ({ id, aheadMs })),
  };
}
