/**
 * The first election of fresh servers that start together is the same in every story. In a story about something later, two lines stand for
 * it: which servers start, and which one leads. Its other lines are details, unless the story interferes or the election takes another course.
 */
import {
  containsQuorum,
  type EnsembleServer,
  quorumSystemOf,
  type ZabObservation,
} from '../../../model/index.ts';
import type { Fault, Moment, ProcessId, TraceRow } from '../../../sim/index.ts';
import type { ResolvedScenario, RunDescription } from '../../story/resolve/resolved.ts';
import { startTimes } from '../expectations/startTimes.ts';

/** Replaced, never edited. */
export interface Opening {
  /** Servers that neither lead nor follow yet; empty if the first election is narrated in full. */
  readonly joining: readonly ProcessId[];
  /** Candidates that won a vote by their larger id. */
  readonly ofLargerId: readonly ProcessId[];
}

const inFull: Opening = { joining: [], ofLargerId: [] };

/** A start that takes longer has its own line, because much happens in between. */
const SOON_US = 1_000_000;

/** A story whose first step comes later than this is not about its first election. */
const SETTLED_US = 500_000;

/** @returns The opening of a run before its first row. */
export function openingOf(scenario: Pick<ResolvedScenario, 'run'>): Opening {
  const { run } = scenario;
  const { servers } = run.ensemble;
  const quorum = quorumSystemOf(servers);
  const { starts } = startTimes(run);
  const startUs = starts[0]?.atUs ?? 0;
  const together = starts.flatMap(({ server, atUs }) => (atUs === startUs ? [server] : []));
  const isAlike = servers.every(isFresh) && quorum.kind === 'majority' && startsSoon(scenario);
  return isAlike && containsQuorum(quorum, together) && isAboutLater(run, startUs)
    ? { ...inFull, joining: together }
    : inFull;
}

/** A standalone server has no election whose line could report its start. */
export const startsSoon = ({ run }: Pick<ResolvedScenario, 'run'>): boolean => {
  const { startupMs = 0, standalone = false } = run.ensemble;
  return startupMs * 1_000 < SOON_US && !standalone;
};

const isFresh = ({ disk: { zxid = 0, acceptedEpoch = 0 } = {}, logicalClock = 0 }: EnsembleServer): boolean =>
  zxid === 0 && acceptedEpoch === 0 && logicalClock === 0;

function isAboutLater({ steps }: RunDescription, startUs: number): boolean {
  const later = steps.filter(({ action }) => action.do === 'expect' || action.fault.kind !== 'start');
  const [first] = later;
  return (
    first !== undefined &&
    later.some(({ action }) => action.do === 'fault') &&
    isSettled(first.moment, startUs + SETTLED_US)
  );
}

function isSettled(moment: Moment, settledUs: number): boolean {
  switch (moment.kind) {
    case 'at':
      return moment.us >= settledUs;
    case 'every':
      return moment.fromUs >= settledUs;
    case 'when':
      return moment.observed === 'leaderEstablished';
    case 'then':
      return false;
  }
}

/** @returns Whether the two lines cover this row. */
export function isOpening({ joining }: Opening, { kind, node, data }: TraceRow): boolean {
  switch (kind as ZabObservation['kind']) {
    case 'voteChanged':
    case 'finalizeWaitStarted':
    case 'finalizeWaitBroken':
    case 'backedOff':
    case 'stateChanged':
    case 'epochProposed':
    case 'epochEstablished':
    case 'learnerReady':
      return joining.includes(node);
    case 'syncDecided':
      return joining.includes((data as Extract<ZabObservation, { kind: 'syncDecided' }>).learner);
    default:
      return false;
  }
}

export function afterOpening(opening: Opening, { kind, node, data }: TraceRow): Opening {
  if (opening.joining.length === 0) return opening;
  switch (kind) {
    case 'voteChanged': {
      const { after, decidedBy } = data as Extract<ZabObservation, { kind: typeof kind }>;
      if (after === null || decidedBy !== 'sid') return opening;
      return { ...opening, ofLargerId: [...opening.ofLargerId, after.leader] };
    }
    case 'leaderEstablished':
    case 'learnerReady':
      return { ...opening, joining: opening.joining.filter((server) => server !== node) };
    case 'fault': {
      const { kind: fault } = data as Fault;
      return fault === 'start' || fault === 'command' ? opening : inFull;
    }
    case 'leaderLost':
    case 'steppedDown':
    case 'learnerDropped':
    case 'startRefused':
    case 'protocolViolation':
    case 'exit':
      return inFull;
    default:
      return opening;
  }
}
