/** The faults that are worth trying in a state, each with a rank. Lower ranks are tried first. */
import type { AuthoredAction } from '../../scenarios/story/authored/authoredStep.ts';
import type { ProcessId } from '../../sim/index.ts';
import type { RandomChoices } from '../../scenarios/run/randomChoices.ts';
import { others } from '../fuzz/disturbances/context.ts';
import { addedVerbs } from '../added/faults.ts';
import type { Frame } from '../added/frame.ts';
import { MODE } from '../guided/standing.ts';
import { hasTwoQuorums, type Look } from './likeness.ts';

type Group = readonly ProcessId[];

export interface NextFault {
  readonly verb: string;
  /** Of a partition, one side. */
  readonly servers: Group;
  readonly rank: number;
  /** Absent: the record of the verb draws it. */
  readonly action?: AuthoredAction;
  /** In units of the time in which servers come to rest. 0: a moment, in which a client writes. */
  readonly rests: number;
}

/** A large ensemble has too many. */
const GROUPS_MAX = 64;
/** Such a fault is still in force when the last one comes. */
const LONG = 5;

/** @param earlier - The faults that have led to the state. @param isRace - The state lasts only a moment. */
export function nextFaults(
  frame: Frame,
  look: Look,
  { earlier, isRace }: { readonly earlier: readonly NextFault[]; readonly isRace: boolean },
  choices: RandomChoices,
): readonly NextFault[] {
  const { ids, verbs = addedVerbs } = frame;
  const { all, marks } = look;
  const markOf = (id: ProcessId): string =>
    marks[all.findIndex((one) => one.id === id)] + earlier.map(({ servers }) => servers.includes(id)).join();
  const alike = [...Map.groupBy(ids, markOf).values()];
  // Of servers that look alike, those with the largest ids are taken: they win the next election.
  const groups = alike
    .reduce<readonly Group[]>(
      (soFar, same) =>
        choices
          .shuffled(soFar.flatMap((some) => [some, ...same.map((_, at) => [...some, ...same.slice(at)])]))
          .slice(0, GROUPS_MAX),
      [[]],
    )
    .map((group) => group.toSorted((a, b) => a - b));
  const splits = (group: Group): number =>
    alike.filter((same) => others(same, group).length % same.length > 0).length;
  const down = all.flatMap(({ id, mode }) => (mode === MODE.down ? [id] : []));
  const cuts = earlier.filter(({ verb }) => verb === 'partition');
  const hit = [...earlier.map(({ servers }) => servers), ...cuts.map(({ servers }) => others(ids, servers))];
  const ranked = [
    ...groups.map((group) => [group, 4] as const),
    ...[ids, ...alike.map((same) => same.slice(-1))].map((group) => [group, 1] as const),
    // Among these, a server that was hit wins the election.
    ...hit.map((group) => [ids.filter((id) => id <= Math.max(...group)), 1] as const),
    ...hit.map((group) => [group, 0] as const),
  ].map(([group, rank]) => ({ servers: others(group, down), rank }));
  const targets = new Map(ranked.map((one) => [one.servers.join(), one]));
  targets.delete('');

  const partitions = groups
    .filter(({ length }) => length > 0 && 2 * length <= ids.length)
    .flatMap((servers) =>
      [LONG, 1].map((rests) => ({
        verb: 'partition',
        servers,
        rests,
        action: { partition: [servers, others(ids, servers)] },
        rank:
          splits(servers) +
          2 * cuts.length +
          (rests === LONG ? 0 : 3) -
          4 * Number(hasTwoQuorums(look, servers)),
      })),
    );
  const showsGaps = !isRace && look.gap + look.disagreement > 0;
  const faults: NextFault[] = verbs.includes('partition') ? partitions : [];
  const known = faultsByTarget.get(frame) ?? new Map<string, readonly NextFault[]>();
  faultsByTarget.set(frame, known);
  for (const [names, target] of targets) {
    const key = `${names};${target.rank};${isRace};${showsGaps}`;
    const ofTarget = known.get(key) ?? faultsAt(frame, target, { isRace, showsGaps });
    known.set(key, ofTarget);
    faults.push(...ofTarget);
  }
  return faults;
}

/** Tuned: the states of a level have 40,000 faults, and few of these differ. */
const faultsByTarget = new WeakMap<Frame, Map<string, readonly NextFault[]>>();

/** @param showsGaps - A restart would show what the files lack. */
function faultsAt(
  { ids, verbs = addedVerbs }: Frame,
  { servers, rank }: Pick<NextFault, 'servers' | 'rank'>,
  { isRace, showsGaps }: { readonly isRace: boolean; readonly showsGaps: boolean },
): readonly NextFault[] {
  const of = (more: number, rests: number, action: AuthoredAction): NextFault => ({
    verb: Object.keys(action)[0] ?? '',
    servers,
    rank: rank + more + Number(rank === 0 && 2 * servers.length > ids.length),
    rests,
    action,
  });
  const isAllowed = ({ verb }: NextFault): boolean => verbs.includes(verb);
  const [id = 0] = servers;
  const whom = servers.length === 1 ? id : servers;
  const stops = [
    of(showsGaps ? -2 : 0, 1, { restart: whom }),
    of(1, 2, { kill: whom }),
    of(1, 0.5, { powerOff: whom, unsynced: 'lost' }),
  ];
  if (servers.length > 1) return stops.filter(isAllowed);
  const later = isRace ? 3 : 0;
  const own = [
    ...stops,
    of(later, LONG, { slowDisk: id, latency: '20ms' }),
    of(later, 0, { fillDisk: id }),
    of(later + 2, 1.5, { pause: id }),
  ];
  const drawn = others(verbs, ['partition', ...own.map(({ verb }) => verb)]);
  return [
    ...own.filter(isAllowed),
    ...drawn.map((verb) => ({ verb, servers, rank: rank + later + 3, rests: 0 })),
  ];
}
