/** The motions of a run in the detail that its picture can show. */
import type { Line } from '../../scenarios/run/narration/line.ts';
import { adoptionIn, type Finding, type Happening, ofKind } from '../trace/happening.ts';
import { type Motion, motionsOf } from '../trace/motions.ts';
import type { Cause, Explained } from '../trace/protocol.ts';
import type { Replay } from '../trace/replay.ts';
import { troubleOf } from '../trace/trouble.ts';
import type { Layers } from './lab.ts';
import { lastRowOfEvent } from '../trace/instants.ts';

/** @param stops - Of a lesson. @param causes - Each gets a motion that tells it, and that ends with its event. */
export function motionsIn(
  { summary, columns }: Replay,
  layers: Layers,
  explained: Explained | null,
  stops: readonly number[],
  causes: readonly Cause[] = [],
): readonly Motion[] {
  const { proposals, interventions, overview, members } = summary;
  const suspected = layers.has('plain') ? [] : [explained?.harm?.zxid, explained?.damage.focus.marked?.zxid];
  const isShown = (zxid: number): boolean => proposals.get(zxid)?.label !== '' || suspected.includes(zxid);
  const writes = ofKind(summary.happenings, 'proposal').filter(({ zxid = 0 }) => isShown(zxid));
  const isAboutOneWrite =
    writes.length === 1 &&
    (interventions.length === 0 || (layers.has('plain') && layers.has('clients'))) &&
    overview.troubles.length === 0 &&
    members.every(({ zxid }) => zxid === 0);
  // A lesson says itself what goes wrong, and a plain picture names no property.
  const findings = (explained?.findings ?? findingsIn(summary)).filter(
    ({ role }) => !layers.has('plain') || role === 'bug' || (role === 'harm' && stops.length === 0),
  );
  const ends = findings.flatMap(({ role, row }) => (role === 'bug' ? [] : row));
  const hasLogs = layers.has('logs');
  const hasHops = hasLogs && isAboutOneWrite;
  const isDrawn = ({ kind, line, zxid, isBlocked, isLate }: Happening): boolean => {
    if (kind === 'forward') return hasHops || isBlocked === true;
    if (zxid !== undefined) return (kind === 'announcement' ? hasHops : hasLogs) && isShown(zxid);
    // Sessions have not been explained, and their clients are not drawn.
    if (layers.has('plain') && !layers.has('clients') && /^told\.(?:session|expiry)/.test(line?.id ?? ''))
      return false;
    if (line?.id === 'line.learnerDropped') return !layers.has('plain');
    if (ABOUT_PROMISES.includes(line?.id))
      return layers.has('promises') || (layers.has('discovery') && isLate !== true);
    if (isAboutRounds(line)) return layers.has('rounds');
    return !ABOUT_ZXIDS.includes(line?.id) || (hasLogs && !layers.has('plain'));
  };
  const all = summary.happenings.map((one): Happening => (isDrawn(one) ? one : { ...one, kind: 'minor' }));
  return motionsOf(
    causes.reduce(withCause, findings.reduce(withFinding, all)),
    columns,
    [
      ...stops,
      ...ends,
      ...causes.filter(isArgued).map(({ row }) => lastRowOfEvent(columns, row)),
      ...(summary.lostSession === null ? [] : [summary.lostSession.row]),
    ].toSorted((a, b) => a - b),
  );
}

/** Of the causes, in their list and on the slider. */
export const SIGNS = {
  step: '▲',
  added: '▲',
  own: '●',
  wait: '○',
  event: '',
  bug: '◆',
  harm: '✗',
  held: '✓',
  broken: '✗',
  origin: '←',
};

/** @returns The end of the motion that shows a cause. */
export const endOfMotion = (motions: readonly Motion[], { row }: Cause): number =>
  motions.find(({ to }) => to >= row)?.to ?? row;

const isArgued = ({ kind }: Cause): boolean => kind === 'held' || kind === 'broken' || kind === 'origin';

function withCause(all: readonly Happening[], cause: Cause): readonly Happening[] {
  const { row, line, text } = cause;
  if (isArgued(cause)) return withFinding(all, { role: 'argument', row, texts: [{ en: text }] });
  if (cause.kind === 'harm' || all.some((one) => one.row === row && one.kind !== 'minor')) return all;
  return withFinding(all, { role: 'argument', row, line, texts: line ? [] : [{ en: text }] });
}

/** @returns The rows at which Next rests. With the layer `brief`, an election or a write is one step: its outcome. */
export function stepsIn(motions: readonly Motion[], layers: Layers): readonly number[] {
  const all = motions.map(({ parts }) => parts[0]);
  const isOutcome = ({ kind, line, zxid, findings }: Happening, at: number): boolean => {
    if (findings !== undefined) return true;
    // The harm that it does is the same step.
    if (all[at + 1]?.findings?.[0]?.role === 'harm') return false;
    if (kind === 'proposal') return !all.some((one) => one.kind === 'commit' && one.zxid === zxid);
    const isTimeout = line?.id === 'line.leaderLost' && line.params.limit !== undefined;
    if (layers.has('clocks'))
      return isTimeout || /\.(?:paused|learnerDropped|leaderEstablished)$/.test(line?.id ?? '');
    if (layers.has('promises')) return ABOUT_PROMISES.includes(line?.id) || OUTCOMES.test(line?.id ?? '');
    if (layers.has('rounds')) return isAboutRounds(line) || line?.id === 'line.leaderEstablished';
    const isWonByData = !layers.has('plain') && (adoptionIn(line)?.reason ?? 'sid') !== 'sid';
    return kind === 'commit' || isWonByData || OUTCOMES.test(line?.id ?? '');
  };
  const outcomes = layers.has('brief') ? motions.filter(({ parts }, at) => isOutcome(parts[0], at)) : [];
  return (outcomes.length > 0 ? outcomes : motions).map(({ to }) => to);
}

/** Faults, leaders, refusals, and entries that are removed. */
const OUTCOMES =
  /\.(?:killed|booted|poweredOff|paused|resumed|partitioned|cut|healed|leaderEstablished|epochRefused|truncated|databaseReplaced)$/;

const ABOUT_ZXIDS: readonly (Line['id'] | undefined)[] = [
  'line.fastForwarded',
  'line.logSynced',
  'line.applied',
  'line.snapshotTaken',
];

const ABOUT_PROMISES: typeof ABOUT_ZXIDS = [
  'line.epochProposed',
  'line.ackEpochSent',
  'line.epochEstablished',
];

const isAboutRounds = (line: Line | null): boolean =>
  line?.id === 'line.roundAdopted' ||
  line?.id === 'line.ignored' ||
  (line?.id === 'line.voteChanged' && line.params.decidedBy === 'round');

/** @returns What is known without an explanation. */
function findingsIn(summary: Replay['summary']): readonly Finding[] {
  if (summary.breach !== null) return [{ role: 'violation', row: summary.breach.row, texts: [] }];
  const unmet = troubleOf(summary)?.unmet ?? null;
  return unmet === null ? [] : [{ role: 'unmet', row: unmet.row, texts: [unmet] }];
}

function withFinding(all: readonly Happening[], finding: Finding): readonly Happening[] {
  const { row, line = null } = finding;
  const drawn = all.find((one) => one.row === row && one.kind !== 'minor');
  const own: Happening = drawn ?? { kind: 'line', row, node: line?.node ?? 0, line, sent: [] };
  return [
    ...all.filter((one) => one.row < row),
    { ...own, line: line ?? own.line, findings: [...(own.findings ?? []), finding] },
    ...all.filter((one) => one.row > row),
  ];
}
