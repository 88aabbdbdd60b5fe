/** Faults that can be injected at a moment, as `--do` takes them, and why some are not possible. */
import {
  type FaultSubject,
  possibleFaults,
  type WorldFacts,
} from '../../../scenarios/story/intervention/possibleFaults.ts';
import type { InterventionName } from '../../../scenarios/story/intervention/verbs.ts';
import { readLatencyText } from '../../../scenarios/story/syntax/latencyText.ts';
import { readTime } from '../../../scenarios/story/syntax/time.ts';
import type { ProcessId } from '../../../sim/index.ts';
import type { ClusterState } from '../../trace/clusterState.ts';
import { faultRecords, faultVerbs } from '../../../scenarios/story/verbs/faults.ts';
import type { ButtonName } from '../../../scenarios/text/narration/faults.ts';

export type Reason = NonNullable<ReturnType<typeof possibleFaults>[number]['reason']>;

/** Something to press. */
export interface FaultAction<Name extends string = string> {
  readonly name: Name;
  /** As `--do` takes it, without its moment. */
  readonly words: string;
  /** Null of what makes sense. */
  readonly reason: Reason | null;
}

export function factsOf({ servers, network }: ClusterState): WorldFacts {
  return {
    servers: servers.map(({ id, isUp, isPaused, hasPower, facts: { disk } }) => ({
      id,
      isUp,
      isPaused,
      hasPower,
      disk: {
        isSlow: disk.includes('slow'),
        isFailing: disk.includes('failing'),
        isFull: disk.includes('full'),
      },
    })),
    cuts: network.cuts.map((cut) => cut.split('>').map(Number) as [number, number]),
    held: [...new Set(network.held.map(({ name }) => name))],
  };
}

const reasonIn = (facts: WorldFacts, subject: FaultSubject, verb: InterventionName): Reason | null =>
  possibleFaults(facts, subject).find((fault) => fault.verb === verb)?.reason ?? null;

const serverAction = <Name extends string>(
  facts: WorldFacts,
  server: ProcessId,
  [name, verb, more]: readonly [name: Name, verb: InterventionName, more?: string],
): FaultAction<Name> => ({
  name,
  words: `${verb} ${server}${more === undefined ? '' : ` ${more}`}`,
  reason: reasonIn(facts, { server }, verb),
});

export type Unsynced = 'lost' | 'prefix' | 'torn';

export type ProcessAction = 'kill' | 'powerOff' | 'restart' | 'start' | 'pause' | 'resume';

/** Starting and restarting have one place, as have pausing and resuming: so a button that was pressed is still there. */
export function processActions(
  facts: WorldFacts,
  server: ProcessId,
  unsynced: Unsynced,
): readonly FaultAction<ProcessAction>[] {
  const now = facts.servers.find(({ id }) => id === server);
  if (now === undefined) return [];
  const actions = [
    ['kill', 'kill'],
    ['powerOff', 'powerOff', unsynced],
    now.isUp ? (['restart', 'restart'] as const) : (['start', 'start'] as const),
    now.isPaused ? (['resume', 'resume'] as const) : (['pause', 'pause'] as const),
  ] as const;
  return actions.map((action) => serverAction<ProcessAction>(facts, server, action));
}

/**
 * The verbs of a group whose records name a button.
 *
 * @param to - The other end, for verbs of a link.
 */
export function buttonActions(
  facts: WorldFacts,
  group: 'process' | 'link' | 'disk',
  server: ProcessId,
  to?: ProcessId,
): readonly FaultAction<ButtonName>[] {
  return faultVerbs.flatMap((verb) => {
    const { button: name, takes, group: own } = faultRecords[verb];
    if (name === null || own !== group) return [];
    if (takes.kind !== 'pair') return [serverAction(facts, server, [name, verb])];
    if (to === undefined) return [];
    return [
      { name, words: `${verb} ${server}-${to}`, reason: reasonIn(facts, { link: [server, to] }, verb) },
    ];
  });
}

/** @param latency - Of each operation of a slow disk: `50ms`. */
export const diskActions = (
  facts: WorldFacts,
  server: ProcessId,
  latency: string,
): readonly FaultAction<'slowDisk' | 'normalDisk'>[] => [
  serverAction(facts, server, ['slowDisk', 'slowDisk', latency]),
  serverAction(facts, server, ['normalDisk', 'slowDisk', 'normal']),
];

/** Which way a link is meant. */
export type Ways = 'both' | 'there' | 'back';

type LinkAction = 'cut' | 'heal' | 'delay' | 'normalDelay' | 'dropPackets' | 'dropNone';

/** Enough to be seen, and not enough to stop a connection. */
const DROPPED_PERCENT = 20;

export function linkActions(
  facts: WorldFacts,
  [from, to]: readonly [ProcessId, ProcessId],
  ways: Ways,
  latency: string,
): readonly FaultAction<LinkAction>[] {
  const pair = `${from}-${to}`;
  const link = { both: pair, there: `${from}>${to}`, back: `${to}>${from}` }[ways];
  const subject = { link: ways === 'back' ? ([to, from] as const) : ([from, to] as const) };
  const isCut = (a: ProcessId, b: ProcessId): boolean =>
    facts.cuts.some((direction) => direction[0] === a && direction[1] === b);
  const [there, back] = subject.link;
  // One way is cut already where that way is cut, whatever becomes of the other.
  const oneWayReason: Reason | null =
    ways !== 'both' && isCut(there, back)
      ? { id: 'impossible.cut', params: { from: there, to: back } }
      : null;
  return [
    { name: 'cut', words: `cut ${link}`, reason: oneWayReason ?? reasonIn(facts, subject, 'cut') },
    { name: 'heal', words: `heal ${pair}`, reason: reasonIn(facts, subject, 'heal') },
    { name: 'delay', words: `delay ${link} ${latency}`, reason: null },
    { name: 'normalDelay', words: `delay ${link} normal`, reason: null },
    { name: 'dropPackets', words: `dropPackets ${link} ${DROPPED_PERCENT}`, reason: null },
    { name: 'dropNone', words: `dropPackets ${link} 0`, reason: null },
  ];
}

/** Its host gets another address. */
export const newAddress = (facts: WorldFacts, server: ProcessId): FaultAction<'newAddress'> =>
  serverAction(facts, server, ['newAddress', 'newAddress']);

/** From all other servers. */
export function isolate(facts: WorldFacts, server: ProcessId): FaultAction<'isolate'> {
  const others = facts.servers.map(({ id }) => id).filter((id) => id !== server);
  const reason = reasonIn(facts, { all: true }, 'partition');
  return { name: 'isolate', words: partition([[server], others]), reason };
}

/** @param sides - At least two; a server on several sides can reach all of them. */
const partition = (sides: readonly (readonly ProcessId[])[]): string =>
  `partition ${sides.map((side) => side.join(',')).join('|')}`;

export const healAll = (facts: WorldFacts): FaultAction<'healAll'> => ({
  name: 'healAll',
  words: 'heal all',
  reason: reasonIn(facts, { all: true }, 'heal'),
});

/**
 * @param ratePercent - How fast its clock runs.
 * @param jump - By how much it jumps: `-3s`; empty: not at all.
 * @returns Null where that says nothing.
 */
export function clockWords(server: ProcessId, ratePercent: string, jump: string): string | null {
  const percent = Number(ratePercent);
  const isRate = ratePercent.trim() !== '' && Number.isFinite(percent) && percent > 0;
  const isJump = isOneWord(jump) && typeof readTime(jump) === 'number';
  if (!isRate && !isJump) return null;
  const rate = isRate ? ` rate ${Number((percent / 100).toFixed(6))}` : '';
  return `clock ${server}${rate}${isJump ? ` jump ${jump.trim()}` : ''}`;
}

const isOneWord = (text: string): boolean => !/\s/.test(text.trim());

/** Whether it can be a latency: `200ms`, `1ms..3ms`. */
export const isLatency = (text: string): boolean => isOneWord(text) && 'kind' in readLatencyText(text);

/** Single keys for the server that is selected. */
export const actionKeys = [
  { key: 'C', names: ['kill'] },
  { key: 'S', names: ['restart', 'start'] },
  { key: 'P', names: ['pause', 'resume'] },
] as const;

/** @returns What a key does to a server; null: nothing. */
export function actionOfKey(
  facts: WorldFacts,
  server: ProcessId,
  key: string,
): FaultAction<ProcessAction> | null {
  const names: readonly ProcessAction[] =
    actionKeys.find((known) => known.key === key.toUpperCase())?.names ?? [];
  return processActions(facts, server, 'lost').find(({ name }) => names.includes(name)) ?? null;
}
