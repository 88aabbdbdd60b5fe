/** In which order a client sees what happens. */
import { HELD } from '../../sim/index.ts';
import { OF_SESSIONS, type Requests, requests } from '../client/outcomes/requests.ts';
import type { Zxid } from '../zxid.ts';
import { type ByProcess, setFor } from './byProcess.ts';
import { check, type PropertyRecord } from './record.ts';

/** The last reply that each client got. */
type LastAnswers = ByProcess<{ readonly zxid: Zxid; readonly row: number }>;

/** Source: `ZooKeeperServer.processConnectRequest` refuses a client that has seen a higher zxid. */
export const noOlderState = {
  name: 'no client sees an older state',
  mood: 'always',
  sentence:
    'In one session, no answer comes from an older state than the answer before it, whatever the server.',
  protects: 'clients',
  harm: 'clients',
  damage: 'Server {server} shows client {client} the data of {zxid}, after it has seen that of {before:zxid}',
  check: check<{ readonly answers: LastAnswers }, Requests>({
    watches: OF_SESSIONS,
    init: () => ({ answers: [] }),
    copy: ({ answers }) => ({ answers: answers.slice() }),
    forget({ answers }, _before, gone = []) {
      for (const { id } of gone) setFor(answers, id, undefined);
    },
    knows: requests,
    observe({ answers }, { row }, _states, { latest }) {
      let isJudged = false;
      for (const event of latest) {
        const { client, claimedZxid } = event.caller;
        const last = answers[client];
        // What one session has seen does not bind the next.
        if (event.kind === 'session' && !event.isKnown) setFor(answers, client, undefined);
        if (event.kind !== 'answered') continue;
        const { zxid } = event.answered.reply;
        if (zxid <= 0) continue; // Replies to `auth` have none.
        // A client outside may not have read its last replies, or may share its session with another process.
        const before = Math.min(last?.zxid ?? 0, claimedZxid ?? Number.POSITIVE_INFINITY);
        if (last !== undefined && zxid < before)
          return { rows: [last.row, row], values: { client, before, zxid } };
        isJudged ||= last !== undefined;
        setFor(answers, client, { zxid, row });
      }
      return isJudged ? HELD : null;
    },
  }),
} as const satisfies PropertyRecord;
