/**
 * Ends the process of a test whose code never returns, with its seed and place. That code is a closure in the thread of the test,
 * and V8 cannot stop it and let the thread continue.
 */
import { writeSync } from 'node:fs';
import { isMainThread, Worker } from 'node:worker_threads';
import { EXIT } from '../../terminal/errors.ts';

const HOOK = 'zablab.onEndlessLoop';

/** Runs in a thread. After five seconds without a turn, the inspector interrupts the main thread and calls the hook there. */
const WATCH = `
const { workerData: turns } = require('node:worker_threads');
let [last, looks] = [0, 0];
setInterval(() => {
  looks = turns[0] === last ? looks + 1 : 0;
  last = turns[0];
  if (looks < 50 || turns[1] === 0) return;
  const inspector = require('node:inspector');
  const session = new inspector.Session();
  session.connectToMainThread();
  session.post('Runtime.evaluate', { expression: 'globalThis[Symbol.for("${HOOK}")]()' }, () => session.disconnect());
}, 100);`;

/** Says whether the code that is running is that of an invariant. @returns The line to print, or null. */
type Report = (stack: string) => string | null;

const reports = new Set<Report>();
/** How often the code of invariants has been called, and how many are being searched. */
const turns = new Int32Array(new SharedArrayBuffer(8));
let isStarted = false;

export function noteTurn(): void {
  turns[0] = (turns[0] ?? 0) + 1;
}

/** @returns A function that ends the watch. */
export async function watchForLoops(report: Report): Promise<() => void> {
  if (!isStarted) await start();
  turns[1] = reports.add(report).size;
  noteTurn();
  return () => {
    reports.delete(report);
    turns[1] = reports.size;
  };
}

async function start(): Promise<void> {
  isStarted = true;
  const inspector = await import('node:inspector').catch(() => null);
  // A person may be stepping through the code.
  if (!isMainThread || inspector === null || inspector.url() !== undefined) return;
  Reflect.set(globalThis, Symbol.for(HOOK), () => {
    const stack = new Error('where').stack ?? '';
    const [line] = [...reports].flatMap((report) => report(stack) ?? []);
    if (line === undefined) return;
    writeSync(2, `${line}\n`);
    // Test runners replace `process.exit` with a function that throws.
    (Reflect.get(process, 'reallyExit') as (code: number) => void)(EXIT.broken);
  });
  new Worker(WATCH, { eval: true, workerData: turns, execArgv: [] }).on('error', () => {}).unref();
}
