/**
 * Holds the captions of a run against its trace. It reads the English text of each step, and the rows since the step before, with none of the code
 * that makes captions. A sentence that it does not know is a fault.
 */
import type { Layers } from '../../viz/state/lab.ts';
import type { Replay } from '../../viz/trace/replay.ts';
import { known, type KnownRow, rowAt } from '../../viz/trace/rows.ts';
import { isKey, patterns, rules } from './captionRules.ts';
import { Facts, type RowOf, type Seen } from './traceFacts.ts';

export interface Step {
  /** Its last row. */
  readonly to: number;
  /** `test/full/viz/failures.test.ts` holds such a step against the terminal. */
  readonly isFinding?: boolean;
  /** With `#` before each server. */
  readonly text: string;
  readonly chinese: string;
  readonly messages: readonly { readonly send: number; readonly from: number; readonly to: number }[];
}

/** A step may not pass over these in silence. */
const TOLD: readonly (readonly [KnownRow['kind'], RegExp])[] = [
  ['kill', /restarts|killed/],
  ['leaderEstablished', /now leads/],
  ['steppedDown', /steps down|gives up leading/],
  ['leaderLost', /gives? up on|loses? the connection|leaves/],
];

export function falseCaptions(replay: Replay, steps: readonly Step[], layers: Layers): string[] {
  const { quorum } = replay.summary.cast;
  const facts: Facts[] = [];
  const rows = Array.from({ length: replay.lastRow + 1 }, (_, i) => known(rowAt(replay.store, i)));
  for (const row of rows) facts.push((facts.at(-1) ?? new Facts()).after(row));
  const isPlain =
    quorum.kind !== 'hierarchical' &&
    !layers.has('members') &&
    rows.every(({ kind }) => !kind.startsWith('configuration'));
  return steps.flatMap(({ to, text, chinese, messages, isFinding }, index) => {
    if (isFinding === true) return [];
    const own = rows.slice((steps[index - 1]?.to ?? -1) + 1, to + 1);
    const endUs = (rows[to]?.t ?? 0) + 100;
    const seen: Seen = {
      replay,
      text,
      rows: own,
      sentSoon: rows
        .slice(own[0]?.i, to + 500)
        .filter((row): row is RowOf<'send'> => row.kind === 'send' && row.t <= endUs + 50_000),
      all: <Kind>(kind: Kind) => own.filter((row): row is RowOf<Kind> => row.kind === kind),
      factsAt: (row) => facts[row?.i ?? to] ?? new Facts(),
      isShare(ids, count, total, verdict) {
        if (count === undefined || !isPlain) return true;
        const voting = quorum.voters.filter((id) => ids.includes(id)).length;
        const isQuorum =
          2 * voting + Number(replay.summary.variants.includes('half-is-a-quorum')) > quorum.voters.length;
        return (
          `${count} ${total}` === `${voting} ${quorum.voters.length}` &&
          (verdict === undefined || isQuorum === (verdict === 'a'))
        );
      },
    };
    const place = patterns.findIndex((pattern) => pattern.test(text));
    const [, types = [], isTrue] = rules[place] ?? [];
    const said = patterns[place]?.exec(text)?.slice(1) ?? [];
    const isDrawnRight = ({ send, from, to: receiver }: Step['messages'][number]): boolean => {
      const row = rows[send];
      const isThere = send > (facts[own[0]?.i ?? to]?.stoppedAt.get(from) ?? -1);
      return (
        row?.kind === 'send' &&
        row.node === from &&
        row.peer === receiver &&
        row.t <= endUs &&
        types.includes(row.data.type) &&
        isThere
      );
    };
    const faults = {
      'is not what the trace says': isTrue?.(said, seen) !== true,
      'has more than 25 words': text.split(' ').filter((word) => /[\p{L}\d]/u.test(word)).length > 25,
      'has more than 50 Chinese characters': (chinese.match(/\p{sc=Han}/gu)?.length ?? 0) > 50,
      'draws a message that is not there': !messages.every(isDrawnRight),
      'passes over an event': TOLD.some(
        ([kind, words]) => own.some((row) => row.kind === kind && isKey(replay, row.i)) && !words.test(text),
      ),
    };
    return Object.entries(faults).flatMap(([fault, isSo]) => (isSo ? [`row ${to}: ${fault}: ${text}`] : []));
  });
}
