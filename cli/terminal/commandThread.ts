/** The process as a command sees it from its thread. `supervisor.ts` is the other side. */
import { styleText } from 'node:util';
import type { MessagePort } from 'node:worker_threads';
import { LOOKOUT_MASK, setLookout } from '../../sim/lookout.ts';
import { Interruption } from './errors.ts';
import type { Io, Output } from './io.ts';
import { SHARED, type ThreadData, type ThreadMessage, uptimeTenths } from './supervisor.ts';

/** A command that listens has so long to stop by itself, and half of that after each `Interruption` that it catches. */
const GRACE_MS = 800;
/** The latest ends of the first time of grace and of all others, after the signal. The rest of two seconds is for the reports. */
const LATEST_MS = { first: 1_200, others: 1_600 };
const BEAT_MS = 50;

/** From here on, an interruption ends each run of this thread with an `Interruption`. */
export function threadIo(port: MessagePort, { outputs, shared }: ThreadData): Io {
  const listeners = new Map<() => void, 'first' | 'each'>();
  const isInterrupted = (): boolean => Atomics.load(shared, SHARED.signalled) > 0;
  const sinceSignalMs = (): number => 100 * (uptimeTenths() - Atomics.load(shared, SHARED.signalled));
  const beat = (): void => void Atomics.add(shared, SHARED.beats, 1);
  const called = new Set<() => void>();
  let graceEndMs: number | undefined;
  let later: { events: number; readonly act: () => void } | undefined;
  setLookout(() => {
    if (later !== undefined && (later.events -= LOOKOUT_MASK + 1) <= 0) {
      later.act();
      later = undefined;
    }
    if (!isInterrupted()) return false;
    beat();
    const nowMs = sinceSignalMs();
    graceEndMs ??= listeners.size > 0 ? Math.min(nowMs + GRACE_MS, LATEST_MS.first) : 0;
    if (nowMs < graceEndMs) return true;
    graceEndMs = Math.min(nowMs + GRACE_MS / 2, LATEST_MS.others);
    throw new Interruption();
  });
  let beating: NodeJS.Timeout | undefined;
  const deliver = (): void => {
    for (const [listener, to] of listeners) {
      beating ??= setInterval(beat, BEAT_MS).unref();
      beat();
      if (to === 'each' || !called.has(listener)) listener();
      called.add(listener);
    }
  };
  port.on('message', deliver).unref();
  const outputOf = (name: keyof typeof outputs): Output => ({
    ...outputs[name],
    write: (text) => port.postMessage([name, text] satisfies ThreadMessage),
    styleText: (style, text) =>
      outputs[name].hasColours ? styleText(style, text, { validateStream: false }) : text,
  });
  return {
    stdout: outputOf('stdout'),
    stderr: outputOf('stderr'),
    env: process.env,
    directory: process.cwd(),
    isInterrupted,
    afterEvents: (events, act) => void (later = { events, act }),
    onInterrupt: (listener, to = 'first') => {
      listeners.set(listener, to);
      if (to === 'each') Atomics.store(shared, SHARED.cleansUp, 1);
      // The signal may have come while the command was loading.
      if (isInterrupted()) queueMicrotask(deliver);
      return () => void listeners.delete(listener);
    },
  };
}
