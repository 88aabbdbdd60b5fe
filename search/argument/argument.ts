/** Explains a harm to data by the step of ZAB's safety argument that is false in its run (docs/design/reports.md). */
import type { HarmFacts, HarmSeen, LostWrite, SplitBrain } from '../../scenarios/run/harm/harm.ts';
import { withDefences } from './defences.ts';
import type { Past } from './past.ts';
import { inTree, recordOnFirstDisks } from './places.ts';
import { oneLeader, sharedBy, withoutSharedServer } from './quorums.ts';
import { replayed, sameData } from './sameData.ts';
import { type Argument, broken, falseStepsOf, held, leadingTo, stated } from './step.ts';
import { committedStep, firstLeaderWithout, missingAt, missingInTerm } from './survival.ts';
import { commitOf, isReconfig, type Term, termAt, termsOf } from './terms.ts';

/** The first harm is explained in full. Each other harm gets only its false step, and where the wrong value came from. */
const STATEMENTS_MAX = 8;
const LATER_ORIGINS_MAX = 1;

/** @param pastOf - The run up to a harm; null if that is too long. @returns For each harm to data, its false steps. */
export const argumentOf = (pastOf: (harm: HarmSeen) => Past | null, harms: readonly HarmSeen[]): Argument =>
  joined(
    harms.map((harm) => {
      const past = harm.name === 'outage' ? null : pastOf(harm);
      return past === null ? [] : argumentFor(past, harm);
    }),
  );

/** @param parts - One for each harm. A rule that one server has broken is told once, even if several harms follow. */
export function joined(parts: readonly Argument[]): Argument {
  const [first = [], ...others] = parts.filter(({ length }) => length > 0);
  const steps = [...first];
  for (const step of others.flat()) {
    const isTold = steps.some(({ fails, servers }) => fails === step.fails && servers[0] === step.servers[0]);
    if (step.fails !== null && !isTold)
      steps.push({ ...step, origins: step.origins.slice(0, LATER_ORIGINS_MAX) });
  }
  return steps;
}

/** @param past - It ends with the event of the harm. */
function argumentFor(past: Past, harm: HarmFacts): Argument {
  const terms = termsOf(past);
  const own = ofHarm(past, terms, harm, past.rows.length - 1);
  const [step] = falseStepsOf(own);
  const isOfQuorums = step === 'quorum' || step === 'once' || step === 'promise';
  const earlier =
    step === 'overlap' ? ofLostReconfig(past, terms) : isOfQuorums ? undefined : ofLowZxid(past);
  return shortened(withDefences(past, earlier ?? own));
}

/** The steps that hold between two false steps go first, and then the last origins. */
function shortened(argument: Argument): Argument {
  const firstFalse = argument.findIndex(({ fails }) => fails !== null);
  const steps = argument.filter(({ fails }, at) => fails !== null || at < firstFalse);
  const originsMax = Math.floor((STATEMENTS_MAX - steps.length) / falseStepsOf(steps).length);
  return steps.map((step) => ({ ...step, origins: step.origins.slice(0, Math.max(0, originsMax)) }));
}

function ofHarm(past: Past, terms: readonly Term[], harm: HarmFacts, row: number): Argument {
  switch (harm.name) {
    case 'lost-write':
      return ofLostWrite(past, terms, harm, row);
    case 'split-brain':
      return ofSplitBrain(past, terms, harm, row);
    case 'different-data':
      return sameData(past, terms, harm.servers, harm.path, row);
    case 'outage':
      return [];
  }
}

function ofLostWrite(past: Past, terms: readonly Term[], harm: LostWrite, row: number): Argument {
  const { write, through, leader } = harm;
  const answeredUs = Math.round(write.atMs * 1_000);
  const applied = past.last(
    'applied',
    through,
    row,
    ({ t, data }) => data.zxid === write.zxid && t <= answeredUs,
  );
  const proposed = past
    .all('proposed')
    .findLast(({ t, data }) => data.record.zxid === write.zxid && t <= answeredUs);
  const record = harm.isBeforeRun ? recordOnFirstDisks(past, write.zxid) : (applied ?? proposed)?.data.record;
  if (record === undefined) return [];
  const commit = commitOf(past, terms, record);
  if (commit === undefined) {
    if (harm.isBeforeRun) return [];
    return broken(
      'commit',
      [through],
      stated('answeredEarly', { server: through, record }, applied ?? proposed),
    );
  }
  const frame = past.after(leader.server, row);
  // A write that the leader has applied has no effect if an earlier transaction is missing, such as the creation of its znode.
  const missing =
    inTree(frame, record) && !commit.isBeforeRun
      ? past
          .after(commit.server, commit.row.i)
          .memory?.tree.history.toArray(0)
          .find((one) => !inTree(frame, one))
      : record;
  const ofMissing = missing && commitOf(past, terms, missing);
  return missing && ofMissing
    ? missingAt(
        { past, terms, record: missing, commit: ofMissing },
        leader.server,
        row,
        termAt(terms, leader.server, row),
      )
    : leadingTo(
        [committedStep({ past, terms, record, commit })],
        replayed(past, leader.server, { path: write.path, keys: ['exists', 'data'] }, row),
      );
}

function ofSplitBrain(
  past: Past,
  terms: readonly Term[],
  { leaders, zxid }: SplitBrain,
  row: number,
): Argument {
  const [one, other] = leaders.map(({ server, epoch }) =>
    terms.findLast((term) => term.server === server && term.epoch === epoch),
  );
  if (one === undefined || other === undefined) return [];
  if (zxid !== null) {
    const record = past.last('committed', one.server, row, ({ data }) => data.zxid === zxid)?.data.record;
    const commit = record && commitOf(past, terms, record);
    return commit ? missingAt({ past, terms, record, commit }, other.server, other.historyRow, other) : [];
  }
  if (one.epoch === other.epoch && one.starts !== null) return oneLeader(past, one, other);
  // Servers with different files lead side by side. What counts is who follows each of them now.
  const [first, second] = [one, other].map((term) => ({
    ...term,
    counted: followersOf(past, terms, term, row),
  }));
  if (first === undefined || second === undefined || sharedBy(first, second).length > 0) return [];
  const now = (side: Term) => ({ ...side, row: past.rows[row] ?? side.row });
  const steps = [first, second].map((side) => held(side.counted, stated('leads', side, now(side), side.row)));
  return withoutSharedServer(past, [first, second], steps);
}

function followersOf(past: Past, terms: readonly Term[], term: Term, row: number): readonly number[] {
  const follows = (id: number): boolean =>
    past.after(id, row).memory?.currentEpoch === term.epoch &&
    past.last('stateChanged', id, row)?.data.leader === term.server;
  const isLeading = termAt(terms, term.server, row) === term && term.starts !== null;
  return past.servers.filter((id) => id === term.server || (isLeading && follows(id)));
}

/** All steps about histories rely on rising zxids. */
function ofLowZxid(past: Past): Argument | undefined {
  for (const row of past.all('proposed')) {
    const last = past.before(row.node, row.i).memory?.tree.history.last();
    if (last !== undefined && last.zxid >= row.data.record.zxid)
      return broken('zxid', [row.node], stated('lowZxid', { row, last }, row));
  }
  return undefined;
}

/** A leader may have an old list because it lacks the reconfig. Then the step that lost the reconfig comes first. */
function ofLostReconfig(past: Past, terms: readonly Term[]): Argument | undefined {
  return past
    .all('proposed')
    .filter(({ data }) => isReconfig(data.record))
    .map(({ data: { record } }) => {
      const commit = commitOf(past, terms, record);
      const later = commit && firstLeaderWithout({ past, terms, record, commit });
      return later ? missingInTerm({ past, terms, record, commit }, later) : [];
    })
    .find((steps) => steps.length > 0 && falseStepsOf(steps)[0] !== 'overlap');
}
