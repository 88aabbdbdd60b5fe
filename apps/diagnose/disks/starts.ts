/** What happens to a stopped ensemble in each order of starts: the model is run from its disks, once for each smallest quorum. */
import {
  counterOf,
  type EnsembleServer,
  epochOf,
  type NamedRelease,
  quorumSystemOf,
  zxidAsPair,
} from '../../../model/index.ts';
import { containsQuorum } from '../../../model/configuration/quorum.ts';
import { isGap } from '../../../model/server/database/committedLog.ts';
import { chronicleOf } from '../../../scenarios/run/chronicle.ts';
import { beginRun } from '../../../scenarios/run/run.ts';
import type { AuthoredServer } from '../../../scenarios/story/authored/authoredEnsemble.ts';
import type { Scenario } from '../../../scenarios/story/authored/scenario.ts';
import { resolveScenario } from '../../../scenarios/story/resolve/resolve.ts';
import { type DiscardedSpan, discardedBy, type History, lengthOf } from './histories.ts';
import type { ServerDisk } from './serverDisk.ts';

export interface Start {
  readonly first: readonly number[];
  /** Null where none is established. */
  readonly leader: number | null;
  readonly epoch: number | null;
  /** What other disks have and the leader lacks. They drop it when they join. */
  readonly discarded: readonly DiscardedSpan[];
  /** They have accepted a later epoch, and refuse this leader. Source: `Learner.registerWithLeader`. */
  readonly cannotJoin: readonly number[];
  /** These start, then the others that can join. */
  readonly story: Scenario;
}

export interface StoppedEnsemble {
  readonly disks: readonly ServerDisk[];
  /** All servers, also those whose directories are not given. */
  readonly members: readonly Pick<EnsembleServer, 'id' | 'role' | 'group' | 'weight'>[];
  readonly release: NamedRelease | undefined;
}

/** Longer histories stand in the model as their last zxid, which is all that an election compares. */
const LOGGED_MAX = 500;
const FIRST_US = 30_000_000;

/** @returns In rising order, the quorums of the given disks from which no server can be left out. */
export function startsOf(ensemble: StoppedEnsemble): readonly Start[] {
  const { disks, members } = ensemble;
  const quorum = quorumSystemOf(members);
  const given = quorum.voters.filter((id) => disks.some((disk) => disk.id === id));
  const subsets = given.reduceRight<readonly (readonly number[])[]>(
    (later, id) => [...later.map((others) => [id, ...others]), ...later],
    [[]],
  );
  const isSmallest = (ids: readonly number[]): boolean =>
    containsQuorum(quorum, ids) && ids.every((_, at) => !containsQuorum(quorum, ids.toSpliced(at, 1)));
  const histories = members.map(
    ({ id }): History =>
      disks.find((disk) => disk.id === id)?.history ?? { id, base: 0, spans: [], isUnknown: true },
  );
  const discardedUnder = new Map<number | null, readonly DiscardedSpan[]>();
  return subsets.filter(isSmallest).map((first) => {
    const run = beginRun(resolveScenario(storyOf(ensemble, first, [])), { isUnchecked: true });
    run.advance(FIRST_US - 1);
    const { leader, epoch } = chronicleOf(run).elections[0] ?? { leader: null, epoch: null };
    const history = histories.find(({ id }) => id === leader);
    if (history !== undefined && !discardedUnder.has(leader))
      discardedUnder.set(leader, discardedBy(history, histories, quorum));
    const cannotJoin = disks
      .filter((disk) => epoch !== null && disk.wouldStart && acceptedEpochOf(disk) > epoch)
      .map(({ id }) => id);
    return {
      first,
      leader,
      epoch,
      discarded: discardedUnder.get(leader) ?? [],
      cannotJoin,
      story: storyOf(ensemble, first, cannotJoin),
    };
  });
}

/** @returns The start that loses least, and of those the one that leaves the fewest servers out. */
export const safestOf = (starts: readonly Start[]): Start | undefined =>
  starts
    .filter(({ leader }) => leader !== null)
    .map((start) => ({ start, lost: lostBy(start) }))
    .toSorted((a, b) => a.lost - b.lost || a.start.cannotJoin.length - b.start.cannotJoin.length)[0]?.start;

const acceptedEpochOf = ({ acceptedEpoch, votedEpoch, lastZxid }: ServerDisk): number =>
  Math.max(acceptedEpoch ?? 0, votedEpoch, epochOf(lastZxid));

function storyOf(
  { disks, members, release }: StoppedEnsemble,
  first: readonly number[],
  stopped: readonly number[],
): Scenario {
  const starting = disks.filter(({ wouldStart }) => wouldStart).map(({ id }) => id);
  const groups = [...new Set(members.flatMap(({ group }) => group ?? []))].map((number) =>
    members.filter(({ group }) => group === number).map(({ id }) => id),
  );
  const weights = Object.fromEntries(
    members.flatMap(({ id, weight }) => (weight === undefined ? [] : [[id, weight]])),
  );
  const steps = [
    { at: '0s', start: starting.filter((id) => first.includes(id)) },
    { at: `${FIRST_US}us`, start: starting.filter((id) => !first.includes(id) && !stopped.includes(id)) },
  ];
  return {
    zablab: 3,
    name: 'disks',
    ensemble: {
      servers: members.map(({ id, role }) => ({
        id,
        ...(role === 'observer' && { role }),
        ...diskOf(disks.find((disk) => disk.id === id && disk.wouldStart)),
      })),
      ...(groups.length > 0 && { groups, weights }),
      ...(release !== undefined && { release }),
    },
    steps: steps.filter(({ start }) => start.length > 0),
    until: `${2 * FIRST_US}us`,
  };
}

function diskOf(disk: ServerDisk | undefined): Omit<AuthoredServer, 'id'> {
  if (disk === undefined) return {};
  const { lastZxid, history } = disk;
  const { spans } = history;
  const isWhole =
    counterOf(lastZxid) > 0 &&
    spans.at(-1)?.to === lastZxid &&
    lengthOf(spans) <= LOGGED_MAX &&
    // The model replays all of its log, and would refuse a gap that the real server has behind its snapshot.
    spans.every(({ from }, index) => counterOf(from) > 0 && !isGap(spans[index - 1]?.to ?? from, from));
  const currentEpoch = Math.max(disk.votedEpoch, epochOf(lastZxid));
  return {
    ...(isWhole
      ? { log: spans.map(({ from, to }) => `${zxidAsPair(from)}-${zxidAsPair(to)}`) }
      : lastZxid > 0 && { zxid: zxidAsPair(lastZxid) }),
    currentEpoch,
    acceptedEpoch: acceptedEpochOf(disk),
  };
}

/** @returns How many transactions a start loses that may have been answered. */
export const lostBy = ({ discarded }: Start): number =>
  lengthOf(discarded.filter(({ mayBeAnswered }) => mayBeAnswered));
