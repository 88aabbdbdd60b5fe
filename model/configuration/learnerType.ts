/** Whether a server votes. */

/** Source: `QuorumPeer.LearnerType`. */
export type LearnerType = 'participant' | 'observer';
