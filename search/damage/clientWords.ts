/** What a report says of two holders of a lock, and of a stale read after a `sync`. */
import type { ClientGuarantee } from '../../scenarios/run/harm/ofClients.ts';
import type { StaleRead } from '../../scenarios/run/staleReads.ts';
import type { TwoHolders } from '../../scenarios/run/twoHolders.ts';
import { moment } from '../../scenarios/text/format.ts';
import { clientText } from '../../scenarios/text/narration/party.ts';

type Label = number | string;

export const english = {
  staleRead: (p: StaleRead & { reader: Label }) =>
    `Stale read: ${clientText(p.reader)} read an old value of ${p.path} from server ${p.server} at ${moment(p.answeredUs)}, after a sync. Server ${p.missed.server} had answered a newer write at ${moment(p.missed.answeredUs)}`,
  syncAsksNoQuorum: (p: StaleRead) =>
    `A leader answers a sync without asking a quorum, and server ${p.server} had not yet noticed that there is a newer leader.`,
  twoHolders: (p: TwoHolders & { before: Label; after: Label }) =>
    `Two holders of a lock: ${clientText(p.after)} got ${p.path} at ${moment(p.second.atUs)}, while ${clientText(p.before)} had it since ${moment(p.first.atUs)} and had not noticed its loss`,
  holderIsNotTold: () =>
    'The leader expired the session of the first holder, and deleted its znode. The holder learns of that only from a server that knows it.',
  byDesign: () => 'ZooKeeper allows this by design.',
  remedy: (p: { name: ClientGuarantee }): string =>
    p.name === 'stale-read'
      ? 'Send a write before the read, in place of the sync: an old leader cannot commit it.'
      : "Use a fencing token: pass the czxid of the lock's znode to the resource, which must refuse a smaller one than it has seen.",
};
