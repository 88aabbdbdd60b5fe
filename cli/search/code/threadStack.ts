/** Asks a thread that never returns where it is. The inspector of V8 can interrupt running code. */
import { setTimeout as sleep } from 'node:timers/promises';
import { isMainThread } from 'node:worker_threads';
import { locationOf, type PlaceIn } from '../../live/programs/places.ts';

const ATTEMPTS = 20;
const ATTEMPT_MS = 25;

/**
 * V8 also interrupts a function as it resumes, and then names its first line. The loop comes later.
 *
 * @returns The last place in the file of the first sample.
 */
export function placeOfLoop(samples: readonly string[]): string | null {
  const found = samples.map((place) => ({ place, ...locationOf('', place) }));
  const inFile = found.filter(({ file }) => file === found[0]?.file);
  return inFile.toSorted((a, b) => b.line - a.line || b.column - a.column)[0]?.place ?? null;
}

/** @returns Null if no place in the user's code was seen, or if this Node has no inspector. */
export async function placeInThread(threadId: number, placeIn: PlaceIn): Promise<string | null> {
  const inspector = await import('node:inspector').catch(() => null);
  if (inspector === null) return null;
  const session = new inspector.Session();
  let sessionId: string | null = null;
  const places: string[] = [];
  session.on('NodeWorker.attachedToWorker', ({ params }) => {
    if (new RegExp(`^\\[worker ${threadId}\\]`).test(params.workerInfo.title)) sessionId = params.sessionId;
  });
  session.on('NodeWorker.receivedMessageFromWorker', ({ params }) => {
    const { result } = JSON.parse(params.message) as { result?: { result?: { value?: unknown } } };
    const stack = result?.result?.value;
    const place = typeof stack === 'string' ? placeIn(stack) : null;
    if (place !== null) places.push(place);
  });
  try {
    // Only the main thread knows the others.
    if (isMainThread) session.connect();
    else session.connectToMainThread();
    session.post('NodeWorker.enable', { waitForDebuggerOnStart: false }, () => {});
    for (let id = 1; id <= ATTEMPTS; id++) {
      const message = JSON.stringify({
        id,
        method: 'Runtime.evaluate',
        params: { expression: 'new Error().stack' },
      });
      if (sessionId !== null)
        session.post('NodeWorker.sendMessageToWorker', { sessionId, message }, () => {});
      await sleep(ATTEMPT_MS);
    }
    return placeOfLoop(places);
  } finally {
    session.post('NodeWorker.disable', () => {});
    session.disconnect();
  }
}
