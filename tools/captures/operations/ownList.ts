/** From the recorded lines of a `zoo.cfg` to what a simulated server finds in its own. */
import type { OwnZooCfg } from '../../../model/configuration/configuration.ts';
import { readMembership } from '../../../model/znodes/requests/readMembership.ts';
import type { Path } from '../../../scenarios/text/mistakes/scenarioError.ts';
import { CaptureMistake } from '../mistake.ts';
import { captureMessage } from '../texts.ts';

export type OwnList = Required<Pick<OwnZooCfg, 'servers' | 'addresses'>>;

/** @throws ScenarioError if ZooKeeper could not read them. */
export function ownListOf(lines: readonly string[], path: Path): OwnList {
  const membership = readMembership(lines.join('\n'), 0);
  if (typeof membership === 'string') throw new CaptureMistake(path, captureMessage('capture.badMembers'));
  const { servers, quorum } = membership;
  const groups = quorum.kind === 'hierarchical' ? quorum.groups : [];
  const placeOf = (id: number) =>
    groups.flatMap(({ group, members }) =>
      members.flatMap(({ sid, weight }) => (sid === id ? [{ group, weight }] : [])),
    )[0];
  return {
    servers: servers.map(({ id, role }) => ({ id, role, ...placeOf(id) })),
    addresses: Object.fromEntries(servers.map(({ id, addresses, client }) => [id, { addresses, client }])),
  };
}
