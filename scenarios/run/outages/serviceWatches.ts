/** When to ask again whether a write can succeed. */
import { eventKinds, isSeenByClients } from '../../story/words/events.ts';

/** These come with each vote or write, and change no role, member, link or disk. */
const ROUTINE =
  /^(?:vote|finalizeWait|notificationIgnored|proposed|appended|logSynced|ack(?!Epoch)|committed|applied|treeChanged|relayed)/;

/** The events after which the answer can differ: all others, so that a new kind of event or fault needs no entry. */
export const SERVICE_WATCHES: readonly string[] = [
  'fault',
  ...eventKinds.filter((kind) => !ROUTINE.test(kind) && !isSeenByClients(kind)),
];
