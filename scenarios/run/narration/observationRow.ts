/** The line for each observation of the protocol, by phase. */
import type { ZabObservation } from '../../../model/index.ts';
import type { ObservationOf } from '../../../model/server/field.ts';
import { assertNever, type ProcessId } from '../../../sim/index.ts';
import { kindsByGroup } from '../../story/words/eventKindsByGroup.ts';
import type { observationGroups } from '../../story/words/eventRecords.ts';
import { narrateBroadcast } from './broadcastRow.ts';
import { narrateClient } from './clientRow.ts';
import { narrateConnection } from './connectionRow.ts';
import { narrateDiscovery } from './discoveryRow.ts';
import { narrateElection } from './electionRow.ts';
import { narrateEnd, narrateLife } from './lifeRow.ts';
import { narrateMembership } from './membershipRow.ts';
import type { Narration, Narrated } from './narration.ts';
import { narrateSession } from './sessionRow.ts';
import { narrateSynchronization } from './synchronizationRow.ts';

type Groups = typeof observationGroups;
type Narrator<Observation> = (
  narration: Narration,
  process: ProcessId,
  observation: Observation,
  atUs: number,
) => Narrated;

const narrators: { readonly [Group in keyof Groups]: Narrator<ObservationOf<Groups[Group]>> } = {
  Election: narrateElection,
  Connections: (_narration, process, observation) => narrateConnection(process, observation),
  'Starts and disks': narrateLife,
  Discovery: narrateDiscovery,
  Synchronisation: narrateSynchronization,
  Broadcast: narrateBroadcast,
  'The end of a role': narrateEnd,
  Clients: (narration, process, observation, atUs) => narrateClient(narration, process, atUs, observation),
  Reconfiguration: narrateMembership,
  Sessions: narrateSession,
};

const narratorsByKind = new Map(
  Object.entries(narrators).flatMap(([group, narrator]) =>
    (kindsByGroup[group] ?? []).map((kind) => [kind, narrator as Narrator<ZabObservation>]),
  ),
);

/** @param process - The process that made the observation. */
export function narrateObservation(
  narration: Narration,
  process: ProcessId,
  atUs: number,
  observation: ZabObservation,
): Narrated {
  const narrator = narratorsByKind.get(observation.kind) ?? assertNever(observation as never);
  return narrator(narration, process, observation, atUs);
}
