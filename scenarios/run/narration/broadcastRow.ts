/** Lines about broadcast: each narrated write, from its proposal to its commit. */
import { type BroadcastObservation, counterOf, epochOf } from '../../../model/index.ts';
import { isWriteReported } from './asking.ts';
import { countAcks } from './counts.ts';
import { isAlone, keyIf, type Narration, type Narrators, notesOf } from './narration.ts';

const isReported = (narration: Narration, server: number, zxid: number): boolean =>
  notesOf(narration, server).proposals.includes(zxid);

export const ofBroadcast: Narrators<BroadcastObservation> = {
  proposed({ record: { zxid, cxid, txn } }, server, narration) {
    const isCleanUp = txn.type === 'service' && txn.body.type === 'deleteContainer';
    const isKey = txn.type === 'set' ? isWriteReported(narration.asking, cxid, txn.path) : isCleanUp;
    const sessions = isKey && !isCleanUp ? notesOf(narration, server).sessions.toJSON() : [];
    const id = isAlone(narration) ? 'line.numbered' : 'line.proposed';
    return [keyIf(isKey), { id, params: { server, zxid, txn, sessions } }];
  },
  appended: ({ zxid, record: { txn } }, server) => [
    'detail',
    { id: 'line.appended', params: { server, zxid, txn } },
  ],
  // In a standalone server the answer waits for nothing else.
  logSynced: ({ zxid }, server, narration) =>
    keyIf(isAlone(narration) && isReported(narration, server, zxid)),
  ackSent: 'detail',
  ackCounted({ learner, zxid, voters }, server, narration) {
    const params = { server, learner, zxid, ...countAcks(narration, server, zxid, voters) };
    return ['detail', { id: 'line.ackCounted', params }];
  },
  committed({ zxid, record, voters }, server, narration) {
    const [total, isKey] = [counterOf(zxid), isReported(narration, server, zxid)];
    // Of many summarised writes, the 10th, 100th, 1000th … commit gets a line.
    if (!isKey && record.txn.type === 'set' && isPowerOfTen(total))
      return ['key', { id: 'line.committedMany', params: { server, epoch: epochOf(zxid), total, zxid } }];
    const params = { server, zxid, ...countAcks(narration, server, zxid, voters) };
    return [keyIf(isKey), { id: 'line.committed', params }];
  },
  applied({ zxid, record: { txn } }, server, narration) {
    // In a standalone server this is the commit.
    const isKey = isAlone(narration) && isReported(narration, server, zxid);
    return [keyIf(isKey), { id: 'line.applied', params: { server, zxid, txn } }];
  },
  fastForwarded: 'key',
  logWriterDied: 'key',
  logUnreadable: 'key',
  protocolViolation: 'key',
};

function isPowerOfTen(count: number): boolean {
  let left = count;
  while (left >= 10 && left % 10 === 0) left /= 10;
  return left === 1 && count > 1;
}
