/** All disturbances of the first act, and which profile uses them. */
import type { AuthoredStep } from '../../../story/authored/authoredStep.ts';
import type { ProfileName } from '../swarmSettings.ts';
import { clockDrift, clockJump, slowDisk, failDisk, fillDisk, flipByte, loseDisk } from './clocksAndDisks.ts';
import {
  partition,
  isolateLeader,
  pauseLeader,
  bridge,
  ring,
  majoritiesRing,
  cut,
  cutOneWay,
  cutFromLeader,
  flap,
  reset,
  delay,
  hold,
  forget,
  dropPackets,
  newAddress,
} from './links.ts';
import type { DisturbanceContext } from './context.ts';
import { faultInPhase, fork } from './phases.ts';
import {
  kill,
  powerOff,
  restart,
  pause,
  crashAgain,
  crashNewLeader,
  allDown,
  swizzle,
  privateWrites,
} from './processes.ts';
import { growByRestarts, reconfiguration, reconfigurationRounds } from './reconfigurations.ts';
import { changingMajorities, clientAheadOfServer, rejoinsDuringWrites, shortSessions } from './rounds.ts';
import { changesDuringSnapshots, movingClients } from './clientRounds.ts';
import { comeback } from './comeback.ts';

const disturbances = {
  partition,
  isolateLeader,
  pauseLeader,
  bridge,
  ring,
  majoritiesRing,
  cut,
  cutOneWay,
  cutFromLeader,
  flap,
  reset,
  delay,
  hold,
  kill,
  powerOff,
  restart,
  pause,
  crashAgain,
  crashNewLeader,
  allDown,
  swizzle,
  privateWrites,
  clockDrift,
  clockJump,
  slowDisk,
  failDisk,
  fillDisk,
  flipByte,
  loseDisk,
  forget,
  dropPackets,
  newAddress,
  faultInPhase,
  fork,
  changingMajorities,
  rejoinsDuringWrites,
  clientAheadOfServer,
  shortSessions,
  comeback,
  movingClients,
  changesDuringSnapshots,
  reconfiguration,
  reconfigurationRounds,
  growByRestarts,
} as const satisfies Readonly<Record<string, (context: DisturbanceContext) => readonly AuthoredStep[]>>;

export type DisturbanceName = keyof typeof disturbances;

const ofSplitBrain: readonly DisturbanceName[] = [
  'partition',
  'isolateLeader',
  'pauseLeader',
  'privateWrites',
  'bridge',
  'ring',
  'majoritiesRing',
  'cut',
  'cutOneWay',
  'cutFromLeader',
  'flap',
  'reset',
  'swizzle',
];

const ofElections: readonly DisturbanceName[] = [
  'restart',
  'kill',
  'pause',
  'swizzle',
  'allDown',
  'clockDrift',
  'clockJump',
  'hold',
  'delay',
  'reset',
  'cutOneWay',
  'flap',
  'crashNewLeader',
];

/**
 * Entries that are listed twice are drawn more often. Without writes to an isolated leader, no history is
 * ever truncated.
 */
const ofRecovery: readonly DisturbanceName[] = [
  'privateWrites',
  'privateWrites',
  'kill',
  'powerOff',
  'restart',
  'crashAgain',
  'crashNewLeader',
  'allDown',
  'privateWrites',
  'swizzle',
  'isolateLeader',
  'hold',
  'reset',
];

const ofDisk: readonly DisturbanceName[] = [
  'slowDisk',
  'failDisk',
  'fillDisk',
  'powerOff',
  'allDown',
  'crashAgain',
  'kill',
  'flipByte',
  'loseDisk',
];

const ofNetwork: readonly DisturbanceName[] = [
  'forget',
  'dropPackets',
  'newAddress',
  'cut',
  'flap',
  'reset',
  'delay',
  'isolateLeader',
  'kill',
  'powerOff',
  'restart',
];

const all: readonly DisturbanceName[] = [
  ...new Set([...ofSplitBrain, ...ofElections, ...ofRecovery, 'slowDisk', 'failDisk', 'fillDisk'] as const),
];

/** Whatever can come between a client and its session, except damaged disks. */
const ofSessions: readonly DisturbanceName[] = [...new Set([...all, ...ofNetwork])];

const ofProfile: Readonly<Record<ProfileName, readonly DisturbanceName[]>> = {
  'split-brain': ofSplitBrain,
  elections: ofElections,
  recovery: ofRecovery,
  disk: ofDisk,
  network: ofNetwork,
  sessions: ofSessions,
  writes: all,
  everything: all,
  all: [...new Set([...ofSessions, ...ofDisk])],
  reconfig: [...new Set([...ofSessions, ...ofDisk])],
};

/** Of the search `phases`, whatever the profile. */
export const disturbancesOfPhases: readonly DisturbanceName[] = ['faultInPhase', 'fork'];

/** @returns The disturbances of this profile. */
export const disturbancesOf = (profile: ProfileName): readonly DisturbanceName[] => ofProfile[profile];

const needingTwoServers: readonly DisturbanceName[] = [
  'isolateLeader',
  'privateWrites',
  'cut',
  'cutOneWay',
  'flap',
  'reset',
  'delay',
  'hold',
  'forget',
  'dropPackets',
  'swizzle',
  'fork',
];

/** @returns The steps of one disturbance. If it needs two servers and there is only one, that server restarts. */
export const disturb = (name: DisturbanceName, context: DisturbanceContext): readonly AuthoredStep[] =>
  context.ids.length === 1 && needingTwoServers.includes(name)
    ? restart(context)
    : disturbances[name](context);
