/** Fields that mean the same in many events and messages. */
import { learnerTypes } from '../configuration/learnerType.ts';
import { data, integer, oneOf, orNull, serverId, text, transaction } from './field.ts';

export const from = serverId('the sending server');
export const peer = serverId('the other server');
export const leader = serverId('the leader');
export const learner = serverId('the follower or observer');
export const learnerType = oneOf(learnerTypes, 'whether the learner votes');
export const voters = data<readonly number[]>();
export const needed = integer('how many servers make a quorum; with hierarchical quorums, how many groups');
export const round = integer('the round of the election (`logicalclock`)');

export const epoch = integer('the epoch of the leader');
export const acceptedEpoch = integer('the highest epoch that the server has accepted');
export const currentEpoch = integer('the epoch of the last leader whose history the server has');
/** −1 on the wire stands for null: do not count this learner. */
export const ackedEpoch = orNull(
  integer(`${currentEpoch.meaning}; null if the learner had already accepted the new epoch`),
);
export const zxid = transaction('the transaction');
export const zxidOfLearner = transaction('the last transaction of the learner');
export const historyLength = integer("number of transactions in the server's history");

export const server = serverId('the server that the client is connected to');
export const session = text('the id of the session');
export const timeoutMs = integer('the session timeout in milliseconds');
export const xid = integer('number of the request in its session');
export const lastZxidSeen = transaction('the last transaction that the client knows of');
export const zxidOfReply = transaction('the last transaction that the server had applied');
export const value = orNull(text('what a read has returned; null if there is nothing'));
