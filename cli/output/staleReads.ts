/** The stale reads of a run, and its znodes with two holders, in its summary and in its document. */
import { type ClientCommand, zxidAsHex } from '../../model/index.ts';
import type { Requests } from '../../model/client/outcomes/requests.ts';
import { byResult } from '../../scenarios/run/propertyResults.ts';
import type { RunResult } from '../../scenarios/run/runResult.ts';
import type { ResolvedScenario } from '../../scenarios/story/resolve/resolved.ts';
import { clientLabel } from '../../scenarios/run/narration/processes.ts';
import { type StaleRead, StaleReads } from '../../scenarios/run/staleReads.ts';
import { Holders, type Party, type TwoHolders } from '../../scenarios/run/twoHolders.ts';
import type { TraceRow } from '../../sim/index.ts';
import { seenIn } from '../../sim/trace.ts';
import type { Context } from '../terminal/context.ts';
import { oneLine } from '../terminal/oneLine.ts';
import type { Block } from '../terminal/table.ts';
import { staleMessage } from './staleReadTexts.ts';

/** In the document; as many again after a `sync`. */
const KEPT_MAX = 100;
const SHOWN_MAX = 3;

/** Whether the clients of a story have only `write` steps, so that nothing can be stale or held. */
export const onlyWrites = ({ run }: ResolvedScenario): boolean =>
  run.inputs === undefined &&
  run.steps.every(
    ({ action }) =>
      action.do !== 'fault' ||
      action.fault.kind !== 'command' ||
      (action.fault.command as ClientCommand).do === 'write',
  );

export class StaleReadLog {
  private readonly finder = new StaleReads();
  private readonly kept: StaleRead[] = [];
  private readonly holders = new Holders();
  private readonly twoHolders: TwoHolders[] = [];
  private readonly counts = { plain: 0, afterSync: 0 };

  /** @param view - It has noted this row. */
  note(view: Requests, row: TraceRow): void {
    for (const event of view.latest) {
      const two = this.holders.note(event, seenIn(row), view);
      if (this.twoHolders.length < KEPT_MAX) this.twoHolders.push(...two);
      const read = this.finder.note(event, seenIn(row));
      if (read !== null && ++this.counts[read.isAfterSync ? 'afterSync' : 'plain'] <= KEPT_MAX)
        this.kept.push(read);
    }
  }

  /** The first few, and among them the first after a `sync`. */
  block(scenario: ResolvedScenario, { properties }: RunResult, context: Context): Block {
    const { kept, counts } = this;
    const synced = kept.find(({ isAfterSync }) => isAfterSync);
    const first = kept.slice(0, SHOWN_MAX);
    const shown = synced === undefined || first.includes(synced) ? first : [...first.slice(0, -1), synced];
    const more = counts.plain + counts.afterSync - shown.length;
    // With a bug, a read may be older than ZooKeeper allows.
    const isAllowed = kept.length > 0 && byResult(properties).violated.length === 0;
    const notes = [
      ...(more > 0 ? [staleMessage('stale.more', { reads: more })] : []),
      ...(isAllowed ? [staleMessage('stale.allowed', { isAfterSync: synced !== undefined })] : []),
    ];
    return [
      context.text(staleMessage('stale.label')),
      [
        ...shown.map((read) => staleReadText(read, scenario, context)),
        ...notes.map((note) => context.text(note)),
      ],
    ];
  }

  holdersBlock(scenario: ResolvedScenario, context: Context): Block {
    return [
      context.text(staleMessage('stale.holdersLabel')),
      this.twoHolders.slice(0, SHOWN_MAX).map((two) => {
        const [before, after] = [
          clientLabel(scenario, two.first.client),
          clientLabel(scenario, two.second.client),
        ];
        return oneLine(context.text(staleMessage('stale.holders', { ...two, before, after })));
      }),
    ];
  }

  document(scenario: ResolvedScenario): object {
    const staleReads = this.kept.map(({ verb, path, client, server, shown, missed, ...read }) => ({
      verb,
      path,
      client: clientLabel(scenario, client),
      server,
      askedMs: read.askedUs / 1_000,
      answeredMs: read.answeredUs / 1_000,
      afterSync: read.isAfterSync,
      found: shown,
      missed: {
        type: missed.type,
        path: missed.path,
        data: missed.data,
        zxid: zxidAsHex(missed.zxid),
        client: clientLabel(scenario, missed.client),
        server: missed.server,
        answeredMs: missed.answeredUs / 1_000,
      },
    }));
    const partyOf = ({ client, server, atUs }: Party) => ({
      client: clientLabel(scenario, client),
      server,
      atMs: atUs / 1_000,
    });
    const twoHolders = this.twoHolders.map(({ path, first, second }) => ({
      path,
      first: partyOf(first),
      second: partyOf(second),
    }));
    return { staleReads, staleReadCount: this.counts.plain + this.counts.afterSync, twoHolders };
  }
}

export function staleReadText(read: StaleRead, scenario: ResolvedScenario, context: Context): string {
  const [reader, writer] = [clientLabel(scenario, read.client), clientLabel(scenario, read.missed.client)];
  return oneLine(context.text(staleMessage('stale.read', { ...read, reader, writer })));
}
