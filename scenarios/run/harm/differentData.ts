/** Two servers of one epoch have applied the same transactions, and a client reads a znode differently at each. A server that lags does not count. */
import { isServing, type Server, type ZabProcess, znodesOf } from '../../../model/index.ts';
import { isSameHash } from '../../../model/server/database/tree.ts';
import { textOf } from '../../../model/znodes/wire/utf8.ts';
import { equalValues, type ProcessId, property, type SeenObservation } from '../../../sim/index.ts';
import { serverAt, type ZabStates } from '../serverFacts.ts';
import {
  type DifferentData,
  type HarmFacts,
  type HarmGhost,
  type HarmMonitor,
  propertyOfHarm,
  type ZnodeView,
} from './harm.ts';
import { statOf } from '../../../model/znodes/tree/znode.ts';

/** How long both must keep serving it. In old releases a follower begins to serve a moment before it has applied its history. */
const KEPT_US = 1_000_000;

export const differentData: HarmMonitor = property<HarmGhost, ZabProcess>({
  name: propertyOfHarm('different-data'),
  mood: 'eventually',
  watches: [
    'leaderEstablished',
    'learnerReady',
    'applied',
    'stateChanged',
    'kill',
    'powerOff',
    'exit',
    'pause',
  ],
  init: () => ({ facts: null }),
  copy: ({ facts }) => ({ facts }),
  observe(ghost, seen, states) {
    if (ghost.facts?.name === 'different-data' && stillDiffer(ghost.facts, states)) return null;
    ghost.facts = differenceIn(seen, states);
    return null;
  },
  deadlineUs: ({ facts }) =>
    facts?.name === 'different-data' ? facts.sinceUs + KEPT_US : Number.POSITIVE_INFINITY,
});

function servingAt(states: ZabStates, id: ProcessId): Readonly<Server> | null {
  const server = serverAt(states, id);
  return server !== null && isServing(server) && !states.isPaused(id) ? server : null;
}

const stillDiffer = ({ servers, path, znodes }: DifferentData, states: ZabStates): boolean =>
  servers.every((id, index) => {
    const server = servingAt(states, id);
    return server !== null && equalValues(viewOf(server, path), znodes[index]);
  });

function differenceIn({ kind, process, row, atUs }: SeenObservation, states: ZabStates): HarmFacts | null {
  const one = servingAt(states, process);
  if (one === null) return null;
  const zxid = one.database.lastProcessedZxid;
  for (const id of states.servers) {
    const other = id === process ? null : servingAt(states, id);
    if (other?.database.lastProcessedZxid !== zxid || other.currentEpoch !== one.currentEpoch) continue;
    const [ours, theirs] = [znodesOf(one.database.tree), znodesOf(other.database.tree)];
    // The hash does not cover the lists of children, which a server builds again when it loads a snapshot.
    if (ours === theirs || (kind === 'applied' && isSameHash(ours.hash, theirs.hash))) continue;
    // A missing znode says more than the list of its parent, and either says more than a stat.
    const paths = [...new Set([...ours.nodes.keys(), ...theirs.nodes.keys()])]
      .filter(
        (each) => !each.startsWith('/zookeeper') && !equalValues(viewOf(one, each), viewOf(other, each)),
      )
      .toSorted((a, b) => b.split('/').length - a.split('/').length || b.length - a.length);
    const path =
      paths.find((each) => !equalValues(contentOf(viewOf(one, each)), contentOf(viewOf(other, each)))) ??
      paths[0];
    if (path === undefined) continue;
    const znodes = [viewOf(one, path), viewOf(other, path)] as const;
    return { name: 'different-data', path, servers: [process, id], znodes, sinceUs: atUs, zxid, rows: [row] };
  }
  return null;
}

const contentOf = (view: ZnodeView | null) => view && [view.data, view.children];

function viewOf({ database }: Readonly<Server>, path: string): ZnodeView | null {
  const znode = znodesOf(database.tree).nodes.get(path);
  if (znode === undefined) return null;
  return {
    data: znode.data === null ? null : textOf(znode.data),
    children: znode.children.keys().toSorted(),
    stat: statOf(znode),
  };
}
