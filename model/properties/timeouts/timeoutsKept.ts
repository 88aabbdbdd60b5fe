import type { DiskFault, Fault, Finding, ProcessStates, SeenObservation } from '../../../sim/index.ts';
import type { ClientCommand } from '../../client/command.ts';
import type { ZabObservation } from '../../server/observation.ts';
import { asServer, type ZabProcess } from '../../server/server.ts';
import { DISTURBING, isDisturbance } from '../disturbances.ts';
import { isSteady, type QuietTail, quietTail } from '../quietTail.ts';
import { check, type PropertyRecord, type Watched } from '../record.ts';
import {
  type Connections,
  onDisturbance,
  onEnded,
  onEpochAccepted,
  onLeaderStarts,
  onLearnerActive,
  onEstablished,
  mayBeOverdue,
  onQuorumLost,
  onRegistered,
  onTruncRefused,
  onWaitEnded,
  overdue,
} from './connections.ts';
import { type Attempts, noteFaultOfRest, noteServing, noteVoting, onAttemptFailed } from './attempts.ts';
import { NEVER, type Scene } from './pace.ts';
import { judgeTimers } from './timers.ts';
import {
  beginWait,
  forgetUnsteady,
  noteLastWait,
  noteTry,
  onBackOff,
  onExpired,
  onGivenUp,
  onLastWaitEnded,
  onNotConnected,
  onOpened,
  type Waits,
} from './waits.ts';

interface Ghost extends Connections, Waits, Attempts {
  hasBlockedPorts: boolean;
  /** The number of the event of the last disturbance. */
  lookedIn: number;
}

type Of<Kind> = Extract<ZabObservation, { readonly kind: Kind }>;

const NONE: readonly never[] = [];

const VOTING: ReadonlySet<string> = new Set<Watched>([
  'roundStarted',
  'backedOff',
  'finalizeWaitStarted',
  'finalizeWaitRenewed',
  'finalizeWaitBroken',
]);

/**
 * The other properties of liveness allow for several timeouts in a row, so a mistake that costs one goes unnoticed. This one asks for the
 * reason of each, and for its length. It needs time to pass, but sets no deadline: it judges a wait when it ends, or with any later row.
 *
 * Source: initLimit, syncLimit and session timeouts in ZooKeeper's Administrator's Guide.
 */
export const timeoutsKept = {
  name: 'timeouts are kept',
  mood: 'eventually',
  sentence:
    'Servers that reach each other elect and synchronise without waiting for a timeout, and stay connected. A silent server is disconnected, and a silent session expires, when its timeout ends. A server cancels a timer once it stops waiting.',
  protects: 'progress',
  harm: 'stuck',
  damage: (p) =>
    ({
      needless: 'Server {server} gives up a server that no fault hinders',
      secondAttempt:
        'Server {server} gives up a new leadership after {waitedMs} ms, although no fault has hit the election',
      early: 'A timeout of server {server} ends after {waitedMs} ms, but must last {limitMs} ms',
      late: 'A timeout of server {server} has lasted {waitedMs} ms, but must end within {limitMs} ms',
      expiry:
        'Server {server} ends a session after {waitedMs} ms of silence, but its timeout is {limitMs} ms',
      granted:
        'Server {server} grants a session timeout of {waitedMs} ms, but its settings give {limitMs} ms',
      leftOver: 'The timer {timer} of server {server} still runs, although its wait has ended',
      notSet: 'Server {server} waits without its timer {timer}',
      wrongLength: 'The timer {timer} of server {server} is set to {lengthMs} ms instead of {limitMs} ms',
    })[p.why] ?? 'Server {server} waits for {waitedMs} ms, although nothing holds it up',
  check: check<Ghost, QuietTail>({
    watches: [
      ...DISTURBING,
      'clockChange',
      'diskFault',
      'stateChanged',
      'roundStarted',
      'connectionEstablished',
      'backedOff',
      'finalizeWaitStarted',
      'finalizeWaitRenewed',
      'finalizeWaitBroken',
      'finalizeWaitExpired',
      'connectFailed',
      'learnerRegistered',
      'epochProposed',
      'ackEpochSent',
      'epochEstablished',
      'syncReceived',
      'newLeaderAckReceived',
      'leaderEstablished',
      'learnerReady',
      'proposed',
      'learnerDropped',
      'leaderLost',
      'steppedDown',
      'sessionChanged',
      'sessionExpired',
    ],
    init: () => ({
      lines: NONE,
      silences: NONE,
      leaders: [],
      proposer: 0,
      proposedZxid: 0,
      proposedUs: NEVER,
      patienceUs: NEVER,
      waits: [],
      lastWaitsUs: [],
      resends: NONE,
      changedUs: 0,
      hasOwnSettings: false,
      hasBlockedPorts: false,
      askedMs: NONE,
      lookedIn: -1,
      restless: NONE,
      cleanUs: NEVER,
      lookedUs: NEVER,
    }),
    copy: (ghost) => ({
      ...ghost,
      leaders: ghost.leaders.slice(),
      waits: ghost.waits.slice(),
      lastWaitsUs: ghost.lastWaitsUs.slice(),
    }),
    knows: quietTail,
    observe(ghost, seen, states, quiet) {
      const { kind, atUs } = seen;
      if (kind === 'fault') {
        noteFault(ghost, seen.data as Fault);
        if (!isDisturbance(seen)) return null;
      }
      const late = mayBeOverdue(ghost, atUs) ? overdue(ghost, sceneOf(ghost, seen, states, quiet)) : null;
      if (late !== null) return late;
      if (VOTING.has(kind)) noteVoting(ghost, seen);
      // On a new connection a server repeats its last vote, which may name a leader before.
      if (kind === 'connectionEstablished' && ghost.leaders.length > 0) ghost.cleanUs = NEVER;
      if (kind === 'roundStarted' || kind === 'connectionEstablished') return null;
      // Tuned: these are most of the rows, and most need nothing else.
      if (kind === 'backedOff' && quiet.calm === null) return null;
      if (kind === 'finalizeWaitRenewed') return noteLastWait(ghost, seen);
      if (kind !== 'proposed') return judge(ghost, sceneOf(ghost, seen, states, quiet));
      if (seen.process !== ghost.proposer) return null;
      ghost.proposedZxid = (seen.data as Of<'proposed'>).record.zxid;
      ghost.proposedUs = atUs >= quiet.sinceUs && isSteady(seen.process, atUs, quiet) ? atUs : NEVER;
      return null;
    },
    isOff: (_, { calm, slow, held }) => calm?.every((id) => slow.includes(id) || held.includes(id)) === true,
  }),
} as const satisfies PropertyRecord;

function noteFault(ghost: Ghost, fault: Fault): void {
  if (fault.kind === 'command') {
    const command = fault.command as ClientCommand;
    if (command.do === 'ask' && !ghost.askedMs.includes(command.timeoutMs))
      ghost.askedMs = [...ghost.askedMs, command.timeoutMs];
  } else if ('port' in fault) ghost.hasBlockedPorts = true;
}

const sceneOf = (
  { hasBlockedPorts }: Ghost,
  seen: SeenObservation,
  states: ProcessStates<ZabProcess>,
  quiet: Readonly<QuietTail>,
): Scene => ({ seen, states, quiet, hasBlockedPorts });

function judge(ghost: Ghost, scene: Scene): Finding | null {
  const finding = judgeWait(ghost, scene);
  const { kind, process, row, data } = scene.seen;
  if (finding?.isHeld !== true && finding !== null) return finding;
  if (!SHOW_TIMERS.has(kind)) return finding;
  const server = kind === 'sessionChanged' ? (data as Of<typeof kind>).server : process;
  return judgeTimers(server, row, scene.states) ?? finding;
}

/** A wait begins or ends with each of these. */
const SHOW_TIMERS: ReadonlySet<string> = new Set<Watched>([
  'stateChanged',
  'backedOff',
  'finalizeWaitStarted',
  'finalizeWaitBroken',
  'connectFailed',
  'learnerRegistered',
  'epochProposed',
  'ackEpochSent',
  'syncReceived',
  'newLeaderAckReceived',
  'leaderEstablished',
  'learnerReady',
  'sessionChanged',
  'sessionExpired',
]);

/** Tuned: the kind of the row is read faster than that of its data, which has many shapes. */
function judgeWait(ghost: Ghost, scene: Scene): Finding | null {
  const { kind, process, atUs, data } = scene.seen;
  switch (kind) {
    case 'finalizeWaitStarted':
      return noteLastWait(ghost, scene.seen);
    case 'finalizeWaitExpired':
      return onLastWaitEnded(ghost, scene);
    case 'finalizeWaitBroken':
    case 'newLeaderAckReceived':
      return null;
    case 'syncReceived':
      return onTruncRefused(data as Of<typeof kind>, scene);
    case 'backedOff':
      return onBackOff(ghost, scene);
    case 'sessionChanged':
      return onOpened(ghost, data as Of<typeof kind>, scene);
    case 'sessionExpired':
      return onExpired(ghost, data as Of<typeof kind>, scene);
    case 'leaderEstablished':
      noteChange(ghost, atUs);
      noteServing(ghost, process);
      onEstablished(ghost, scene);
      return onWaitEnded(ghost, scene);
    case 'learnerReady':
      noteChange(ghost, atUs);
      noteServing(ghost, process);
      return onLearnerActive(ghost, scene);
    case 'learnerDropped': {
      const { learner, reason } = data as Of<typeof kind>;
      return onEnded(ghost, learner, reason.endsWith('Timeout'), scene);
    }
    case 'leaderLost': {
      const { leader, reason } = data as Of<typeof kind>;
      const ended = onEnded(ghost, leader, reason === 'timeout', scene);
      const own = reason === 'cannotConnect' ? onNotConnected(ghost, scene) : ended;
      return reason === 'cannotConnect' || reason === 'timeout' ? orFailedAttempt(own, ghost, scene) : own;
    }
    case 'steppedDown':
      if (process === ghost.proposer) ghost.proposedUs = NEVER;
      return onSteppedDown(ghost, data as Of<typeof kind>, scene);
    default:
      note(ghost, scene);
      return null;
  }
}

function note(ghost: Ghost, scene: Scene): void {
  const { kind, process, atUs, data } = scene.seen;
  switch (kind) {
    case 'stateChanged': {
      const { to, reason } = data as Of<typeof kind>;
      // That leader may be about to step down.
      if (reason === 'joinedLeader') ghost.cleanUs = NEVER;
      noteChange(ghost, atUs);
      if (to === 'LEADING') onLeaderStarts(ghost, process);
      return to === 'LOOKING' ? undefined : beginWait(ghost, scene);
    }
    case 'epochProposed':
    case 'epochEstablished':
      return beginWait(ghost, scene);
    case 'connectFailed':
      return noteTry(ghost, process, (data as Of<typeof kind>).triesLeft);
    case 'learnerRegistered':
      return onRegistered(ghost, data as Of<typeof kind>, scene);
    case 'ackEpochSent':
      return onEpochAccepted(ghost, data as Of<typeof kind>, scene);
    case 'clockChange':
    case 'diskFault':
      return noteNewPace(ghost, scene);
    default:
      return noteDisturbance(ghost, scene);
  }
}

function onSteppedDown(ghost: Ghost, observation: Of<'steppedDown'>, scene: Scene): Finding | null {
  const { reason } = observation;
  if (reason === 'notSufficientFollowers') return onQuorumLost(ghost, scene);
  if (reason === 'internalError' || reason === 'zxidRolledOver') return null;
  const needless = onWaitEnded(ghost, scene);
  const own = needless === null || needless.isHeld ? onGivenUp(ghost, observation, scene) : needless;
  return orFailedAttempt(own, ghost, scene);
}

const orFailedAttempt = (finding: Finding | null, ghost: Ghost, scene: Scene): Finding | null =>
  finding === null || finding.isHeld === true ? (onAttemptFailed(ghost, scene) ?? finding) : finding;

function noteChange(ghost: Ghost, atUs: number): void {
  ghost.resends = NONE;
  ghost.changedUs = atUs;
}

function noteDisturbance(ghost: Ghost, scene: Scene): void {
  const { seen, states, quiet } = scene;
  if (seen.kind === 'diskLoaded' && asServer(states.stateOf(seen.process))?.config.isOwn)
    ghost.hasOwnSettings = true;
  // A partition has a row for each link, and all rows of an event come with the same states.
  if (seen.kind !== 'fault' && ghost.lookedIn === quiet.disturbedIn) return;
  ghost.lookedIn = quiet.disturbedIn;
  noteChange(ghost, seen.atUs);
  noteFaultOfRest(ghost, scene);
  forgetUnsteady(ghost, scene);
  onDisturbance(ghost, seen.kind === 'fault' ? (seen.data as Fault).kind : null, scene);
}

/** The waits that are under way when a clock or a disk changes its speed have no one length. Later ones do. */
function noteNewPace(ghost: Ghost, scene: Scene): void {
  const { quiet, seen } = scene;
  if (seen.kind === 'diskFault' && (seen.data as DiskFault).kind !== 'slow') return;
  if (ghost.lastWaitsUs[seen.process] !== undefined) ghost.lastWaitsUs[seen.process] = -NEVER;
  const unsteady = { ...scene, quiet: { ...quiet, slow: [...quiet.slow, seen.process] } };
  forgetUnsteady(ghost, unsteady);
  onDisturbance(ghost, null, unsteady);
  onDisturbance(ghost, null, scene);
}
