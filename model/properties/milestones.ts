/** Places of an election and of a leader's life that a search must reach. */
import type { StepDownReason } from '../server/observation.ts';
import { asServer } from '../server/server.ts';
import { reached } from './reached.ts';

export const voteChanged = reached('vote changed', 'voteChanged');

export const roundAdopted = reached('round adopted', 'roundAdopted');

export const finalizeWaitRenewed = reached('finalize wait renewed', 'finalizeWaitRenewed');

export const finalizeWaitBroken = reached('finalize wait broken', 'finalizeWaitBroken');

export const joinedRunningEnsemble = reached(
  'joined a running ensemble',
  'stateChanged',
  ({ reason }) => reason === 'joinedLeader',
);

export const challengeLost = reached('challenge lost', 'challengeLost');

const IN_VAIN: readonly StepDownReason[] = [
  'noEpochQuorum',
  'voterLooking',
  'noEpochAckQuorum',
  'noNewLeaderQuorum',
];

export const electedInVain = reached('elected in vain', 'steppedDown', ({ reason }) =>
  IN_VAIN.includes(reason),
);

export const steppedDown = reached(
  'stepped down',
  'steppedDown',
  ({ reason }) => reason === 'notSufficientFollowers',
);

export const counterRolledOver = reached(
  'counter rolled over',
  'steppedDown',
  ({ reason }) => reason === 'zxidRolledOver',
);

export const twoLeading = reached(
  'two are LEADING',
  'stateChanged',
  ({ to }, process, states) =>
    to === 'LEADING' &&
    states.ids.some((id) => id !== process && asServer(states.stateOf(id))?.role.kind === 'leading'),
);

export const twoEstablished = reached(
  'two are established',
  'leaderActive',
  (_observation, process, states) =>
    states.ids.some((id) => {
      const role = asServer(states.stateOf(id))?.role;
      return id !== process && role?.kind === 'leading' && role.step === 'broadcast';
    }),
);
