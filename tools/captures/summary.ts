/** Compares each case of a capture with the model, and prints the differences and the verdict. */
import { basename } from 'node:path';
import { conformityOf } from './conform.ts';
import type { Recording } from './recording.ts';
import {
  type RecordedService,
  type ServiceConformity,
  serviceConformityOf,
} from './service/recordedService.ts';
import { type Context, printJson } from '../../cli/terminal/context.ts';
import { finding } from '../../cli/output/strict.ts';
import { exitCodeOf } from '../../cli/terminal/errors.ts';
import type { CliMessage } from '../../cli/terminal/language/message.ts';
import { oneLine } from '../../cli/terminal/oneLine.ts';
import type { Paint } from '../../cli/terminal/paint.ts';
import type { Capture } from './readCapture.ts';
import { wrap } from '../../cli/terminal/width.ts';
import { captureMessage } from './texts.ts';

interface SummaryOptions {
  readonly json: boolean;
}

/** @returns The exit code: 0 if everything agrees, 1 if something differs, 3 if nothing was compared. */
export function summarize(file: string, capture: Capture, options: SummaryOptions, context: Context): number {
  const report = new Report(file, options, context);
  return capture.type === 'elections'
    ? conformElections(capture.elections, report)
    : conformService(capture.service, report);
}

/** Prints the differences of each case as soon as it has been compared. */
const compareAll = <Case, Result extends Compared>(
  cases: readonly Case[],
  compare: (one: Case) => Result,
  report: Report,
): readonly Result[] =>
  cases.map((one, done) => {
    const progress = captureMessage('capture.progress', { done, cases: cases.length });
    const result = report.during(progress, () => compare(one));
    if (result.differences.length > 0) report.differences(result.name, result.differences);
    return result;
  });

function conformElections(elections: readonly Recording[], report: Report): number {
  report.open(captureMessage('capture.heading'));
  const compare = (recording: Recording): Compared => {
    const { name, difference } = conformityOf(recording);
    return { name, differences: difference === null ? [] : [difference] };
  };
  return closeCases(compareAll(elections, compare, report), report);
}

function conformService(service: readonly RecordedService[], report: Report): number {
  const type = service[0]?.type;
  report.open(
    type === 'operations'
      ? captureMessage('capture.operationsHeading')
      : captureMessage('capture.serviceHeading', { isOfSessions: type === 'sessions' }),
  );
  const conformities = compareAll(service, serviceConformityOf, report);
  if (type === 'operations') return closeCases(conformities, report);
  const sequences = service.length;
  const steps = conformities.reduce((sum, conformity) => sum + conformity.steps, 0);
  const differences = conformities.flatMap((conformity) =>
    conformity.differences.map((difference) => ({ sequence: conformity.name, ...difference })),
  );
  const agreeing = steps - differences.length;
  const verdict: CliMessage = captureMessage('capture.serviceVerdict', { sequences, steps, agreeing });
  return report.close(verdict, { sequences, steps, agreeing, differences });
}

function closeCases(conformities: readonly Compared[], report: Report): number {
  const cases = conformities.length;
  const agreeing = conformities.filter(({ differences }) => differences.length === 0).length;
  const differences = conformities.flatMap(({ name, differences: own }) =>
    own.map((one) => ({ case: name, ...one })),
  );
  return report.close(captureMessage('capture.verdict', { cases, agreeing }), {
    cases,
    agreeing,
    differences,
  });
}

type Compared = Pick<ServiceConformity, 'name' | 'differences'>;

interface ReportDocument {
  readonly agreeing: number;
  readonly differences: readonly unknown[];
  readonly [count: string]: unknown;
}

/** What is printed while recordings are compared. With `--json` the document alone goes to standard output. */
class Report {
  private readonly file: string;
  private readonly isJson: boolean;
  private readonly context: Context;
  private readonly output: Context['io']['stdout'];
  private readonly paint: Paint;

  constructor(file: string, { json }: SummaryOptions, context: Context) {
    const { io } = context;
    this.file = file;
    this.isJson = json;
    this.context = context;
    this.output = json ? io.stderr : io.stdout;
    this.paint = context.paint(this.output);
  }

  open(heading: CliMessage): void {
    this.write(this.paint.bold(`${oneLine(basename(this.file))} · ${this.context.text(heading)}`));
  }

  /** Shows a message as long as `work` takes. */
  during<Outcome>(message: CliMessage, work: () => Outcome): Outcome {
    this.context.progress.show(this.context.text(message));
    const outcome = work();
    this.context.progress.clear();
    return outcome;
  }

  differences(name: string, differences: Compared['differences']): void {
    this.write(this.paint.cyan(oneLine(name)));
    for (const { field, recorded, simulated, through } of differences) {
      const place =
        through === undefined
          ? field
          : this.context.text(captureMessage('capture.throughFollower', { field }));
      const params = { field: place, recorded: textOf(recorded), simulated: textOf(simulated) };
      const sentence = oneLine(this.context.text(captureMessage('capture.difference', params)));
      for (const line of wrap(sentence, this.output.columns - 2)) this.write(`  ${line}`);
    }
  }

  /** @returns The exit code. */
  close(verdict: CliMessage, document: ReportDocument): number {
    const agrees = document.differences.length === 0;
    const text = this.context.text(verdict);
    this.write(agrees ? this.paint.green(text) : this.paint.red(text));
    if (this.isJson) printJson(document, this.context);
    return exitCodeOf([finding('cases', !agrees ? 'bad' : document.agreeing > 0 ? 'seen' : 'missed', text)]);
  }

  private write(line: string): void {
    this.output.write(`${line}\n`);
  }
}

const textOf = (value: unknown): string => (typeof value === 'string' ? value : JSON.stringify(value));
