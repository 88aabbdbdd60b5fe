/** The motions of a run in the detail that its picture can show. */
import type { Line } from '../../api/index.ts';
import { type Finding, type Happening, ofKind } from '../trace/happening.ts';
import { type Motion, motionsOf } from '../trace/motions.ts';
import type { Explained } from '../trace/protocol.ts';
import type { Replay } from '../trace/replay.ts';
import { troubleOf } from '../trace/trouble.ts';
import type { Layers } from './lab.ts';

/** @param stops - Of a lesson. */
export function motionsIn(
  { summary, columns }: Replay,
  layers: Layers,
  explained: Explained | null,
  stops: readonly number[],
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
    findings.reduce(withFinding, all),
    columns,
    [...stops, ...ends, ...(summary.lostSession === null ? [] : [summary.lostSession.row])].toSorted(
      (a, b) => a - b,
    ),
  );
}

/** @returns The row at which the motion that shows this row ends. */
export const endOfMotion = (motions: readonly Motion[], row: number): number =>
  motions.find(({ to }) => to >= row)?.to ?? row;

/** With the layer `brief`, an election is one step. @returns The rows at which Next rests. */
export const stepsIn = (motions: readonly Motion[], layers: Layers): readonly number[] =>
  motions
    .filter(
      ({ parts: [first] }, at) =>
        !layers.has('brief') || at === motions.length - 1 || !isOfElection(first, layers),
    )
    .map(({ to }) => to);

/** Rounds and promises have their own steps where they are the subject. */
const isOfElection = ({ line, findings }: Happening, layers: Layers): boolean =>
  findings === undefined &&
  (isAboutRounds(line)
    ? line?.id === 'line.voteChanged'
    : ABOUT_PROMISES.includes(line?.id)
      ? !layers.has('promises')
      : /^line\.(?:roundStarted|vote|wait[iB]|asksAgain|elected|joined|leaderLost|fastF|sync|learner)/.test(
          line?.id ?? '',
        ));

const ABOUT_ZXIDS: readonly (Line['id'] | undefined)[] = [
  'line.fastForwarded',
  'line.logSynced',
  'line.delivered',
  'line.snapshotTaken',
];

const ABOUT_PROMISES: typeof ABOUT_ZXIDS = [
  'line.epochProposed',
  'line.epochAccepted',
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
