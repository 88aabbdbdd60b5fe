/** How sessions end: by a transaction that the leader proposes, and with all that they own. */
import { HELD } from '../../sim/index.ts';
import { znodesOf } from '../server/database/tree.ts';
import { isServing } from './reference/standing.ts';
import { asServer } from '../server/server.ts';
import type { SessionObservation } from '../server/sessions/observation.ts';
import { elapsedMs } from '../server/sessions/serviceState.ts';
import { type Predictions, predictions } from './predictions.ts';
import { stepAt } from './reference/order.ts';
import { type PropertyRecord, statelessCheck } from './record.ts';

type Of<Kind extends SessionObservation['kind']> = Extract<SessionObservation, { readonly kind: Kind }>;

/**
 * Looks at znodes. The server's index of ephemerals can be wrong, so the paths also come from the reference server, and from what the
 * transaction has changed.
 *
 * Source: ZOOKEEPER-1208.
 */
export const noOrphans = {
  name: 'no ephemeral outlives its session',
  mood: 'always',
  sentence: 'Once a server has applied the end of a session, it has no ephemeral znode of that session.',
  protects: 'clients',
  harm: 'clients',
  damage: 'Server {server} keeps the ephemeral znode {path}, whose session has ended',
  about: ['trees'],
  check: statelessCheck<Predictions>({
    watches: ['treeChanged'],
    knows: predictions,
    observe(_ghost, { data, process, row }, states, { steps }) {
      const tree = asServer(states.stateOf(process))?.database.tree;
      if (tree === undefined) return null;
      const { session, zxid } = data as Of<'treeChanged'>;
      const { nodes, ephemerals, sessions } = znodesOf(tree);
      if (sessions.get(session) !== undefined) return null;
      const changes = [...(stepAt(steps, zxid)?.changes ?? []), ...(tree.service?.changes ?? [])];
      const paths = new Set([...changes.map(({ path }) => path), ...(ephemerals.get(session)?.keys() ?? [])]);
      const left = [...paths].filter((path) => {
        const lifetime = nodes.get(path)?.lifetime;
        return lifetime?.type === 'ephemeral' && lifetime.session === session;
      });
      if (left.length > 0)
        return { rows: [row], values: { server: process, zxid, left: left.length, path: left[0] } };
      return paths.size > 0 && tree.service?.result.type === 'closeSession' ? HELD : null;
    },
  }),
} as const satisfies PropertyRecord;

export const leaderExpires = {
  name: 'only a leader expires sessions',
  mood: 'always',
  sentence: 'Only a leader that serves ends the session of a silent client, unless the session is local.',
  protects: 'clients',
  harm: 'clients',
  damage: 'Server {server} ends a session although it is not a serving leader',
  check: statelessCheck({
    watches: ['sessionExpired'],
    observe(_ghost, { data, process, row }, states) {
      const server = asServer(states.stateOf(process));
      if ((data as Of<'sessionExpired'>).isLocal === true) return null;
      const leads = server?.role.kind === 'leading' || server?.role.kind === 'standalone';
      if (server !== null && leads && isServing(server)) return HELD;
      return { rows: [row], values: { server: process } };
    },
  }),
} as const satisfies PropertyRecord;

/** Otherwise the ephemeral znodes of a dead client stay forever (ZOOKEEPER-1367), or those of a living one are deleted. */
export const timeoutsRestart = {
  name: 'a new leader restarts each session timeout',
  mood: 'always',
  sentence: 'When a leader begins to serve, it restarts the timeout of every open session from zero.',
  protects: 'clients',
  harm: 'clients',
  damage: 'Leader {server} does not restart the timeout of each session',
  check: statelessCheck({
    watches: ['leaderEstablished'],
    observe(_ghost, { process, row }, states) {
      const server = asServer(states.stateOf(process));
      if (server === null || !isServing(server)) return null;
      const { sessions } = znodesOf(server.database.tree);
      for (const [session] of sessions)
        if (server.service.tracker?.sessions.get(session)?.heardMs !== elapsedMs(server))
          return { rows: [row], values: { server: process } };
      return sessions.size > 0 ? HELD : null;
    },
  }),
} as const satisfies PropertyRecord;
