/** Progress of a search inside a test runner: a line from time to time, because the runner owns the terminal. */
import { performance } from 'node:perf_hooks';
import type { Context } from '../../terminal/context.ts';

const EVERY_MS = 5_000;

export class InvariantProgress {
  private readonly name: string;
  private readonly context: Context;
  private dueMs = performance.now() + EVERY_MS;

  constructor(name: string, context: Context) {
    this.name = name;
    this.context = context;
  }

  show(done: number, runs: number): void {
    this.say(() => this.context.text({ id: 'program.progress', params: { done, runs } }));
  }

  shrunkTo(steps: number): void {
    this.say(() => this.context.text({ id: 'invariant.shrinking', params: { steps } }));
  }

  private say(text: () => string): void {
    if (performance.now() < this.dueMs) return;
    this.dueMs = performance.now() + EVERY_MS;
    this.context.io.stderr.write(`${this.name}: ${text()}\n`);
  }
}
