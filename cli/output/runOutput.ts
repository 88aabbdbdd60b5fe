/** Prints a run: the story's heading, then each event as it happens, then the summary. */
import {
  beginNarration,
  type Line,
  narrate,
  type Narration,
  type RunResult,
  say,
  tell,
  textIn,
} from '../../api/index.ts';
import type { TraceRow } from '../../sim/index.ts';
import type { Context } from '../terminal/context.ts';
import type { Output } from '../terminal/io.ts';
import { oneLine, shellWords } from '../terminal/oneLine.ts';
import type { Paint } from '../terminal/paint.ts';
import { outcomeLines } from './outcome.ts';
import { outputLines, sentenceLines } from './outputLine.ts';
import { ensembleText, stillOnTexts, storyBugTexts } from './releaseText.ts';
import type { Advice } from './remedy.ts';
import { type Repeated, Repeats } from './repeats.ts';
import { onlyWrites, StaleReadLog } from './staleReads.ts';
import type { MainFailure } from './storyRecord.ts';
import type { TypedRun } from './suggestions.ts';
import { UNBROKEN_SPACE, wrap } from '../terminal/width.ts';
import { runMessage } from './runTexts.ts';

/** Wider lines are hard to read. */
const COLUMNS_MAX = 100;
/** An option, which is kept on the same line as its value. */
const SETTING = /(--\w+) /g;

export interface About extends TypedRun {
  /** Print every line, not only those that matter most. */
  readonly isDetailed: boolean;
  /** Whether the story answers a question of its own. Then a remedy is printed only in detail. */
  readonly teaches?: boolean;
}

export class RunOutput {
  readonly staleReads = new StaleReadLog();
  private readonly about: About;
  private readonly output: Output;
  private readonly context: Context;
  private readonly paint: Paint;
  private readonly narration: Narration;
  private readonly repeats = new Repeats();
  private readonly mayRead: boolean;
  private leftOut = 0;

  constructor(about: About, output: Output, context: Context) {
    this.about = about;
    this.output = output;
    this.context = context;
    this.paint = context.paint(output);
    this.narration = beginNarration(about.scenario);
    this.mayRead = !onlyWrites(about.scenario);
  }

  begin(): void {
    const { paint, context } = this;
    const { scenario, settings } = this.about;
    const { title, asks } = scenario.texts;
    const { ensemble } = scenario.run;
    if (title !== null) this.print(paint.bold(textIn(title, context.language)));
    const story = context.text({
      id: 'run.heading',
      params: { story: scenario.name, seed: scenario.run.seed },
    });
    const heading = `${oneLine(story)} · ${ensembleText(ensemble, context)}`;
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
    for (const line of storyBugTexts(scenario, context).flatMap((text) => wrap(text, this.columns())))
      this.print(paint.dim(line));
    // The question is about the unchanged story. After a change it may ask why 3 leads when 2 does.
    if (settings.length > 0) {
      const changed = context.text(
        runMessage('run.changed', {
          settings: oneLine(shellWords(settings)).replaceAll(SETTING, `$1${UNBROKEN_SPACE}`),
        }),
      );
      const dropped =
        scenario.asked?.background === undefined ? [] : [context.text(runMessage('run.dropped'))];
      const notes = [changed, ...dropped, ...stillOnTexts(ensemble, settings, context)];
      for (const line of notes.flatMap((text) => wrap(text, this.columns()))) this.print(paint.yellow(line));
    } else if (asks !== null)
      for (const line of wrap(context.explainTerms(textIn(asks, context.language)), this.columns()))
        this.print(line);
    this.print('');
  }

  row(row: TraceRow): void {
    const line = narrate(this.narration, row);
    if (this.mayRead) this.staleReads.note(this.narration.requests, row);
    if (line === null) return;
    if (this.about.isDetailed) this.line(line);
    else if (line.weight !== 'key') this.leftOut++;
    else {
      // Elections that fail again and again differ only in their rounds.
      const text = tell(line, 'en').replaceAll(/round \d+/g, 'round');
      const { isShown, ended } = this.repeats.next(text, line.atUs);
      this.repeated(ended);
      if (isShown) this.line(line);
    }
  }

  end(
    result: RunResult,
    isInterrupted: boolean,
    advice: Advice | null = null,
    networkNote: string | null = null,
    main: MainFailure | null = null,
  ): void {
    const { context, paint, about, leftOut, staleReads } = this;
    this.repeated(this.repeats.end());
    const hidesRemedy = about.teaches === true && !about.isDetailed;
    const facts = {
      ...about,
      hidesRemedy,
      result,
      leftOut,
      isInterrupted,
      advice,
      networkNote,
      staleReads,
      main,
    };
    for (const line of outcomeLines(facts, context, paint, this.columns())) this.print(line);
  }

  private line(line: Line): void {
    for (const text of outputLines(line, this.columns(), this.context, this.paint)) this.print(text);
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
    this.output.write(`${line}\n`);
  }
}
