/** Prints a run: the story's heading, then its decisions, then the summary. */
import { UNWATCHED } from '../../scenarios/run/checkingOnly.ts';
import { victoriesOf } from '../../search/explain/victories.ts';
import { say } from '../../api/message.ts';
import type { Line } from '../../scenarios/run/narration/line.ts';
import { beginNarration, narrate, type Narration } from '../../scenarios/run/narration/narrate.ts';
import { tell } from '../../scenarios/run/narration/tell.ts';
import type { RunResult } from '../../scenarios/run/runResult.ts';
import type { ZabRun } from '../../scenarios/run/runWith.ts';
import { textIn } from '../../scenarios/text/language.ts';
import type { TraceRow } from '../../sim/index.ts';
import type { Context } from '../terminal/context.ts';
import type { Output } from '../terminal/io.ts';
import { oneLine, shellWords } from '../terminal/oneLine.ts';
import type { Paint } from '../terminal/paint.ts';
import { isAwaited } from '../../scenarios/run/narration/awaited.ts';
import { type Entry, isPlainPass, Outline, topicsOf } from '../../scenarios/run/narration/outline.ts';
import { WriteCounter } from '../../scenarios/run/writeFates.ts';
import type { PreparedRun } from '../stories/prepareRun.ts';
import { type Writes, writesOf } from './answers.ts';
import { answerMessage } from './answerTexts.ts';
import { nextLines, type EndedRun, outcomeLines } from './outcome.ts';
import { outputLines, sentenceLines } from './outputLine.ts';
import { ensembleText, quorumOfOneTexts, stillOnTexts, storyBugTexts } from './releaseText.ts';
import { type Repeated, Repeats } from './repeats.ts';
import { onlyWrites, StaleReadLog } from './staleReads.ts';
import type { TypedRun } from './suggestions.ts';
import { UNBROKEN_SPACE, wrap } from '../terminal/width.ts';
import { runMessage } from './runTexts.ts';

/** Wider lines are hard to read. */
const COLUMNS_MAX = 100;
/** The lines of a screen. The narration gets those that the heading and the summary leave, and at least `ROOM_MIN`. */
const SCREEN = 40;
const ROOM_MIN = 10;
/** The argument of a harm tells its part of the story itself. */
const ROOM_MIN_WITH_ARGUMENT = 6;
/** For the English terms after Chinese ones, which are added when the lines have been chosen. */
const FOR_TERMS = 3;
/** Lines of the narration that wait for the end of the run. */
const KEPT_MAX = 5_000;
/** An option, which is kept on the same line as its value. */
const SETTING = /(--\w+) /g;

export interface About extends TypedRun {
  /** What is printed: the decisions that fit on a screen, each decision, or also each message and each check. */
  readonly length: 'screen' | 'long' | 'detail';
  /** Whether the user has named the story, and so knows that it has expectations. */
  readonly isNamed: boolean;
}

type Shown = Pick<Entry, 'line'> & Partial<Entry>;

/** About a fifth of a second. */
const SURPRISE_ROWS_MAX = 100_000;

export class RunOutput {
  readonly staleReads = new StaleReadLog();
  private readonly about: About;
  private readonly output: Output;
  private readonly context: Context;
  private readonly paint: Paint;
  private readonly narration: Narration;
  private readonly repeats = new Repeats();
  private readonly mayRead: boolean;
  private readonly outline = new Outline();
  private readonly writes = new WriteCounter();
  /** For texts that are only measured: a term is explained where it is first printed. */
  private readonly measuring: Context;
  private printed = 0;
  private hidden = 0;

  constructor(about: About, output: Output, context: Context) {
    this.about = about;
    this.output = output;
    this.context = context;
    this.measuring = { ...context, explainTerms: (text) => text };
    this.paint = context.paint(output);
    this.narration = beginNarration(about.scenario);
    this.mayRead = !onlyWrites(about.scenario);
  }

  begin(): void {
    const { paint, context } = this;
    const { scenario, settings } = this.about;
    const { title, asks } = scenario.texts;
    const { run, fixed } = scenario;
    const { variants } = fixed ?? run.ensemble;
    const ensemble = { ...run.ensemble, ...(fixed?.bugs && { bugs: fixed.bugs }), variants };
    const fixes = fixed === undefined ? '' : ` · fixes: ${fixed.names.join(', ')}`;
    if (title !== null) this.print(paint.bold(textIn(title, context.language)));
    const story = context.text({
      id: 'run.heading',
      params: { story: scenario.name, seed: scenario.run.seed },
    });
    const heading = `${oneLine(story)} · ${ensembleText(ensemble, context, scenario)}${fixes}`;
    for (const line of wrap(heading, this.columns())) this.print(paint.dim(line));
    for (const name of ensemble.variants) {
      const bug = context.text(
        runMessage('run.variant', {
          name,
          title: say({ id: 'variant.title', params: { name } }, context.language),
        }),
      );
      for (const line of wrap(bug, this.columns())) this.print(paint.yellow(line));
    }
    for (const line of storyBugTexts(scenario.name, variants, context).flatMap((text) =>
      wrap(text, this.columns()),
    ))
      this.print(paint.dim(line));
    const departures = quorumOfOneTexts(scenario.run, context);
    for (const line of departures.flatMap((text) => wrap(text, this.columns())))
      this.print(paint.yellow(line));
    // The question is about the unchanged story. After a change it may ask why 3 leads when 2 does.
    if (settings.length > 0) {
      const changed = context.text(
        runMessage('run.changed', {
          settings: oneLine(shellWords(settings)).replaceAll(SETTING, `$1${UNBROKEN_SPACE}`),
        }),
      );
      const dropped =
        scenario.asked?.background === undefined || !this.about.isNamed
          ? []
          : [context.text(runMessage('run.dropped'))];
      const notes = [changed, ...dropped, ...stillOnTexts(ensemble, settings, context)];
      for (const line of notes.flatMap((text) => wrap(text, this.columns()))) this.print(paint.yellow(line));
    } else if (asks !== null)
      for (const line of wrap(context.explainTerms(textIn(asks, context.language)), this.columns()))
        this.print(line);
    this.print('');
  }

  row(row: TraceRow): void {
    const { narration, outline, about } = this;
    const isCause = narration.awaited.length > 0 && isAwaited(narration.awaited, row);
    const line = narrate(narration, row);
    this.writes.note(narration.requests, row);
    if (this.mayRead) this.staleReads.note(narration.requests, row);
    if (line === null) return;
    if (about.length === 'screen') {
      outline.add(line, isCause);
      // A run that is this long has no room for routine.
      if (outline.length >= KEPT_MAX) this.printOutline(0);
      return;
    }
    outline.elections.note(line);
    if (about.length === 'detail') this.printAll(this.linesOf({ line }, this.context));
    else if (line.weight === 'key' && !isPlainPass(line)) this.printOnce({ line });
  }

  /** @param prepared - With the end that the run has got. */
  writesOf(prepared: PreparedRun, run: ZabRun, result: RunResult): Writes {
    return writesOf(this.writes, this.narration.requests, prepared, run, result);
  }

  /** The run is played again only if its last leader has won by its epoch or its zxid. */
  surpriseOf({ resolved, begin }: PreparedRun, { leader, elections }: RunResult): string | null {
    const { beaten = [] } = this.outline.elections.of(leader ?? 0) ?? {};
    const atUs = elections.findLast((one) => one.leader === leader)?.atUs;
    if (atUs === undefined || beaten.every(({ by }) => by === 'leader')) return null;
    const { victories, cutAtUs } = victoriesOf(resolved, begin(UNWATCHED), atUs, SURPRISE_ROWS_MAX);
    const last = cutAtUs === null ? victories.findLast(({ server }) => server === leader) : undefined;
    return last?.surprise?.text[this.context.language] ?? null;
  }

  /** Prints the decisions that fit on the screen above the summary, and then the summary. */
  end(facts: Omit<EndedRun, keyof TypedRun | 'elections' | 'staleReads' | 'isDetailed'>): void {
    const { context, paint, about, staleReads, outline } = this;
    const columns = this.columns();
    const outcome = {
      ...about,
      ...facts,
      staleReads,
      elections: outline.elections,
      isDetailed: about.length === 'detail',
    };
    const below = (hidden: number, own: Context): readonly string[] => [
      ...outcomeLines(outcome, own, paint, columns),
      ...nextLines(outcome, hidden, own, paint, columns),
    ];
    if (about.length === 'screen') {
      const spare = context.language === 'en' ? 0 : FOR_TERMS;
      const room = SCREEN - spare - this.printed - below(outline.length, this.measuring).length;
      const hasArgument = facts.main?.isExpected && facts.main.record.inquiry?.argument?.length;
      const least = hasArgument ? ROOM_MIN_WITH_ARGUMENT : ROOM_MIN;
      this.printOutline(Math.max(least, room), topicsOf(about.scenario.run, facts.result.properties));
    }
    this.repeated(this.repeats.end());
    this.printAll(below(this.hidden, context));
  }

  private printOutline(room: number, isTopic?: (line: Line) => boolean): void {
    const heightOf = (entry: Entry): number => this.linesOf(entry, this.measuring).length;
    const { shown, hidden } = this.outline.take(room, heightOf, isTopic);
    this.hidden += hidden;
    for (const entry of shown) this.printOnce(entry);
  }

  private printOnce(entry: Shown): void {
    const text = tell(withoutRound(entry.line), 'en');
    const { isShown, ended } = this.repeats.next(text, entry.line.atUs);
    this.repeated(ended);
    if (isShown) this.printAll(this.linesOf(entry, this.context));
  }

  private linesOf({ line, others = [], election = null }: Shown, context: Context): readonly string[] {
    const text =
      election !== null && line.id === 'line.leaderEstablished'
        ? context.text(answerMessage('told.leads', { ...line.params, ...election }))
        : tell(line, context.language);
    const whole =
      others.length === 0 ? text : context.text(answerMessage('told.likewise', { text, servers: others }));
    return outputLines(line, this.columns(), context, this.paint, whole);
  }

  private repeated(ended: Repeated | null): void {
    if (ended === null) return;
    const { context, paint } = this;
    const text = context.text(
      ended.times === null
        ? runMessage('run.repeatsAbove', ended)
        : runMessage('run.repeats', { ...ended, times: ended.times }),
    );
    for (const line of sentenceLines(ended.lastAtUs, text, this.columns(), paint, paint.dim))
      this.print(line);
  }

  private columns(): number {
    return Math.min(this.output.columns, COLUMNS_MAX);
  }

  private print(line: string): void {
    this.printed++;
    this.output.write(`${line}\n`);
  }

  private printAll(lines: readonly string[]): void {
    for (const line of lines) this.print(line);
  }
}

/** Elections that fail again and again differ only in their rounds. */
function withoutRound(line: Line): Line {
  if (line.id !== 'line.roundAdopted')
    return 'round' in line.params ? ({ ...line, params: { ...line.params, round: 0 } } as Line) : line;
  // Whether the server skips a round is still a difference.
  const round = line.params.round > line.params.previous + 1 ? 2 : 1;
  return { ...line, params: { ...line.params, round, previous: 0 } };
}
