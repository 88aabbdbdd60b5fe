/** Waits as sentences. Servers with the same goal, or the same reason, share one. */
import { moment } from '../../text/format.ts';
import type { Language } from '../../text/language.ts';
import { tell } from '../narration/tell.ts';
import type { Reason } from './obstacles.ts';
import { english } from './texts.ts';
import type { Waiting } from './waiting.ts';
import { chinese } from './zh-CN/texts.ts';
import { groupBy } from '../../../sim/data/groupBy.ts';

export const waitingWords = { en: english, 'zh-CN': chinese };

const groupsOf = <Item>(items: readonly Item[], keyOf: (item: Item) => unknown) => [
  ...groupBy(items, (item) => String(keyOf(item))).values(),
];

const sorted = (ids: readonly number[]): readonly number[] => [...new Set(ids)].sort((a, b) => a - b);
const idsOf = (all: readonly { readonly server: number }[]) => sorted(all.map(({ server }) => server));

/** Names and links are the same for both ports. */
const portOf = (one: Reason): string | null =>
  'port' in one && !/^(?:cut|slow|lossy|unresolved|oldAddress)/.test(one.kind) ? one.port : null;

function keyOf(one: Reason): unknown {
  if (one.kind === 'group') return one.group;
  if (one.kind !== 'decided') return [one.kind, portOf(one), 'isOver' in one, one.isMended];
  const { reason, leader, port, address, next } = one.line.params as Readonly<Record<string, unknown>>;
  return [one.line.id, reason, leader, port, address, next, one.isMended];
}

export function reasonTexts(reasons: readonly Reason[], language: Language): readonly string[] {
  const words = waitingWords[language];
  return groupsOf(reasons, keyOf).flatMap((group) => {
    const [first] = group;
    const servers = idsOf(group);
    if (first.kind === 'decided') {
      const others = servers.filter((id) => id !== first.server);
      const text = words.at(moment(first.line.atUs, 1), tell(first.line, language));
      return (
        (first.isMended ? words.mended(text) : text) + (others.length === 0 ? '' : words.likewise(others))
      );
    }
    if (first.kind === 'group') return words.group(servers, first.group, first.members);
    if (!('peer' in first))
      return (first.isMended ? words.over : String)(words.ofServer(servers)[first.kind]);
    const ways = group.filter((one) => 'peer' in one);
    const has = (from: number, to: number) => ways.some(({ server, peer }) => server === from && peer === to);
    const all = sorted(ways.flatMap(({ server, peer }) => [server, peer]));
    // A cut hinders both sides, so it is told from one of them.
    const isOfLink = ['cut', 'slow', 'lossy'].includes(first.kind);
    // Two servers share one election connection, so a larger group needs no line for each dial.
    const isShared =
      isOfLink ||
      (all.length > 2 &&
        ['dropped', 'rejected', 'deadConnection'].includes(first.kind) &&
        first.port === 'election');
    const isMutual = all.every((a) => all.every((b) => a === b || has(a, b) || (isShared && has(b, a))));
    const peersOf = (id: number) =>
      all.filter((peer) => (isOfLink ? peer > id && (has(id, peer) || has(peer, id)) : has(id, peer)));
    const sides = isMutual
      ? [all]
      : groupsOf(
          all.filter((id) => peersOf(id).length > 0),
          peersOf,
        );
    return sides
      .map((ids) => words.way(ids, isMutual ? null : peersOf(ids[0] ?? 0), portOf(first), first.kind))
      .map((way) => way + words.ofWay[first.kind])
      .map((text) => (first.isOver ? words.over(text) : text));
  });
}

/** @param atUs - Of a wait that is over. @returns What the servers wait for, then what is in their way, and then how their last attempts ended. */
export function waitingTexts(
  waiting: readonly Waiting[],
  language: Language,
  atUs?: number,
): readonly string[] {
  const words = waitingWords[language];
  const then = (text: string) => (atUs === undefined ? text : words.at(moment(atUs, 1), text));
  const isBacked = (id: number | null) =>
    waiting.some(({ server, leader }) => leader === id && server !== id);
  const goalOf = ({ waitsFor, leader }: Waiting) =>
    waitsFor === 'itself'
      ? ''
      : words.goals(waitsFor !== 'votes' || isBacked(leader) ? leader : null)[waitsFor];
  const told = (hasOwnTime: boolean) =>
    reasonTexts(
      waiting.flatMap(({ reasons }) => reasons.filter((one) => 'line' in one === hasOwnTime)),
      language,
    );
  return [
    ...groupsOf(waiting.filter(goalOf), goalOf).map((group) =>
      then(words.waits(idsOf(group), goalOf(group[0]))),
    ),
    ...told(false).map(then),
    ...told(true),
  ];
}
