/** Kill, Start and Write at a server: each acts at once, and the run plays on to its result. */
import type { ProcessId } from '../../sim/index.ts';
import type { Lab } from '../app/lab.ts';
import { reportNotLoaded } from '../app/lazy.tsx';
import { colourNames, type ServerAction } from './plates.ts';

const WRITTEN_PATH = '/colour';

/** @returns The values that Write has sent, in their order. */
export const valuesWritten = (interventions: readonly string[]): readonly string[] =>
  interventions.flatMap((text) => new RegExp(` write \\d+ ${WRITTEN_PATH}=(\\S+)`).exec(text)?.[1] ?? []);

/** A press waits for the run of the press before it. */
let queue = Promise.resolve();

export function actAt(lab: Lab, server: ProcessId, action: ServerAction): void {
  queue = queue
    .then(() => untilShown(lab))
    .then(() => actNow(lab, server, action))
    .catch(() => reportNotLoaded(lab));
}

async function untilShown({ progress }: Lab): Promise<void> {
  let stop = (): void => undefined;
  await new Promise<void>((resolve) => {
    stop = progress.subscribe((share) => {
      if (share === null) resolve();
    });
  });
  stop();
}

function actNow(lab: Lab, server: ProcessId, action: ServerAction): Promise<void> {
  const value = colourNames[valuesWritten(lab.request.peek().interventions).length % colourNames.length];
  if (action === 'write') waitForService(lab, server);
  const words = action === 'write' ? `write ${server} ${WRITTEN_PATH}=${value}` : `${action} ${server}`;
  return lab.act.interveneHere(words, { plays: true, isQuick: true });
}

/** A real client tries again during an election, so Write goes to the row from which the server serves. */
function waitForService({ shown, act }: Lab, server: ProcessId): void {
  const at = shown.peek();
  if (at === null || at.state.servers.some(({ id, isServing }) => id === server && isServing)) return;
  const next = at.replay.summary.overview.looks.find(
    (look) => look.server === server && look.isServing && look.row > at.i,
  );
  if (next !== undefined) act.goTo(next.row);
}
