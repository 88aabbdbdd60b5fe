/** Reads from the model, after each event, what servers know: the page copies it, and works nothing out. */
import type { ZabRun } from '../../scenarios/run/runWith.ts';
import { asServer, epochOf, type Server, type ZabProcess } from '../../model/index.ts';
import { canCommit } from '../../scenarios/run/outages/service.ts';
import { equalValues, type ProcessId, type ProcessStates } from '../../sim/index.ts';
import type { FactsFrom } from '../trace/serverView.ts';
import { type DiskTrouble, type Facts, type LogFacts, noFacts, noService } from '../trace/serverView.ts';
import { LogReader } from './logReader.ts';
import { ServiceReader } from './serviceReader.ts';
import { HEALTHY } from '../../sim/disk/diskCondition.ts';
import { isQuorumOf } from '../../model/protocol/leading/acknowledgements.ts';
import { isAnyInjected } from '../../model/bugs/variants.ts';

/** Finds what changes. */
export class FactReader {
  private readonly last: Map<ProcessId, Facts>;
  private readonly logs: LogReader;
  private readonly services: ServiceReader;

  constructor(
    last: ReadonlyMap<ProcessId, Facts> = new Map(),
    logs = new LogReader(),
    services = new ServiceReader(),
  ) {
    this.last = new Map(last);
    this.logs = logs;
    this.services = services;
  }

  fork(): FactReader {
    return new FactReader(this.last, this.logs.fork(), this.services.fork());
  }

  /**
   * @param row - Where a change is shown.
   * @param isRoutine - The event cannot change whether a leader can commit.
   * @returns Null if nothing changed.
   */
  read({ world }: ZabRun, server: ProcessId, row: number, isRoutine = false): FactsFrom | null {
    const states = world.states();
    const last = this.last.get(server) ?? noFacts;
    const service = this.services.read(asServer(states.stateOf(server)), world.nowUs);
    const commits = isRoutine ? last.canCommit : undefined;
    const facts = factsOf(states, server, this.logs.read(states, server), service, commits);
    if (areSame(facts, last)) return null;
    this.last.set(server, facts);
    return { row, server, facts };
  }
}

/** Asked after every event: a log that has not changed is the very same one. */
const areSame = (a: Facts, b: Facts): boolean =>
  (a.log === b.log || equalValues(a.log, b.log)) &&
  a.service === b.service &&
  a.canCommit === b.canCommit &&
  a.enough === b.enough &&
  a.storedEpoch === b.storedEpoch &&
  a.memory?.currentEpoch === b.memory?.currentEpoch &&
  a.memory?.acceptedEpoch === b.memory?.acceptedEpoch &&
  a.memory?.lastProcessedZxid === b.memory?.lastProcessedZxid &&
  equalValues(a.disk, b.disk);

export function factsOf(
  states: ProcessStates<ZabProcess>,
  id: ProcessId,
  log: LogFacts = new LogReader().read(states, id),
  service = noService,
  commits = canCommit(id, states),
): Facts {
  const server = asServer(states.stateOf(id));
  const memory =
    server === null
      ? null
      : {
          currentEpoch: server.currentEpoch,
          acceptedEpoch: server.acceptedEpoch,
          lastProcessedZxid: server.database.lastProcessedZxid,
        };
  const stored = states.diskOf(id).contents.cells['currentEpoch'];
  const storedEpoch = typeof stored === 'number' ? stored : epochOf(log.lastLogged);
  return {
    memory,
    disk: diskTroubles(states, id),
    storedEpoch,
    log,
    service,
    canCommit: commits,
    enough: server === null ? undefined : enoughFor(server),
  };
}

/** A sound server counts no strangers. */
function enoughFor(server: Readonly<Server>): number | undefined {
  const strangers = isAnyInjected(server.config) ? server.config.quorum.voters.map((id) => -id) : [];
  return strangers.findIndex((_, last) => isQuorumOf(server, strangers.slice(0, last + 1))) + 1 || undefined;
}

function diskTroubles(states: ProcessStates<ZabProcess>, id: ProcessId): readonly DiskTrouble[] {
  const { condition } = states.diskOf(id);
  const { slow, isFull } = condition;
  const troubles: DiskTrouble[] = [];
  if (Object.keys(slow).length > 0) troubles.push('slow');
  if (condition !== HEALTHY && !equalValues({ ...condition, slow: {}, isFull: false }, HEALTHY))
    troubles.push('failing');
  if (isFull) troubles.push('full');
  return troubles;
}
