/** Places of an election and of a leader's life that a search must reach. */
import type { StepDownReason } from '../server/broadcastObservation.ts';
import { asServer } from '../server/server.ts';
import { reached, situation } from './reached.ts';
import type { PropertyRecord } from './record.ts';

const IN_VAIN: readonly StepDownReason[] = [
  'noEpochQuorum',
  'voterLooking',
  'noEpochAckQuorum',
  'noNewLeaderQuorum',
];

export const situationsOfElection = [
  {
    name: 'vote changed',
    sentence: 'A server changes its vote for a better one.',
    ...situation,
    check: reached('voteChanged'),
  },
  {
    name: 'round adopted',
    sentence: 'A server learns of a higher round and starts again in that round.',
    ...situation,
    check: reached('roundAdopted'),
  },
  {
    name: 'last wait restarted',
    sentence:
      'In the last wait before it decides an election, a server receives a vote that changes nothing, and starts the wait again.',
    ...situation,
    check: reached('finalizeWaitRenewed'),
  },
  {
    name: 'last wait interrupted',
    sentence: 'A better vote arrives just before a server decides an election.',
    ...situation,
    check: reached('finalizeWaitBroken'),
  },
  {
    name: 'joined a running ensemble',
    sentence: 'A server finds an active leader and joins it, whatever its own vote was.',
    ...situation,
    check: reached('stateChanged', ({ reason }) => reason === 'joinedLeader'),
  },
  {
    name: 'connection left to the higher id',
    sentence:
      'A server drops an election connection that it opened, because the server with the higher id connects instead.',
    ...situation,
    check: reached('challengeLost'),
  },
  {
    name: 'elected but not established',
    sentence: 'A server is elected, and gives up before it is established as leader.',
    ...situation,
    check: reached('steppedDown', ({ reason }) => IN_VAIN.includes(reason)),
  },
  {
    name: 'stepped down',
    sentence: 'An established leader has lost its quorum and steps down.',
    ...situation,
    check: reached('steppedDown', ({ reason }) => reason === 'notSufficientFollowers'),
  },
  {
    name: 'zxid counter used up',
    sentence: 'A leader has used every zxid of its epoch and steps down, so that a new epoch begins.',
    ...situation,
    check: reached('steppedDown', ({ reason }) => reason === 'zxidRolledOver'),
  },
  {
    name: 'two servers are LEADING',
    sentence: 'A server becomes LEADING while another still is.',
    ...situation,
    check: reached(
      'stateChanged',
      ({ to }, process, states) =>
        to === 'LEADING' &&
        states.servers.some((id) => id !== process && asServer(states.stateOf(id))?.role.kind === 'leading'),
    ),
  },
  {
    name: 'two leaders are established',
    sentence:
      'A leader is established while the leader of an older epoch does not know yet that it was replaced.',
    ...situation,
    check: reached('leaderEstablished', (_observation, process, states) =>
      states.servers.some((id) => {
        const role = asServer(states.stateOf(id))?.role;
        return id !== process && role?.kind === 'leading' && role.step === 'broadcast';
      }),
    ),
  },
] as const satisfies readonly PropertyRecord[];
