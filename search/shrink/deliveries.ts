/** Stage three: constant delays for messages, disk writes and hand-overs between threads. */
import type { AuthoredLatency, Scenario } from '../../scenarios/story/authored/scenario.ts';
import { readTime } from '../../scenarios/story/syntax/time.ts';
import { duration } from '../../scenarios/text/format.ts';
import { changed } from '../../scenarios/story/parts.ts';
import { keepFewDelays } from './keptDelays.ts';
import { roundedTimes } from './roundNumbers.ts';
import type { Search, Trying } from './search.ts';

/** No random delays: delays that are left out are constant by default. */
interface Deliveries {
  readonly latency: string;
  readonly sync: string;
  readonly handOver?: string;
}

const CONSTANTS: readonly Deliveries[] = [
  { latency: '1ms', sync: '1ms' },
  { latency: '1ms', sync: '100us' },
  { latency: '1ms', sync: '10ms' },
  { latency: '100us', sync: '1ms' },
  { latency: '10ms', sync: '1ms' },
  { latency: '1ms', sync: '1ms', handOver: '100us' },
  { latency: '1ms', sync: '1ms', handOver: '1ms' },
  { latency: '1ms', sync: '5ms', handOver: '1ms' },
  { latency: '1ms', sync: '1ms', handOver: '5ms' },
  { latency: '1ms', sync: '10ms', handOver: '5ms' },
  { latency: '10ms', sync: '1ms', handOver: '5ms' },
];

const SEEDS = [undefined, '2', '3', '4', '5', '6', '7', '8'] as const;

export function* simplifyDeliveries(search: Search): Trying {
  yield* makeConstant(search);
  yield* simplifyDecisions(search);
  yield* simplifyEach(search);
  for (const seed of SEEDS) yield* search.take(changed(search.story, { seed }));
}

function* makeConstant(search: Search): Trying {
  for (const deliveries of CONSTANTS) if (yield* search.take(constant(search.story, deliveries))) return;
  yield* search.take(withoutChance(search.story));
}

/** If nothing else works: constant delays except for a few. */
export function* keepDelays(search: Search): Trying {
  if (search.kept > 0 || isConstant(search.story)) return;
  // A delay that is constant already is kept.
  yield* keepFewDelays(search, [
    withoutChance(search.story),
    ...CONSTANTS.map((deliveries) => constant(search.story, deliveries)),
  ]);
}

/** The story with a constant in place of each random latency. */
function withoutChance(story: Scenario): Scenario {
  const { network = {}, disk = {}, handOver } = story;
  const fixed = (
    latency: AuthoredLatency | undefined,
    instead: string | undefined,
  ): AuthoredLatency | undefined =>
    typeof latency === 'string' && !latency.includes('..') ? latency : instead;
  return changed(story, {
    network: changed(network, {
      latency: fixed(network.latency, '1ms'),
      links: network.links?.map(({ from, to, latency }) => ({ from, to, latency: fixed(latency, '1ms') })),
    }),
    disk: changed(disk, {
      append: fixed(disk.append, undefined),
      write: fixed(disk.write, undefined),
      save: fixed(disk.save, undefined),
      sync: fixed(disk.sync, '1ms'),
    }),
    handOver: fixed(handOver, undefined),
    seed: undefined,
    decisions: undefined,
  });
}

/** Each single delay that the story sets. */
function* simplifyDecisions(search: Search): Trying {
  const put = (decisions: readonly string[]) =>
    search.take(changed(search.story, { decisions: decisions.length === 0 ? undefined : decisions }));
  yield* put([]);
  for (const line of search.story.decisions ?? []) {
    const now = search.story.decisions ?? [];
    const index = now.indexOf(line);
    const [meaning = '', value = ''] = line.split(': ');
    const us = readTime(value);
    if (index < 0 || (yield* put(now.toSpliced(index, 1))) || typeof us !== 'number') continue;
    for (const rounder of roundedTimes(us))
      if (yield* put(now.with(index, `${meaning}: ${duration(rounder)}`))) break;
  }
}

/** @returns Whether all delays are constant. */
export const isConstant = ({ network, disk, handOver = '1us' }: Scenario): boolean =>
  [network?.latency, disk?.sync, handOver].every(
    (latency) => typeof latency === 'string' && !latency.includes('..'),
  );

function constant(story: Scenario, { latency, sync, handOver }: Deliveries): Scenario {
  return changed(story, {
    network: changed({ latency }, { partitions: story.network?.partitions }),
    disk: { sync },
    handOver,
    seed: undefined,
    decisions: undefined,
  });
}

/** One kind of delay at a time, if not all of them can be constant. */
function* simplifyEach(search: Search): Trying {
  const put = (changes: Readonly<Record<string, unknown>>) => search.take(changed(search.story, changes));
  const { network = {}, disk = {} } = search.story;
  if (network.links !== undefined) {
    yield* put({ network: changed(network, { links: undefined }) });
    for (const link of network.links) {
      const now = search.story.network ?? {};
      const links = (now.links ?? []).filter((other) => other !== link);
      yield* put({ network: changed(now, { links: links.length === 0 ? undefined : links }) });
    }
  }
  if (network.giveUp !== undefined)
    yield* put({ network: changed(search.story.network ?? {}, { giveUp: undefined }) });
  for (const latency of ['1ms', '100us', '10ms', undefined])
    yield* put({ network: changed(search.story.network ?? {}, { latency }) });
  yield* put({ disk: { sync: '1ms' } });
  yield* put({ disk: undefined });
  for (const key of ['append', 'write', 'save', 'sync'])
    if (key in disk || key === 'sync')
      for (const value of [undefined, '1ms', '100us', '10ms', '100ms'])
        yield* put({ disk: changed(search.story.disk ?? {}, { [key]: value }) });
  if (search.story.handOver !== undefined)
    for (const handOver of [undefined, '1us', '10us', '100us', '1ms', '2ms', '5ms', '10ms'])
      yield* put({ handOver });
}
