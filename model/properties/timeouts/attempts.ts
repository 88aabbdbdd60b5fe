/**
 * A fault that hits an election or a synchronisation may cost a timeout. One that finds the servers at rest explains none: they elect one
 * server, and it is established at the first attempt.
 */
import { type Finding, type ProcessId } from '../../../sim/index.ts';
import { asServer, type Server } from '../../server/server.ts';
import { allowedUs, areClear, blame, NEVER, type Scene, ticksUs } from './pace.ts';
import { LAST_WAIT_US } from './timers.ts';

export interface Attempts {
  /** The servers that have begun to look for a leader, and do not serve yet. */
  restless: readonly ProcessId[];
  /** The instant of the last faults, if they found all servers at rest and nothing explains a failed attempt since; otherwise `NEVER`. */
  cleanUs: number;
  /** When the first server began to look after them. */
  lookedUs: number;
}

/** A vote that comes later may reach some servers after they have decided, and others before. */
const IN_TIME_US = LAST_WAIT_US / 2;

export function noteFaultOfRest(known: Attempts, { seen: { atUs }, states }: Scene): void {
  if (atUs !== known.cleanUs) {
    known.cleanUs = known.restless.length === 0 ? atUs : NEVER;
    known.lookedUs = NEVER;
  }
  if (known.restless.some((id) => states.stateOf(id) === null))
    known.restless = known.restless.filter((id) => states.stateOf(id) !== null);
}

/** A server begins to look, or changes or resends its vote. */
export function noteVoting(known: Attempts, { process, atUs }: Scene['seen']): void {
  if (!known.restless.includes(process)) known.restless = [...known.restless, process];
  known.lookedUs = Math.min(known.lookedUs, atUs);
  if (atUs - known.lookedUs > IN_TIME_US) known.cleanUs = NEVER;
}

export function noteServing(known: Attempts, server: ProcessId): void {
  known.restless = known.restless.filter((id) => id !== server);
}

/** A server gives up waiting for its quorum or its leader. */
export function onAttemptFailed({ restless, cleanUs, lookedUs }: Attempts, scene: Scene): Finding | null {
  const { seen, states, quiet } = scene;
  const { process } = seen;
  const server = asServer(states.stateOf(process));
  if (
    cleanUs === NEVER ||
    server === null ||
    !restless.includes(process) ||
    !quiet.isWhole ||
    quiet.calm?.includes(process) !== true
  )
    return null;
  // The answers that an observer gets may name the leader before.
  if (quiet.sinceUs > cleanUs || !server.config.quorum.voters.includes(process)) return null;
  const isPlain = (id: ProcessId): boolean => {
    const other = asServer(states.stateOf(id));
    if (other === null || !hasPlainRules(other) || other.release.name !== server.release.name) return false;
    return (
      id === process ||
      (areClear(id, process, scene) &&
        !states.isHindered(id, process) &&
        allowedUs(id, process, scene) < IN_TIME_US)
    );
  };
  return quiet.calm.every(isPlain) ? blame(scene, 'secondAttempt', process, lookedUs) : null;
}

/** With these an attempt fails only for a fault. Old releases hold up votes while they dial a server that is down. */
const hasPlainRules = (server: Readonly<Server>): boolean =>
  server.config.quorum.kind === 'majority' &&
  !server.config.isOwn &&
  !server.config.reconfigEnabled &&
  !server.isUntrusted &&
  server.release.dialBlocks === 'nothing' &&
  ticksUs(server, Math.min(server.config.initLimit, server.config.connectToLearnerMasterLimit)) >
    (server.config.connectRetryMs ?? server.release.connectRetryMs) * 1_000 + 2 * IN_TIME_US;
