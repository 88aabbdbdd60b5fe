/** A line at the bottom of the terminal that says what a command is doing. Anything else that the command prints removes it. */
import { sealed } from './guard.ts';
import type { Output } from './io.ts';
import { clipped, widthOf } from './width.ts';

export class Progress {
  private readonly output: Output;
  private width = 0;

  constructor(output: Output) {
    this.output = output;
  }

  show(line: string): void {
    if (!this.output.isTTY) return;
    const shown = clipped(line, (this.output.narrowColumns ?? this.output.columns) - 1);
    this.clear();
    this.output.write(shown);
    this.width = widthOf(shown);
  }

  clear(): void {
    const { width } = this;
    this.width = 0;
    if (width > 0) this.output.write(sealed(`\r${' '.repeat(width)}\r`));
  }
}
