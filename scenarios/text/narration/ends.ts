/** Why servers do not start, and how their roles end: English. */
import { inBoth, measure, names } from './phrases.ts';
import { type Counted, hasCountedEnough, ms, type Observation, others, type Seen } from './words.ts';

const REFILL = 'empty its data directory if a quorum of other servers has the data: it will get it from them';

const refused: Readonly<Record<Observation<'startRefused'>['reason'], string>> = {
  epochsInconsistent: `its epoch files do not match its log, or each other. Restore the right files, or ${REFILL}`,
  recordTooLarge: `a transaction in its log is too large to be read. Raise jute.maxbuffer, or ${REFILL}`,
  logWithoutSnapshot: `it has a log but no snapshot. After an upgrade from 3.4, set snapshot.trust.empty=true. Otherwise restore the snapshot, or ${REFILL}`,
  logGap: `transactions are missing in the middle of its log. To repair it, ${REFILL}`,
  logCorrupt: `a record in its log cannot be read. To repair it, ${REFILL}`,
  logEmpty: 'the newest file of its log is empty. Delete that file',
  epochUnreadable: `an epoch file contains no number. Restore the right file, or ${REFILL}`,
  myidTaken:
    'its myid is that of another server, whose election address it cannot bind. Correct the file myid',
  notAMember: 'its configuration does not list it. Give it a zoo.cfg that lists the members and itself',
  myidNotListed: 'its myid is not in the list of servers. Correct the file myid',
  noValidSnapshot: `none of its snapshots can be read. Restore one, or ${REFILL}`,
  parentMissing: `its log creates a znode whose parent is missing. To repair it, ${REFILL}`,
};

type StepDown = Observation<'steppedDown'>['reason'];

/** What too few servers have done. */
const missing: Readonly<Partial<Record<StepDown, string>>> = {
  noEpochQuorum: 'connected to it',
  noEpochAckQuorum: 'accepted its epoch',
  noNewLeaderQuorum: 'confirmed its history',
};

/** `(2 of 5 including itself; 3 needed)`. */
const tooFew = (counted: Counted, besides: number): string =>
  counted.unit === 'voters'
    ? `(${counted.count ?? besides + 1} of ${counted.total}${(counted.count ?? besides + 1) > besides ? ' including itself' : ' voters'}; ${counted.needed} needed)`
    : `(${measure(counted)}, itself included)`;

/** A time limit with the setting that it comes from: `20s (initLimit)`. */
const limit = (p: Timed): string => (p.limit ? `${ms(p.limit.ms)} (${p.limit.setting})` : 'too long');

export type Timed = Pick<Observation<'leaderLost'>, 'limit'>;

export const endsInEnglish = {
  'line.startRefused': (p: Seen<'startRefused'>) => `${p.server} refuses to start: ${refused[p.reason]}`,
  'line.steppedDown': (p: { server: number; epoch: number; reason: StepDown } & Timed & Counted) => {
    const rest = others(p.voters, p.server);
    const role = (p.count ?? Infinity) <= rest.length ? '' : `voter${rest.length > 1 ? 's' : ''} `;
    const only = rest.length === 0 ? 'no other voter' : `only ${role}${names(rest)}`;
    const enough = p.joint === undefined ? tooFew(p, rest.length) : inBoth(p.joint, 'with itself, ');
    const stepsDown = `${p.server} steps down as leader of epoch ${p.epoch}`;
    switch (p.reason) {
      case 'notSufficientFollowers':
        return `${stepsDown}: it counts ${only} as still answering ${enough}`;
      case 'voterLooking':
        return `${p.server} gives up leading: a server that voted for it looks for a leader again (maxTimeToWaitForEpoch)`;
      case 'zxidRolledOver':
        return `${stepsDown}: it has used up the zxids of this epoch, so a new one must begin`;
      case 'internalError':
        return `${stepsDown}, because its disk or one of its threads failed`;
      default:
        if (hasCountedEnough(p)) return `${p.server} gives up leading after ${limit(p)}`;
        return `${p.server} gives up leading: within ${limit(p)} it has counted ${only} as having ${missing[p.reason]} ${enough}`;
    }
  },
  'line.leaderLost': ({ server, leader, reason, ...p }: Seen<'leaderLost'>) =>
    ({
      cannotConnect: `${server} gives up on ${leader}: it could not connect`,
      wrongAddress: `${server} gives up on ${leader}: its zoo.cfg has a wrong address or port for ${leader}`,
      closed: `${server} has lost its leader: ${leader} closed the connection`,
      reset: `${server} has lost its leader: the connection to ${leader} was reset`,
      timeout: `${server} gives up on its leader: it has read nothing from ${leader} for ${limit(p)}`,
      epochTooLow: `${server} leaves ${leader}, whose epoch is too low`,
      badState: `${server} leaves ${leader}: what it received from ${leader} contradicts its own state`,
      reconfigured: `${server} leaves ${leader}: the new configuration gives it another role or another leader`,
      needsSnapshot: `${server} leaves ${leader}: it cannot cut what a snapshot has brought, and will ask for a new snapshot`,
      cannotCut: `${server} leaves ${leader}: it has to cut its log, and its files are damaged`,
      nothingToCut: `${server} leaves ${leader}: it has to cut its log, and its log has nothing to cut`,
      internalError: `${server} leaves ${leader}, because its own disk or one of its threads failed`,
    })[reason],
  'line.learnerDropped': ({ server, learner, reason, ...p }: Seen<'learnerDropped'>) =>
    ({
      closed: `${server} has lost ${learner}: ${learner} closed the connection`,
      reset: `${server} has lost ${learner}: the connection was reset`,
      readTimeout: `${server} drops ${learner}: it has read nothing from ${learner} for ${limit(p)}`,
      proposalTimeout: `${server} drops ${learner}: by its record, a proposal has waited ${limit(p)} for its acknowledgement`,
      ahead: `${server} closes the connection to ${learner}, whose history is newer`,
      configurationAhead: `${server} closes the connection to ${learner}, whose configuration is newer`,
      rendezvousTimeout: `${server} drops ${learner}: no quorum formed within ${limit(p)}`,
      unexpectedPacket: `${server} drops ${learner}: it sent an unexpected packet`,
      logCorrupt: `${server} drops ${learner}: ${server} reads what ${learner} lacks from its own log, which is damaged`,
      internalError: `${server} drops ${learner}: ${server} could not store the new epoch`,
      leaderEnds: `${server} closes the connection to ${learner}: ${server} is no longer the leader`,
    })[reason],
};
