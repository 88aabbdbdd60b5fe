/** What one server waits for: a quorum for its epoch, a connection to its leader, votes, or a word from a client. */
import { type Finding, HELD, type ProcessId, type SeenObservation } from '../../../sim/index.ts';
import { isOn } from '../../bugs/variants.ts';
import type { ZabObservation } from '../../server/observation.ts';
import { asServer, type Server } from '../../server/server.ts';
import { type ByProcess, setFor } from '../byProcess.ts';
import { establishedLeader } from '../quietTail.ts';
import { allowedUs, areClear, blame, mistimed, type Scene, steadyServer, ticksUs } from './pace.ts';
import { LAST_WAIT_US } from './timers.ts';

/** Of a server that has been steady since. */
interface Wait {
  readonly sinceUs: number;
  /** What its disk may have needed first. */
  readonly workUs: number;
  /** How many more times it may try to connect. */
  readonly triesLeft: number;
}

export interface Waits {
  readonly waits: ByProcess<Wait>;
  /** When the last wait of an election began, or began again. */
  readonly lastWaitsUs: ByProcess<number>;
  /** A server for each time that it has resent its vote since `changedUs`, when any server last changed its role or a fault happened. */
  resends: readonly ProcessId[];
  changedUs: number;
  /** Whether servers may have given one session different timeouts. */
  hasOwnSettings: boolean;
  /** The session timeouts that clients of the story have asked for. */
  askedMs: readonly number[];
}

type Of<Kind> = Extract<ZabObservation, { readonly kind: Kind }>;

export function beginWait({ waits }: Waits, scene: Scene, triesLeft = 1): void {
  const { process, atUs } = scene.seen;
  const isSteady = steadyServer(process, scene) !== null;
  const workUs = scene.states.workBoundUs(process);
  setFor(waits, process, isSteady ? { sinceUs: atUs, workUs, triesLeft } : undefined);
}

export function noteTry({ waits }: Waits, server: ProcessId, triesLeft: number): void {
  const wait = waits[server];
  if (wait !== undefined) setFor(waits, server, { ...wait, triesLeft });
}

export function forgetUnsteady({ waits }: Waits, scene: Scene): void {
  for (let id = 0; id < waits.length; id++)
    if (waits[id] !== undefined && steadyServer(id, scene) === null) waits[id] = undefined;
}

/** Timers are set in whole milliseconds. */
const ROUNDING_US = 2_000;

function judged(wait: Wait, leastUs: number, mostUs: number, scene: Scene): Finding {
  const { process, atUs } = scene.seen;
  const waitedUs = atUs - wait.sinceUs;
  if (waitedUs + ROUNDING_US < leastUs) return mistimed(scene, 'early', process, wait.sinceUs, leastUs);
  const slackUs = ROUNDING_US + wait.workUs + scene.states.workBoundUs(process);
  return waitedUs > mostUs + slackUs ? mistimed(scene, 'late', process, wait.sinceUs, mostUs) : HELD;
}

/** A leader that is not established gives up. */
export function onGivenUp({ waits }: Waits, { reason }: Of<'steppedDown'>, scene: Scene): Finding | null {
  const wait = waits[scene.seen.process];
  const server = asServer(scene.states.stateOf(scene.seen.process));
  if (wait === undefined || server === null) return null;
  const { initLimit, maxTimeToWaitForEpoch } = server.config;
  const mostUs = ticksUs(server, initLimit + (server.release.quorumSeenAtTick ? 1 : 0));
  const isCutShort = reason === 'voterLooking' && maxTimeToWaitForEpoch >= 0;
  return judged(wait, isCutShort ? maxTimeToWaitForEpoch * 1_000 : ticksUs(server, initLimit), mostUs, scene);
}

/** A learner stops dialling its leader: it has no try left, or no time for another. */
export function onNotConnected({ waits }: Waits, scene: Scene): Finding | null {
  const wait = waits[scene.seen.process];
  const server = asServer(scene.states.stateOf(scene.seen.process));
  if (wait === undefined || server?.release.connectLimited !== true) return null;
  const { config, release } = server;
  const limitUs = ticksUs(
    server,
    release.connectWithinSyncLimit ? config.initLimit : config.connectToLearnerMasterLimit,
  );
  const retryUs = (config.connectRetryMs ?? release.connectRetryMs) * 1_000;
  return judged(wait, wait.triesLeft === 0 ? 0 : limitUs - retryUs, limitUs, scene);
}

export function noteLastWait({ lastWaitsUs }: Waits, { process, atUs }: SeenObservation): null {
  setFor(lastWaitsUs, process, atUs);
  return null;
}

/** A server decides only after a time without any vote. The variant shows that safety does not depend on this. */
export function onLastWaitEnded({ lastWaitsUs }: Waits, scene: Scene): Finding | null {
  const { process, atUs } = scene.seen;
  const sinceUs = lastWaitsUs[process] ?? atUs;
  setFor(lastWaitsUs, process, undefined);
  const server = steadyServer(process, scene);
  if (server === null || isOn(server.config, 'no-finalize-wait')) return null;
  return atUs - sinceUs < LAST_WAIT_US ? mistimed(scene, 'early', process, sinceUs, LAST_WAIT_US) : null;
}

/** The first resend may find a connection that a restart has ended, and the second may meet a server in its last wait. */
const RESENDS_MAX = 3;

/**
 * ZooKeeper answers a vote only in some cases, so an election may rest until the server with the best vote resends it. But once all voters
 * have done so, or a leader is there to answer, it ends.
 */
export function onBackOff(known: Waits, scene: Scene): Finding | null {
  const { seen, states, quiet } = scene;
  const { process } = seen;
  const server = asServer(states.stateOf(process));
  if (server === null || !quiet.isWhole || !isPlainElection(server, scene)) return null;
  const { voters } = server.config.quorum;
  if (voters.some((id) => waitsForNonVoter(asServer(states.stateOf(id)), voters))) {
    [known.resends, known.changedUs] = [[], seen.atUs];
    return null;
  }
  const mostUs = Math.max(...voters.map((id) => (id === process ? 0 : allowedUs(id, process, scene))));
  const sinceUs = Math.max(known.changedUs, quiet.sinceUs);
  const pollUs = server.config.minNotificationInterval * 1_000;
  if (seen.atUs - sinceUs < mostUs || mostUs > pollUs) return null;
  const resends = [...known.resends, process];
  const hasResent = (id: ProcessId): boolean => resends.filter((one) => one === id).length > RESENDS_MAX;
  const isStuck = establishedLeader(quiet, states) === null ? voters.every(hasResent) : hasResent(process);
  if (isStuck) return blame(scene, 'slow', process, sinceUs);
  if (known.resends.filter((one) => one === process).length <= RESENDS_MAX) known.resends = resends;
  return null;
}

/** A listener waits for one handshake at a time, and old releases dial one server at a time. So a fault of an observer can hold up a voter. */
const waitsForNonVoter = (server: Readonly<Server> | null, voters: readonly ProcessId[]): boolean =>
  [server?.accepted[0], server?.turnsToDial[0]].some(
    (one) => one !== undefined && !voters.includes(one.peer),
  );

/** All voters run the same release with the same members, reach each other, and can be elected. */
function isPlainElection({ id, config, release }: Readonly<Server>, scene: Scene): boolean {
  const { states, quiet } = scene;
  if (config.quorum.kind !== 'majority' || release.wholeVotesCompared) return false;
  return [id, ...config.quorum.voters].every((one) => {
    const other = asServer(states.stateOf(one));
    if (other === null || quiet.calm?.includes(one) !== true || other.isUntrusted) return false;
    if (one !== id && !areClear(one, id, scene)) return false;
    return other.release.name === release.name && !other.config.isOwn && !other.config.reconfigEnabled;
  });
}

/** A session gets the timeout that its client has asked for, within the limits of the server. */
export function onOpened(
  { hasOwnSettings, askedMs }: Waits,
  opened: Of<'sessionChanged'>,
  scene: Scene,
): Finding | null {
  const config = asServer(scene.states.stateOf(opened.server))?.config;
  if (opened.state !== 'connected' || config === undefined || hasOwnSettings || askedMs.length === 0)
    return null;
  const leastMs = config.minSessionTimeout ?? 2 * config.tickTime;
  const mostMs = config.maxSessionTimeout ?? 20 * config.tickTime;
  const { timeoutMs } = opened;
  const granted = askedMs.map((ms) => (ms > mostMs || leastMs > mostMs ? mostMs : Math.max(ms, leastMs)));
  if (granted.includes(timeoutMs)) return null;
  const why = granted.every((ms) => ms < timeoutMs) ? 'late' : 'early';
  return {
    rows: [scene.seen.row],
    values: {
      server: opened.server,
      why,
      what: 'granted',
      waitedMs: timeoutMs,
      limitMs: [...new Set(granted)],
    },
  };
}

/** A session ends at the first full tick after its timeout, by the clock of its server. */
export function onExpired(
  { hasOwnSettings }: Waits,
  expiry: Of<'sessionExpired'>,
  scene: Scene,
): Finding | null {
  const { process, atUs } = scene.seen;
  const server = steadyServer(process, scene);
  // A client outside may ask for another timeout with each connection.
  if (server === null || expiry.isForced || hasOwnSettings || server.config.service.clientAddress !== null)
    return null;
  const { silentMs, timeoutMs } = expiry;
  const sinceUs = atUs - silentMs * 1_000;
  if (silentMs < timeoutMs) {
    const { rows, values } = mistimed(scene, 'early', process, sinceUs, timeoutMs * 1_000);
    return { rows, values: { ...values, what: 'expiry' } };
  }
  if (silentMs * 1_000 <= timeoutMs * 1_000 + ticksUs(server, 1) + ROUNDING_US) return HELD;
  // Timers that end during a pause fire when it does.
  return atUs - scene.quiet.sinceUs > ROUNDING_US
    ? mistimed(scene, 'late', process, sinceUs, timeoutMs * 1_000 + ticksUs(server, 1))
    : null;
}
