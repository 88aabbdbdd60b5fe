/**
 * Each line that a command prints passes through here, so that text from a file, a command or a server stays text: it cannot
 * control the terminal, or give orders to the runner of a CI job.
 */
import type { Io, Output } from './io.ts';

/** No other text can contain it. It has the form of a colour, so it has no width. */
const SEAL = `\u001b[${Math.floor(Math.random() * 1e15)}m`;

/** @returns A control sequence of zablab itself, or the `::` of an annotation, in the form that passes. */
// oxlint-disable-next-line no-control-regex -- these are what it looks for
export const sealed = (sequence: string): string => sequence.replace(/\u001b|\r|^::/g, `${SEAL}$&`);

/** Control characters except tabs and ends of lines, and those that reverse the direction of text. */
const CONTROL = /(?!\r\n)[^\P{Cc}\t\n]|[\u202a-\u202e\u2066-\u2069]/gu;
/** The last character of `::` at the start of a line, and of `##[`, `##vso[` or `##teamcity[` anywhere. */
const ORDER = /:(?<=^[^\S\n]*::)|\[(?<=##[a-z]{0,8}\[)/gim;
const RUNNERS = ['CI', 'GITHUB_ACTIONS', 'TF_BUILD', 'TEAMCITY_VERSION'];
/** As much of a line as `ORDER` looks back. */
const BEGUN_MAX = 12;

/** What `JSON.stringify` leaves as it is gets an escape of JSON, so a document keeps its values. */
function escaped(character: string): string {
  const code = character.charCodeAt(0);
  return code < 0x20
    ? `\\x${code.toString(16).padStart(2, '0')}`
    : `\\u${code.toString(16).padStart(4, '0')}`;
}

class GuardedOutput implements Output {
  private readonly output: Output;
  private readonly isInJob: boolean;
  private readonly beforeWrite: () => void;
  /** The end of a line that is not complete. An order may come in two pieces. */
  private begun = '';

  constructor(output: Output, isInJob: boolean, beforeWrite: () => void) {
    this.output = output;
    this.isInJob = isInJob;
    this.beforeWrite = beforeWrite;
  }

  get isTTY(): boolean {
    return this.output.isTTY;
  }

  get columns(): number {
    return this.output.columns;
  }

  get narrowColumns(): number | undefined {
    return this.output.narrowColumns;
  }

  get styleText(): Output['styleText'] {
    return this.output.styleText;
  }

  readonly unread = (): number => this.output.unread?.() ?? 0;

  write(text: string): void {
    this.beforeWrite();
    const parts = text.split(SEAL).map((part, at) => {
      const own = at === 0 ? 0 : 1;
      return part.slice(0, own) + this.withoutOrders(part.slice(own).replace(CONTROL, escaped), own === 1);
    });
    this.output.write(parts.join(''));
  }

  private withoutOrders(text: string, isAfterOwn: boolean): string {
    if (!this.isInJob) return text;
    const begun = isAfterOwn ? '.' : this.begun;
    const whole = (begun + text).replace(ORDER, (last, at: number) =>
      at < begun.length ? last : escaped(last),
    );
    this.begun = whole
      .slice(whole.lastIndexOf('\n') + 1)
      .trimStart()
      .slice(-BEGUN_MAX);
    return whole.slice(begun.length);
  }
}

export function guarded(io: Io, beforeWrite = (): void => {}): Io {
  if (io.stdout instanceof GuardedOutput) return io;
  const isInJob = RUNNERS.some((name) => (io.env[name] ?? '') !== '');
  return {
    ...io,
    stdout: new GuardedOutput(io.stdout, isInJob, beforeWrite),
    stderr: new GuardedOutput(io.stderr, isInJob, beforeWrite),
  };
}
