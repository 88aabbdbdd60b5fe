/** Whether a server votes. */

export const learnerTypes = ['participant', 'observer'] as const;
/** Source: `QuorumPeer.LearnerType`. */
export type LearnerType = (typeof learnerTypes)[number];
