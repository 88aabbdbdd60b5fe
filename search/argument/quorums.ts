/** Two decisions cannot contradict each other, because their quorums share a server that remembers the first. */
import { isQuorum } from '../../model/properties/reference/quorums.ts';
import type { ProcessId } from '../../sim/index.ts';
import { originOf } from './origin.ts';
import type { Frame, Past, Voters } from './past.ts';
import {
  type Argument,
  broken,
  falseStepsOf,
  held,
  leadingTo,
  type Statement,
  type Step,
  stated,
} from './step.ts';
import type { Decision, Term } from './terms.ts';

export const sharedBy = (one: Decision, other: Decision): readonly ProcessId[] =>
  one.counted.filter((id) => other.counted.includes(id));

export const began = (term: Term, shared: readonly ProcessId[] = []): Step =>
  held([term.server, ...term.counted], stated('began', { ...term, shared }, term));

const keyOf = (quorum: Voters['active'] | undefined): string => JSON.stringify(quorum ?? null);

/** A first leader makes its unchanged list pending, only to give it a version. */
const pendingIn = ({ active, pending }: Voters): Voters['active'] | null =>
  pending === null || keyOf(pending.quorum) === keyOf(active) ? null : pending.quorum;

/** @returns The decision, with the list of voters of which it has no quorum; nothing if it is sound. */
function shortOf(side: Decision) {
  const { voters, counted } = side;
  const quorum = [voters.active, pendingIn(voters)].find((one) => one && !isQuorum(one, counted));
  return quorum && !voters.isStandalone ? [{ ...side, quorum, isPending: quorum !== voters.active }] : [];
}

export const inBothQuorums = (one: Decision, other: Decision): readonly ProcessId[] =>
  [one, other].flatMap(shortOf).length === 0 ? sharedBy(one, other) : [];

/** Either a leader has counted too few servers, or the two count by different lists. @param before - The steps that state both decisions. */
export function withoutSharedServer(
  past: Past,
  sides: readonly [Decision, Decision],
  before: readonly Step[],
): Argument {
  const short = sides.flatMap(shortOf);
  const [first, second] = short;
  if (first !== undefined) {
    const sound = before.filter(({ rows }) => !short.some(({ row }) => rows.includes(row.i)));
    const { server, row, subject, isOfHistory = false, silent = [] } = first;
    const step = broken(
      'quorum',
      short.map((one) => one.server),
      stated('tooFew', first, first),
      silent.length > 0 &&
        stated(
          'countedSilent',
          { server, silent, row, zxid: 'zxid' in subject && !isOfHistory ? subject.zxid : null },
          row,
        ),
      second && stated('likewise', { fact: stated('tooFew', second).text }, second),
    );
    return [...sound, ...step];
  }
  const [one, other] = sides;
  const [alone] = sides.filter(({ voters }) => voters.isStandalone);
  if (alone === undefined && keyOf(one.voters.active) === keyOf(other.voters.active)) return [];
  const early = alone ? [] : sides.flatMap((side) => activatedEarly(past, side));
  const fact = alone ? stated('alone', alone) : stated('otherVoters', { one, other });
  // The server with the older list has missed something.
  const inOrder = sides.toSorted((a, b) => a.voters.version - b.voters.version);
  const unexplained = inOrder.filter((side) => activatedEarly(past, side).length === 0);
  const origins = (alone ? [alone] : unexplained).map((side) => originOfVoters(past, side));
  const servers = [alone ?? [], inOrder].flat().map(({ server }) => server);
  // A list that came too early explains one side. The other may have forgotten that list, which is a second mistake.
  return [...before, ...early.slice(0, 1), ...broken('overlap', servers, fact, ...origins)];
}

/** A list of voters is committed by its reconfig, or by a new leader that has counted a quorum of both lists. */
function activatedEarly(past: Past, { voters: { version, active } }: Decision): Argument {
  const first = past.all('configurationActivated').find(({ data }) => data.version === version);
  const isProposed = past.all('proposed').some(({ data }) => data.record.zxid === version);
  if (first === undefined || !isProposed || first.data.acks.length > 0) return [];
  if (past.all('committed').some(({ i, data }) => i < first.i && data.zxid === version)) return [];
  const fact = stated(
    'activatedEarly',
    { server: first.node, quorum: active, zxid: version, row: first },
    first,
  );
  return broken('commit', [first.node], fact);
}

function originOfVoters(past: Past, { server, row, voters }: Decision): Statement | undefined {
  const until = voters.isStandalone ? row.i : past.before(server, row.i).from;
  const changeOf = (key: (own: Voters) => string) =>
    past.changeOf(server, until, ({ memory }: Frame) => (memory ? key(memory.voters) : undefined));
  const ofActive = changeOf(({ active, isStandalone }) => (isStandalone ? '' : keyOf(active)));
  const ofPending = changeOf((own) => keyOf(pendingIn(own) ?? undefined));
  const isForgotten =
    pendingIn(voters) === null && (ofPending?.frame.from ?? 0) > (ofActive?.frame.from ?? 0);
  const origin = originOf(past, isForgotten ? ofPending : ofActive);
  if (origin === undefined) return undefined;
  if (!isForgotten) return stated('gotVoters', { server, origin, isAlone: voters.isStandalone }, origin);
  const lastKnown = past
    .until(server, origin.row.i - 1)
    .findLast(({ memory }) => memory && pendingIn(memory.voters));
  const pending = lastKnown?.memory && pendingIn(lastKnown.memory.voters);
  if (!pending) return undefined;
  const written = past.last('configurationWritten', server, origin.row.i - 1);
  const deleted =
    origin.deed.kind === 'diskLoaded' && written?.data.file === 'nextDeleted' ? written : undefined;
  return stated('forgotVoters', { server, origin, pending, deleted }, origin, deleted);
}

/** An epoch has one leader, because a server that is in both quorums promises it only once. */
export function oneLeader(past: Past, one: Term, other: Term): Argument {
  const [first, second] = one.row.i < other.row.i ? [one, other] : [other, one];
  const shared = sharedBy(first, second);
  const before = [began(first), began(second, inBothQuorums(first, second))];
  if (shared.length === 0) return withoutSharedServer(past, [first, second], before);
  const twice = shared.map((server) => promisedTwice(past, server, [first, second]));
  return leadingTo(before, mostTelling(twice));
}

/** One server that follows the rules is enough for safety. So if one has lost its disk, and another has broken a rule, the latter is to blame. */
export function mostTelling(ends: readonly Argument[]): Argument {
  const known = ends.filter(({ length }) => length > 0);
  return known.find((end) => !falseStepsOf(end).includes('disk')) ?? known[0] ?? [];
}

/** @returns The row in which a server has promised the epoch of a term. A leader promises as it proposes. */
export function promiseTo(past: Past, server: ProcessId, { server: leader, epoch, row, starts }: Term) {
  const isOfTerm = (one: { readonly i: number; readonly data: { readonly epoch: number } }): boolean =>
    one.data.epoch === epoch && one.i > (starts?.i ?? 0);
  if (server === leader) return past.last('epochProposed', server, row.i, isOfTerm);
  const all = past
    .all('ackEpochSent')
    .filter((one) => one.node === server && one.data.leader === leader && one.i < row.i && isOfTerm(one));
  // A learner that connects again reports no epoch.
  return all.find(({ data }) => data.currentEpoch !== null) ?? all[0];
}

function promisedTwice(past: Past, server: ProcessId, terms: readonly Term[]): Argument {
  const [first, second] = terms
    .flatMap((term) => {
      const row = promiseTo(past, server, term);
      return row === undefined ? [] : { leader: term.server, epoch: term.epoch, row };
    })
    .toSorted((a, b) => a.row.i - b.row.i);
  if (first === undefined || second === undefined) return [];
  const fact = stated('promisedTwice', { server, first, second }, first, second);
  const servers = [server, first.leader, second.leader];
  // A learner stores its promise before it answers, so the value counts that it had as the proposal came.
  const asked = past.rows.findLast(
    ({ i, node, kind, data }) =>
      i <= second.row.i &&
      node === server &&
      kind === 'deliver' &&
      (data as { type: string }).type === 'leaderInfo',
  );
  const row = past.before(server, server === second.leader ? second.row.i : (asked?.i ?? second.row.i)).from;
  return forgottenPromise(past, server, first.epoch, row, (name, ...origins) =>
    broken(name ?? 'once', servers, fact, ...origins),
  );
}

/** Says what a server knew of its promise after `row`. @param end - Makes the false step; it gets a name only if a disk is at fault. */
export function forgottenPromise(
  past: Past,
  server: ProcessId,
  epoch: number,
  row: number,
  end: (name: 'disk' | null, ...origins: readonly (Statement | undefined)[]) => Argument,
): Argument {
  const promised = past.after(server, row).memory?.acceptedEpoch;
  if (promised === undefined) return end(null);
  if (promised >= epoch) return end(null, stated('knewPromise', { server, promised }));
  const change = past.changeOf(server, row, ({ memory }) =>
    memory ? memory.acceptedEpoch >= epoch : undefined,
  );
  const origin = change?.was === true ? originOf(past, change) : undefined;
  if (origin === undefined) return end(null, stated('lackedPromise', { server, promised }));
  const isStored = ({ contents }: Frame): boolean => Number(contents.cells['acceptedEpoch'] ?? 0) >= epoch;
  const ofFile = past.changeOf(server, origin.row.i - 1, isStored);
  const lost = ofFile?.was === true ? originOf(past, ofFile) : undefined;
  if (lost?.deed.kind === 'diskFault')
    return broken('disk', [server], stated('lostPromise', { server, epoch, origin: lost }, lost));
  const isNeverStored = !past.until(server, origin.row.i - 1).some(isStored);
  return end(
    null,
    stated('forgotPromise', { server, epoch, origin: lost ?? origin }, lost ?? origin),
    isNeverStored ? stated('promiseNotStored', { server, epoch }) : undefined,
  );
}
