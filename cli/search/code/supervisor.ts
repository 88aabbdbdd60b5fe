/** Runs a module of the user in threads, and ends a thread whose code never returns (docs/design/clients.md). */
import { Worker } from 'node:worker_threads';
import type { Bundle } from '../../live/programs/bundle.ts';
import { placesInBundle } from '../../live/programs/places.ts';
import { errorOf, Interruption } from '../fuzzTask.ts';
import { entryOfThread } from '../threadEntry.ts';
import { type CodeTask, type Printed, PULSE, type ThreadMessage } from './codeTask.ts';
import { placeInThread } from './threadStack.ts';

/** Counted in looks, not by the clock: a machine that was suspended has no endless loop. */
const LOOK_MS = 100;
const STUCK_LOOKS = 50;
/** A thread without work ends after this time. */
const IDLE_MS = 5_000;
const HEAP_MB_MAX = 2_048;

/** The code of the user has not returned for five seconds, or has ended its thread. */
export class Stuck extends Error {
  override readonly name = 'Stuck';
  readonly place: string | null;
  readonly atUs: number;
  /** The error with which the thread has ended, such as a full heap. */
  readonly crash: string | null;

  constructor(place: string | null, atUs: number, crash: string | null) {
    super('the code of the user does not return');
    this.place = place;
    this.atUs = Math.max(0, atUs);
    this.crash = crash;
  }
}

const busy = new Set<CodeThread>();

/** Ends the threads that are running code of the user. Their tasks fail with an `Interruption`. */
export function stopThreads(): void {
  for (const thread of busy) thread.end(new Interruption());
}

interface Asked {
  readonly resolve: (value: unknown) => void;
  readonly reject: (error: unknown) => void;
  readonly onPrint: (printed: Printed) => void;
}

class CodeThread {
  isAlive = true;
  private readonly bundle: Bundle;
  private readonly worker: Worker;
  private readonly pulse = new Float64Array(new SharedArrayBuffer(16)).fill(-1);
  private readonly watch: NodeJS.Timeout;
  private asked: Asked | null = null;
  private turns = -1;
  /** Since the thread last did something. */
  private looks = 0;

  constructor(bundle: Bundle) {
    this.bundle = bundle;
    this.worker = new Worker(new URL(entryOfThread('codeThread')), {
      workerData: { bundle, pulse: this.pulse },
      // Not the arguments of this process: a test runner has its own.
      execArgv: [],
      resourceLimits: { maxOldGenerationSizeMb: HEAP_MB_MAX },
    });
    this.worker.on('message', (message: ThreadMessage) => this.receive(message));
    this.worker.on('error', (error: Error) =>
      this.end(this.atUs < 0 ? error : new Stuck(null, this.atUs, error.message)),
    );
    this.worker.on('exit', (code) => this.end(new Stuck(null, this.atUs, `exit code ${code}`)));
    this.watch = setInterval(() => void this.look(), LOOK_MS).unref();
  }

  ask(task: CodeTask, onPrint: Asked['onPrint']): Promise<unknown> {
    return new Promise((resolve, reject) => {
      this.asked = { resolve, reject, onPrint };
      this.looks = 0;
      busy.add(this);
      this.worker.ref();
      this.worker.postMessage(task, []);
    });
  }

  /** @param error - For the task that is under way. */
  end(error?: unknown): void {
    this.isAlive = false;
    clearInterval(this.watch);
    this.release()?.reject(error);
    void this.worker.terminate();
  }

  private get atUs(): number {
    return this.pulse[PULSE.atUs] ?? -1;
  }

  private release(): Asked | null {
    const { asked } = this;
    this.asked = null;
    this.looks = 0;
    busy.delete(this);
    this.worker.unref();
    return asked;
  }

  private receive(message: ThreadMessage): void {
    if (message.type === 'done') this.release()?.resolve(message.value);
    else if (message.type === 'error') this.release()?.reject(errorOf(message.error));
    else this.asked?.onPrint(message);
  }

  private async look(): Promise<void> {
    const turns = this.pulse[PULSE.turns] ?? 0;
    const isWorking = this.asked !== null && (turns !== this.turns || this.atUs < 0);
    this.turns = turns;
    this.looks = isWorking ? 0 : this.looks + 1;
    if (this.asked === null && this.looks * LOOK_MS >= IDLE_MS) this.end();
    if (this.asked === null || this.looks !== STUCK_LOOKS) return;
    const { atUs } = this;
    const place = await placeInThread(this.worker.threadId, placesInBundle(this.bundle));
    if (this.looks >= STUCK_LOOKS) this.end(new Stuck(place, atUs, null));
  }
}

/** Tasks at the same time get a thread each. */
export class Supervisor {
  private readonly bundle: Bundle;
  private idle: CodeThread[] = [];

  constructor(bundle: Bundle) {
    this.bundle = bundle;
  }

  /** @throws Stuck, Interruption, or the error of the task. */
  async ask<Value>(task: CodeTask, onPrint: Asked['onPrint'] = () => {}): Promise<Value> {
    this.idle = this.idle.filter(({ isAlive }) => isAlive);
    const thread = this.idle.pop() ?? new CodeThread(this.bundle);
    try {
      return (await thread.ask(task, onPrint)) as Value;
    } finally {
      this.idle.push(thread);
    }
  }

  /** Ends the threads that have no task. */
  close(): void {
    for (const thread of this.idle.splice(0)) thread.end();
  }
}
