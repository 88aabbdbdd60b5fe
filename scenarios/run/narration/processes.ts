/** Which server or client a process is: servers have their sid as process id, and clients follow after the last one. */
import type { ProcessId, Target } from '../../../sim/index.ts';
import type { RunDescription } from '../../story/resolve/resolved.ts';
import type { Party } from '../../text/narration/words.ts';

/** All that has to be known of a run. */
interface RunOf {
  readonly run: Pick<RunDescription, 'ensemble'>;
}

/** @returns The number of a client, from 1; 0 for a server. */
export function clientNumber({ run }: RunOf, process: ProcessId): number {
  const last = run.ensemble.servers.reduce((highest, { id }) => Math.max(highest, id), 0);
  return Math.max(0, process - last);
}

/** @returns How a sentence names the target of a fault. */
export function partyOf(scenario: RunOf, target: Target): Party {
  if (typeof target === 'string') return target;
  const client = clientNumber(scenario, target);
  return client === 0 ? target : { client: clientLabel(scenario, target) };
}

/** @returns What a client goes by: the name that the story gives it, or its number. */
export function clientLabel({ run }: RunOf, process: ProcessId): number | string {
  const number = clientNumber({ run }, process);
  const { clients = 0, clientNames = [], service } = run.ensemble;
  // An ensemble that serves programs has one more, which relays their connections.
  const ofStory = service === undefined ? clients : clients - 1;
  const name = clientNames[number - 1 - (ofStory - clientNames.length)] ?? number;
  return Number(name) > 0 ? Number(name) : name;
}
