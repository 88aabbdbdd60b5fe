/** What the lists of servers mean: which sets of voters decide, whatever ids, groups and weights spell them. */
import { containsQuorum, type QuorumSystem, weightOf } from '../../../model/configuration/quorum.ts';
import { readZooCfg } from '../../../model/configuration/zooCfg/index.ts';
import { type Notice, notice } from './notices.ts';
import { isMember, keyOf, serverOf, type Settings, type SourcedLine, votersIn } from './sourced.ts';

export function quorumOf(lines: readonly SourcedLine[]): QuorumSystem {
  const listed = lines.filter((line) => isMember(line) || keyOf(line) === 'oraclePath');
  const { groups, weights, isHierarchical } = readZooCfg({
    zooCfg: listed.map(({ text }) => text).join('\n'),
  });
  const voters = votersIn(lines);
  if (!isHierarchical) return { kind: 'majority', voters };
  const member = (sid: number) => ({
    sid,
    weight: weights.find(({ server }) => server === sid)?.weight ?? 1,
  });
  return {
    kind: 'hierarchical',
    voters,
    groups: groups.map(({ group, servers }) => ({ group, members: servers.map(member) })),
  };
}

const without = (ids: readonly number[], left: readonly number[]): readonly number[] =>
  ids.filter((id) => !left.includes(id));

/** Two voters with the same role can take each other's place in any quorum. */
function roleOf(system: QuorumSystem, id: number): string {
  if (system.kind === 'majority') return String(system.voters.includes(id));
  const group = system.groups.findIndex(({ members }) => members.some(({ sid }) => sid === id));
  return `${group}:${weightOf(system, id)}`;
}

/** Only dozens of different weights need more. */
const STEPS_MAX = 100_000;

type Found = readonly number[] | 'none' | 'unknown';

/** @param isCovered - Stays true when servers are added. @returns A quorum of `system` that is not covered. */
function quorumBeyond(
  system: QuorumSystem,
  other: QuorumSystem,
  isCovered: (servers: readonly number[]) => boolean,
): Found {
  const classes = [
    ...Map.groupBy(system.voters, (id) => `${roleOf(system, id)} ${roleOf(other, id)}`).values(),
  ];
  let steps = 0;
  const search = (chosen: readonly number[], next: number): Found => {
    if (++steps > STEPS_MAX) return 'unknown';
    if (isCovered(chosen) || !containsQuorum(system, [...chosen, ...classes.slice(next).flat()]))
      return 'none';
    if (containsQuorum(system, chosen)) return chosen.toSorted((a, b) => a - b);
    const alike = classes[next] ?? [];
    for (let count = alike.length; count >= 0; count--) {
      const found = search([...chosen, ...alike.slice(0, count)], next + 1);
      if (found !== 'none') return found;
    }
    return 'none';
  };
  return search([], 0);
}

interface List {
  readonly id: number | null;
  readonly name: string;
  readonly place: SourcedLine;
  readonly voters: readonly number[];
  readonly system: QuorumSystem;
}

/** @returns A notice if a quorum of the first list is none in the second one. */
function differenceOf(list: List, other: List): readonly Notice[] {
  const lists = [list, other];
  const restOf = (servers: readonly number[]) => without(other.voters, servers);
  const apart = quorumBeyond(list.system, other.system, (ids) => !containsQuorum(other.system, restOf(ids)));
  if (typeof apart !== 'string')
    return [notice('hazard', other.place, 'listsDiffer', { lists, quorums: [apart, restOf(apart)] })];
  const own = quorumBeyond(list.system, other.system, (ids) => containsQuorum(other.system, ids));
  if (apart === 'unknown' || own === 'unknown')
    return [notice('unsimulated', other.place, 'quorumsNotCompared')];
  if (own === 'none' && list.voters.join() === other.voters.join()) return [];
  return [notice('risk', other.place, 'listsDiffer', { lists, quorums: own === 'none' ? [] : [own] })];
}

/** @returns The worst difference between the quorums of two files, whether or not a run suffers from it. */
export function listNotices(all: readonly Settings[]): readonly Notice[] {
  const lists = all.flatMap(({ lines, id }): readonly List[] => {
    const place = lines.find((line) => serverOf(line) !== null) ?? lines.at(-1);
    return place ? [{ id, place, name: place.file, voters: votersIn(lines), system: quorumOf(lines) }] : [];
  });
  const distinct = lists.filter(
    ({ system }, at) =>
      lists.findIndex((list) => JSON.stringify(list.system) === JSON.stringify(system)) === at,
  );
  const [first] = distinct.filter(({ voters }) => voters.length > 0);
  const alone = lists.find(({ id, voters }) => voters.length === 0 && first?.voters.includes(id ?? -1));
  if (alone !== undefined)
    return [notice('failure', alone.place, 'runsAlone', { name: alone.name, id: alone.id ?? 0 })];
  const found = distinct.flatMap((list, at) =>
    distinct.slice(at + 1).flatMap((other) => [...differenceOf(list, other), ...differenceOf(other, list)]),
  );
  return (['hazard', 'unsimulated', 'risk'] as const)
    .flatMap((kind) => found.filter((difference) => difference.kind === kind))
    .slice(0, 1);
}
