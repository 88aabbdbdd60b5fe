/** In which order a client sees what happens. */
import { property } from '../../sim/index.ts';
import type { ZabProcess } from '../server.ts';
import type { SessionObservation } from '../sessions/observation.ts';
import type { Zxid } from '../zxid.ts';
import { type ByProcess, setFor } from './byProcess.ts';

type Of<Kind extends SessionObservation['kind']> = Extract<SessionObservation, { readonly kind: Kind }>;

interface LastAnswer {
  readonly zxid: Zxid;
  readonly row: number;
}

/** The last answer that each client got. */
export type LastAnswers = ByProcess<LastAnswer>;

/** Source: `ZooKeeperServer.processConnectRequest` refuses a client that has seen a higher zxid. */
export const noOlderState = property<{ readonly answers: LastAnswers }, ZabProcess>({
  name: 'no client sees an older state',
  mood: 'always',
  watches: ['requestAnswered', 'sessionChanged'],
  init: () => ({ answers: [] }),
  copy: ({ answers }) => ({ answers: answers.slice() }),
  observe({ answers }, { kind, process, data, row }) {
    if (kind === 'sessionChanged') {
      const { state } = data as Of<'sessionChanged'>;
      // What one session has seen does not bind the next.
      if (state === 'expired' || state === 'closed') setFor(answers, process, undefined);
      return null;
    }
    const last = answers[process];
    const { zxid } = (data as Of<'requestAnswered'>).reply;
    if (zxid <= 0) return null; // Answers to `auth` have none.
    if (last === undefined || zxid >= last.zxid) {
      setFor(answers, process, { zxid, row });
      return null;
    }
    return { rows: [last.row, row], values: { client: process, before: last.zxid, zxid } };
  },
});
