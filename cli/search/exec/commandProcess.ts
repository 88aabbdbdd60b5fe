/** A command of the user in a shell, with all processes that it starts. */
import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Io } from '../../terminal/io.ts';
import { ifPossible } from '../../../sim/data/thrown.ts';

/** The end of the output has the error. */
const OUTPUT_CHARACTERS_MAX = 500_000;
/** For a process to end by itself, and for its last output to arrive. */
const GRACE_MS = 300;
const IS_WINDOWS = process.platform === 'win32';

/** They are not in the terminal's process group, so they would outlive this process. */
const running = new Set<CommandProcess>();
process.once('exit', () => {
  for (const command of running) command.kill();
});

export class CommandProcess {
  /** The exit code; a signal, or the code of a system error. */
  readonly exited: Promise<number | string>;
  private readonly child: ChildProcess;
  private readonly closed: Promise<unknown>;
  private text = '';

  constructor(command: string, { env, directory }: Pick<Io, 'env' | 'directory'>) {
    // A process group of its own can be ended as a whole. On Windows, `detached` would open a console.
    const options = { shell: true, detached: !IS_WINDOWS, windowsHide: true, cwd: directory, env };
    // One pipe keeps the order of the two streams, which tells a handled error from the last one.
    const line = IS_WINDOWS ? command : `exec 2>&1; ${command}`;
    const child = spawn(line, { ...options, stdio: ['ignore', 'pipe', 'pipe'] });
    this.child = child;
    this.exited = new Promise((resolve) => {
      child.once('exit', (code, signal) => resolve(code ?? signal ?? 1));
      child.once('error', (error: NodeJS.ErrnoException) => resolve(error.code ?? error.message));
    });
    this.closed = new Promise((resolve) => child.once('close', resolve));
    for (const stream of [child.stdout, child.stderr])
      stream?.setEncoding('utf8').on('data', (text: string) => {
        this.text += text;
        if (this.text.length > 2 * OUTPUT_CHARACTERS_MAX) this.text = this.output;
      });
    running.add(this);
  }

  /** Standard output and standard error. */
  get output(): string {
    return this.text.slice(-OUTPUT_CHARACTERS_MAX);
  }

  kill(): void {
    this.signal('SIGKILL');
  }

  /** Ends the command if it still runs, and what it has left running. */
  async end(): Promise<void> {
    const { child } = this;
    const grace = (done: Promise<unknown>) => Promise.race([done, sleep(GRACE_MS, null, { ref: false })]);
    if (child.exitCode === null && child.signalCode === null) {
      this.signal('SIGTERM');
      await grace(this.closed);
    }
    this.kill();
    running.delete(this);
    // A process that has left the group may keep the pipes open.
    await grace(this.closed);
    child.stdout?.destroy();
    child.stderr?.destroy();
  }

  private signal(signal: 'SIGTERM' | 'SIGKILL'): void {
    const { pid, exitCode } = this.child;
    if (pid === undefined) return;
    if (IS_WINDOWS) {
      // Once the command has ended, its id may be that of another process.
      if (exitCode === null) spawnSync('taskkill', ['/pid', String(pid), '/t', '/f'], { stdio: 'ignore' });
      return;
    }
    // It may be that no process of the group is left.
    ifPossible(() => process.kill(-pid, signal));
  }
}
