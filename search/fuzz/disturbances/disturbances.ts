/** All disturbances of the first act, and which profile uses them. */
import type { AuthoredStep } from '../../../scenarios/story/authored/authoredStep.ts';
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
  dropPackets,
  newAddress,
} from './links.ts';
import type { DisturbanceContext } from './context.ts';
import { faultInPhase, fork } from './phases.ts';
import { single, crashAgain, crashNewLeader, allDown, swizzle, privateWrites } from './processes.ts';
import { growByRestarts, reconfiguration, reconfigurationRounds } from './reconfigurations.ts';
import { changingMajorities, clientAheadOfServer, rejoinsDuringWrites, shortSessions } from './rounds.ts';
import { movingClients, readOnlyServer } from './clientRounds.ts';
import { changesDuringSnapshots } from './slowSnapshots.ts';
import { interruptedElections } from './elections.ts';
import { lateJoiner } from './lateJoiner.ts';
import { neededDisk } from './neededDisk.ts';
import { comeback } from './comeback.ts';
import type { FaultVerb } from '../../../scenarios/story/verbs/faults.ts';
import { formsOf, otherVerbs } from '../../drawFault.ts';
import {
  slowRecovery,
  unfinishedChange,
  unfinishedGrowth,
  unfinishedLeader,
  unfinishedSync,
} from './halfway.ts';

/** Faults with more around them than the record of a verb draws, or with other values. */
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
  readOnlyServer,
  interruptedElections,
  neededDisk,
  lateJoiner,
  slowRecovery,
  unfinishedLeader,
  unfinishedChange,
  unfinishedGrowth,
  unfinishedSync,
  reconfiguration,
  reconfigurationRounds,
  growByRestarts,
} as const satisfies Readonly<Record<string, (context: DisturbanceContext) => readonly AuthoredStep[]>>;

export type DisturbanceName = keyof typeof disturbances | FaultVerb;

const isOwn = (name: string): name is keyof typeof disturbances => Object.hasOwn(disturbances, name);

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

const ofWrites: readonly DisturbanceName[] = [
  ...new Set([...ofSplitBrain, ...ofElections, ...ofRecovery, 'slowDisk', 'failDisk', 'fillDisk'] as const),
];

/** Whatever can come between a client and its session, except damaged disks. */
const ofSessions: readonly DisturbanceName[] = [...new Set([...ofWrites, ...ofNetwork])];

/** `clockDrift` and `clockJump` draw the verb `clock`. */
const ofOtherVerbs = otherVerbs('servers', [...ofSessions, ...ofDisk, 'clock']);

const ofAll: readonly DisturbanceName[] = [...new Set([...ofSessions, ...ofDisk, ...ofOtherVerbs])];

const ofProfile: Readonly<Record<ProfileName, readonly DisturbanceName[]>> = {
  'split-brain': ofSplitBrain,
  elections: ofElections,
  recovery: ofRecovery,
  disk: ofDisk,
  network: ofNetwork,
  sessions: ofSessions,
  writes: ofWrites,
  everything: ofWrites,
  all: ofAll,
  reconfig: ofAll,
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
  ...ofOtherVerbs.filter((verb) => formsOf(verb).some(({ isOfLinks }) => isOfLinks)),
];

/** @returns The steps of one disturbance. If it needs two servers and there is only one, that server restarts. */
export function disturb(name: DisturbanceName, context: DisturbanceContext): readonly AuthoredStep[] {
  if (context.ids.length === 1 && needingTwoServers.includes(name)) return single('restart', context);
  return isOwn(name) ? disturbances[name](context) : single(name, context);
}
