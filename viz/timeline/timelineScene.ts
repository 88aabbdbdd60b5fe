/**
 * A run along its time axis, in pixels: who led and when no write could succeed, what was wrong with the network, a track for each server and each
 * session. However long the run, a track has at most one bar for each column of pixels.
 */
import type { Outage } from '../../scenarios/run/outages/outages.ts';
import type { ProcessId } from '../../sim/index.ts';
import { clientSign } from '../trace/clientText.ts';
import { timeAt } from '../trace/columns.ts';
import { firstRowAt } from '../trace/instants.ts';
import type { ClientMoment, LeadingSpan, TroubleKind } from '../trace/overview.ts';
import type { Replay } from '../trace/replay.ts';
import type { TimeScale } from './timeScale.ts';
import type { TimelineWords } from '../words/timeline.ts';

export interface Bar {
  readonly x: number;
  readonly width: number;
  /** Its class. */
  readonly look: string;
  /** The longest of these that fits is drawn. */
  readonly labels: readonly string[];
}

type SignKind = TroubleKind | ClientMoment['kind'] | 'broken';

export interface Track {
  readonly key: string;
  /** A server's number or a client's letter. */
  readonly name: string;
  readonly process: ProcessId | null;
  readonly bars: readonly Bar[];
  readonly signs: readonly { readonly x: number; readonly kind: SignKind }[];
}

interface RowSpan {
  readonly from: number;
  /** Null: to the end of the run. */
  readonly to: number | null;
}

type Stretch = RowSpan & Pick<Bar, 'look' | 'labels'>;
type Sign = { readonly row: number; readonly kind: SignKind };

const OF_NETWORK: readonly TroubleKind[] = ['cut', 'slow', 'held'];

/** @returns The track of the whole ensemble first. */
export function tracksOf(replay: Replay, scale: TimeScale, words: TimelineWords): readonly Track[] {
  const { overview, cast, sessions, clientMoments } = replay.summary;
  const track = (
    key: string,
    name: string,
    process: ProcessId | null,
    stretches: readonly Stretch[],
    signs: readonly Sign[],
  ): Track => ({
    key,
    name,
    process,
    bars: barsOf(stretches, replay, scale),
    signs: signsOf(signs, replay, scale),
  });
  const network = overview.troubles.filter(({ kind }) => OF_NETWORK.includes(kind));
  const signOf = ({ from, kind }: (typeof network)[number]): Sign => ({ row: from, kind });
  const broken = brokenRows(replay.summary).map((row): Sign => ({ row, kind: 'broken' }));
  return [
    track('ensemble', '', null, ensembleStretches(replay, words), broken),
    ...(network.length === 0
      ? []
      : [
          track(
            'network',
            '',
            null,
            network.map((span) => ({ ...span, look: `trouble ${span.kind}`, labels: [] })),
            network.map(signOf),
          ),
        ]),
    ...cast.servers.map(({ id }) => {
      const looks = overview.looks.filter(({ server }) => server === id);
      const troubles = overview.troubles.filter(
        ({ kind, servers }) => !OF_NETWORK.includes(kind) && servers.includes(id),
      );
      return track(
        `s${id}`,
        String(id),
        id,
        untilNext(looks, ({ look, isServing }) => `${look}${isServing ? ' serving' : ''}`),
        troubles.map(signOf),
      );
    }),
    ...cast.clients.map((id, place) => {
      const own = ({ client }: { readonly client: ProcessId }): boolean => client === id;
      const stretches = untilNext(sessions.filter(own), ({ look }) => look).filter(
        ({ look }) => look !== 'none',
      );
      const label = cast.clientLabels[place] ?? place + 1;
      return track(
        `c${id}`,
        typeof label === 'number' ? `c${label}` : clientSign(label),
        id,
        stretches,
        clientMoments.filter(own),
      );
    }),
  ];
}

const untilNext = <Change extends { readonly row: number }>(
  changes: readonly Change[],
  lookOf: (change: Change) => string,
): readonly Stretch[] =>
  changes.map((change, at) => ({
    from: change.row,
    to: changes[at + 1]?.row ?? null,
    look: lookOf(change),
    labels: [],
  }));

/** An outage is drawn over a leader that cannot commit, and two leaders over all else. */
function ensembleStretches(replay: Replay, words: TimelineWords): readonly Stretch[] {
  const sections = sectionsOf(replay.summary.overview.leading, replay.lastRow);
  return [
    ...sections.flatMap(({ servers: [server = 0], isEstablished, ...span }) =>
      isEstablished ? [{ ...span, look: 'leads', labels: [words.leads({ server }), String(server)] }] : [],
    ),
    ...outageSpans(replay).map((span) => ({ ...span, look: 'outage', labels: [words.noWrites] })),
    ...sections.flatMap(({ servers, ...span }) =>
      servers.length > 1 ? [{ ...span, look: 'overlap', labels: [words.leadsAtOnce({ servers })] }] : [],
    ),
  ];
}

/** Later stretches cover earlier ones. Each gets one column at least. */
function barsOf(
  stretches: readonly Stretch[],
  { columns, lastRow, summary }: Replay,
  scale: TimeScale,
): readonly Bar[] {
  const columnsOfPixels = Array.from<Stretch | undefined>({ length: Math.ceil(scale.width) });
  for (const stretch of stretches) {
    const { from, to } = stretch;
    const [fromUs, toUs] = [
      timeAt(columns, from),
      to === null || to > lastRow ? summary.endedAtUs : timeAt(columns, to),
    ];
    if (toUs < scale.fromUs || fromUs > scale.toUs) continue;
    const first = Math.floor(scale.xOf(fromUs));
    columnsOfPixels.fill(stretch, first, Math.max(first + 1, Math.floor(scale.xOf(toUs))));
  }
  const bars: { x: number; width: number; look: string; labels: readonly string[] }[] = [];
  columnsOfPixels.forEach((stretch, x) => {
    if (stretch === undefined) return;
    const last = bars.at(-1);
    const { look, labels } = stretch;
    if (last !== undefined && last.x + last.width === x && last.look === look && last.labels[0] === labels[0])
      last.width++;
    else bars.push({ x, width: 1, look, labels });
  });
  return bars;
}

const SIGN_ROOM = 9;

/** Of equal signs that would overlap, the first. */
function signsOf(signs: readonly Sign[], { columns }: Replay, scale: TimeScale): Track['signs'] {
  const last = new Map<SignKind, number>();
  return signs.flatMap(({ row, kind }) => {
    const us = timeAt(columns, row);
    const x = Math.round(scale.xOf(us));
    if (us < scale.fromUs || us > scale.toUs || x - (last.get(kind) ?? -SIGN_ROOM) < SIGN_ROOM) return [];
    last.set(kind, x);
    return [{ x, kind }];
  });
}

/** @returns Rows at which properties broke that must always hold, ascending. */
export function brokenRows({ breach, properties }: Replay['summary']): readonly number[] {
  const broken = properties.filter(({ mood, held, rows }) => mood === 'always' && !held && rows.length > 0);
  const rows = new Set([
    ...broken.map(({ rows: shown }) => Math.max(...shown)),
    ...(breach === null ? [] : [breach.row]),
  ]);
  return [...rows].sort((a, b) => a - b);
}

interface Section {
  readonly from: number;
  readonly to: number;
  readonly servers: readonly ProcessId[];
  readonly isEstablished: boolean;
}

/** The run, divided where a server starts to lead, is established, or stops. */
export function sectionsOf(leading: readonly LeadingSpan[], lastRow: number): readonly Section[] {
  const cuts = new Set(
    leading.flatMap(({ from, established, to }) => [from, established ?? from, to ?? lastRow + 1]),
  );
  const rows = [...cuts].sort((a, b) => a - b);
  const open = new Set<LeadingSpan>();
  const byStart = [...leading].sort((a, b) => a.from - b.from);
  let next = 0;
  return rows.slice(0, -1).flatMap((from, index) => {
    const to = rows[index + 1] ?? from;
    for (let span = byStart[next]; span !== undefined && span.from <= from; span = byStart[++next])
      open.add(span);
    for (const span of open) if ((span.to ?? lastRow + 1) <= from) open.delete(span);
    if (open.size === 0) return [];
    const servers = [...open].map(({ server }) => server);
    const isEstablished = [...open].some(({ established }) => established !== null && established <= from);
    return [{ from, to, servers, isEstablished }];
  });
}

/** @returns The rows at which outages begin and end. */
export const outageSpans = ({
  summary,
  columns,
}: Pick<Replay, 'summary' | 'columns'>): readonly (RowSpan & { readonly outage: Outage })[] =>
  summary.outages.map((outage) => ({
    outage,
    from: outage.row,
    to: outage.untilUs === null ? null : firstRowAt(columns.times, outage.untilUs),
  }));
