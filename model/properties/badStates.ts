import { HELD } from '../../sim/index.ts';
import type { ZabObservation } from '../server/observation.ts';
import { check, type PropertyRecord } from './record.ts';
import { type Causes, OF_EXCUSES, unfoundedExcuse } from './excuses.ts';

/**
 * Every `protocolViolation` counts, in every release: what real servers merely log as a warning in the course of an undisturbed run is not observed as
 * one (the first proposal after a synchronisation; the first of an epoch; a late ACK; the second ACK of NEWLEADER). So those that are left
 * are bugs, of a variant or of a release: 3.8.0 takes the ACK of a proposal for that of NEWLEADER (ZOOKEEPER-4685), and up to 3.8.6 a
 * COMMIT before UPTODATE finds no proposal (ZOOKEEPER-4394).
 *
 * Source: `ShouldNotBeTriggered` and `CheckDuringAction` of the TLA+ specifications, with their five classes.
 */
export const noBadState = {
  name: 'no protocol violation',
  mood: 'always',
  sentence:
    'No server receives a message that is impossible if all servers follow the protocol, and no server gives up for a reason that does not apply.',
  protects: 'progress',
  harm: 'stuck',
  damage: (p) =>
    ({
      proposalGap: 'Server {server} gets PROPOSAL {zxid} from {peer}, but expects {expected:zxid}',
      commitMismatch:
        'Server {server} handles COMMIT {zxid} from {peer}, but its oldest pending proposal is {expected:zxid}',
      commitWithoutProposal: 'Server {server} handles COMMIT {zxid} from {peer}, but has no pending proposal',
      ackUnknown: 'Server {server} gets ACK {zxid} from {peer}, but has no such proposal',
      newLeaderAckOfOtherEpoch:
        'Server {server} gets ACK {zxid} from {peer}, but expects the ACK of NEWLEADER, {expected:zxid}',
      truncToUnknown: 'Server {server} gets TRUNC {zxid} from {peer}, but cannot cut its log there',
      committedLogGap: 'Server {server} is about to apply {zxid}, but lacks a transaction before it',
    })[p.why] ?? 'Server {server} gets a message from {peer} that it cannot handle',
  check: check<Causes>({
    watches: ['protocolViolation', 'newLeaderAckSent', 'committed', ...OF_EXCUSES],
    init: () => ({ excusable: [], mayStayDown: false, synchronizing: [] }),
    copy: (causes) => ({ ...causes, synchronizing: causes.synchronizing.slice() }),
    observe(causes, seen, states) {
      const { process, row, data } = seen;
      const observation = data as ZabObservation;
      switch (observation.kind) {
        case 'protocolViolation': {
          const { what, peer, zxid, expected } = observation;
          return { rows: [row], values: { server: process, what, peer, zxid, expected } };
        }
        // The servers check each message themselves. A case is an exchange that they have completed.
        case 'newLeaderAckSent':
          return HELD;
        case 'committed':
          return observation.voters.length > 1 ? HELD : null;
        default:
          return unfoundedExcuse(causes, seen, states);
      }
    },
  }),
} as const satisfies PropertyRecord;
