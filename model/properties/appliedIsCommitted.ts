/** The first step of the safety argument. Without this check, only a crash before the commit would show that it is broken. */
import { type Finding, HELD } from '../../sim/index.ts';
import type { SeenObservation } from '../../sim/kernel/seenObservation.ts';
import { answeredIn, writtenPaths } from '../client/outcomes/replies.ts';
import { asServer } from '../server/server.ts';
import { makeZxid, type Zxid } from '../zxid.ts';
import { type Course, course } from './course.ts';
import { check, type PropertyRecord } from './record.ts';
import { treeOf } from './sequences.ts';

interface Ghost {
  /** No leader has committed a higher zxid. Whether each lower one is committed, `agreement` and `history consistency` judge. */
  committed: Zxid;
}

/** A start and the end of a role apply the whole log, and a read-only server shows it. So only servers with a leader are judged, and no read. */
export const appliedIsCommitted = {
  name: 'applied is committed',
  mood: 'always',
  sentence:
    'A server that serves, unless it is read-only, applies a transaction, and answers a write, only after a leader has committed it.',
  protects: 'commit',
  harm: 'lost',
  damage: (p) =>
    `Server {server} ${{ answered: 'answers', serves: 'begins to serve with' }[p.why] ?? 'applies'} {entry}, but leaders have committed only up to {committed:zxid}`,
  check: check<Ghost, Course>({
    watches: [
      'committed',
      'leaderEstablished',
      'learnerReady',
      'applied',
      'clientAnswered',
      'requestAnswered',
      'relayed',
    ],
    init: () => ({ committed: 0 }),
    copy: ({ committed }) => ({ committed }),
    knows: course,
    observe(ghost, seen, states, { delivered }) {
      const { kind, process, row, data } = seen;
      if (kind === 'committed') return noteCommitted(ghost, (data as { readonly zxid: Zxid }).zxid);
      if (kind === 'leaderEstablished') {
        noteCommitted(ghost, treeOf(process, states)?.history.last()?.zxid ?? 0);
        return noteCommitted(ghost, makeZxid((data as { readonly epoch: number }).epoch, 0));
      }
      if (kind !== 'applied' && kind !== 'learnerReady') return judgeReply(ghost, seen);
      // What another server has applied before has been judged.
      const zxid = delivered?.records.at(-1)?.zxid;
      if (zxid === undefined) return null;
      if (zxid <= ghost.committed) return HELD;
      if (asServer(states.stateOf(process))?.role.kind === 'standalone') return noteCommitted(ghost, zxid);
      const values = { server: process, zxid, committed: ghost.committed };
      return { rows: [row], values: kind === 'applied' ? values : { ...values, what: 'serves' } };
    },
  }),
} as const satisfies PropertyRecord;

function noteCommitted(ghost: Ghost, zxid: Zxid): null {
  if (zxid > ghost.committed) ghost.committed = zxid;
  return null;
}

function judgeReply({ committed }: Ghost, seen: SeenObservation): Finding | null {
  const answered = answeredIn(seen);
  if (answered === null || answered.reply.zxid <= committed) return null;
  const { server, request, reply } = answered;
  if (reply.error !== 'OK' || writtenPaths(request).length === 0) return null;
  return { rows: [seen.row], values: { server, zxid: reply.zxid, committed, what: 'answered' } };
}
