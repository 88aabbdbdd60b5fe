/** Exports of earlier versions, in which the members of an ensemble could not change. */
import type { DataTree } from '../../znodes/tree/dataTree.ts';
import type { ServerLine } from '../../configuration/zooCfg/serverLine.ts';
import { makeZxid } from '../../zxid.ts';
import {
  CONFIG_PATH,
  type Membership,
  membershipText,
  usualAddresses,
} from '../../configuration/membership.ts';

/** @deprecated Use `lineOf(server.config.membership, id)`. */
export const portsOf = (id: number): { readonly quorum: number; readonly election: number } => ({
  quorum: 2_887 + id,
  election: 3_887 + id,
});

/** @deprecated Use `znodesAt`. */
export function withMembership(
  tree: DataTree,
  members: Pick<Membership, 'quorum' | 'observers'> | null,
): DataTree {
  const node = tree.nodes.get(CONFIG_PATH);
  if (members === null || node === undefined || node.mzxid > 0) return tree;
  const { quorum, observers } = members;
  const servers = [...quorum.voters, ...observers]
    .toSorted((a, b) => a - b)
    .map((id): ServerLine => {
      const role = observers.includes(id) ? 'observer' : 'participant';
      return { id, role, addresses: usualAddresses(id).addresses, client: null };
    });
  const version = makeZxid(1, 0);
  const data = membershipText({ version, servers, quorum, observers });
  return { ...tree, nodes: tree.nodes.set(CONFIG_PATH, { ...node, data, mzxid: version, version: -1 }) };
}
