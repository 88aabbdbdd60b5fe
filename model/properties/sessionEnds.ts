/** How sessions end: by a transaction that the leader proposes, and with all that they own. */
import { property } from '../../sim/index.ts';
import { znodesOf } from '../database/tree.ts';
import { isServing } from '../processors/serving.ts';
import { asServer, type ZabProcess } from '../server.ts';
import type { SessionObservation } from '../sessions/observation.ts';
import { elapsedMs } from '../sessions/serviceState.ts';

type Of<Kind extends SessionObservation['kind']> = Extract<SessionObservation, { readonly kind: Kind }>;

/** Source: ZOOKEEPER-1208. */
export const noOrphans = property<null, ZabProcess>({
  name: 'no ephemeral outlives its session',
  mood: 'always',
  watches: ['treeChanged'],
  init: () => null,
  copy: () => null,
  observe(_ghost, { data, process, row }, states) {
    const server = asServer(states.stateOf(process));
    if (server === null) return null;
    const { session, zxid } = data as Of<'treeChanged'>;
    const { ephemerals, sessions } = znodesOf(server.database.tree);
    const left = ephemerals.get(session)?.size ?? 0;
    if (left === 0 || sessions.get(session) !== undefined) return null;
    return { rows: [row], values: { server: process, zxid, left } };
  },
});

export const leaderExpires = property<null, ZabProcess>({
  name: 'only a leader expires sessions',
  mood: 'always',
  watches: ['sessionExpired'],
  init: () => null,
  copy: () => null,
  observe(_ghost, { data, process, row }, states) {
    const server = asServer(states.stateOf(process));
    if ((data as Of<'sessionExpired'>).isLocal === true) return null;
    const leads = server?.role.kind === 'leading' || server?.role.kind === 'standalone';
    if (server !== null && leads && isServing(server)) return null;
    return { rows: [row], values: { server: process } };
  },
});

/** Otherwise the ephemeral znodes of a dead client stay forever (ZOOKEEPER-1367), or those of a living one are deleted. */
export const timeoutsRestart = property<null, ZabProcess>({
  name: 'a new leader restarts each session timeout',
  mood: 'always',
  watches: ['leaderActive'],
  init: () => null,
  copy: () => null,
  observe(_ghost, { process, row }, states) {
    const server = asServer(states.stateOf(process));
    if (server === null || !isServing(server)) return null;
    for (const [session] of znodesOf(server.database.tree).sessions)
      if (server.service.tracker?.sessions.get(session)?.heardMs !== elapsedMs(server))
        return { rows: [row], values: { server: process } };
    return null;
  },
});
