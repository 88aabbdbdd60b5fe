/** Kill, Start and Write at a server: each acts at once, and the run plays on to its result. */
import type { ProcessId } from '../../sim/index.ts';
import type { Lab } from '../app/lab.ts';
import { reportNotLoaded } from '../app/lazy.tsx';
import { colourNames, type ServerAction } from './plates.ts';

const WRITTEN_PATH = '/colour';

/** @returns The values that Write has sent, in their order. */
export const valuesWritten = (interventions: readonly string[]): readonly string[] =>
  interventions.flatMap((text) => new RegExp(` write \\d+ ${WRITTEN_PATH}=(\\S+)`).exec(text)?.[1] ?? []);

export function actAt(lab: Lab, server: ProcessId, action: ServerAction): void {
  const value = colourNames[valuesWritten(lab.request.peek().interventions).length % colourNames.length];
  const words = action === 'write' ? `write ${server} ${WRITTEN_PATH}=${value}` : `${action} ${server}`;
  lab.act.interveneHere(words, { plays: true, isQuick: true }).catch(() => reportNotLoaded(lab));
}
