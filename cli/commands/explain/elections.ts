/** Why each leader of a run won its election, as rows of a table and as JSON. */
import { moment } from '../../../scenarios/text/format.ts';
import { UNWATCHED } from '../../../scenarios/run/checkingOnly.ts';
import { victoriesOf } from '../../../search/explain/victories.ts';
import type { PreparedRun } from '../../stories/prepareRun.ts';
import { withWholeValues } from '../../output/report/argument.ts';
import type { Context } from '../../terminal/context.ts';
import { oneLine } from '../../terminal/oneLine.ts';
import type { Block } from '../../terminal/table.ts';
import { explainMessage } from './texts.ts';

const FIELDS = { peerEpoch: 'epoch', zxid: 'zxid', leader: 'id' } as const;

export function electionsOf({ resolved, begin }: PreparedRun, context: Context) {
  const { victories, cutAtUs } = victoriesOf(resolved, begin({ ...UNWATCHED, stopsLoops: true }));
  const told = victories.map((one) => ({
    ...one,
    texts: one.statements.map(({ text }) => text[context.language]),
  }));
  const label = (number: number | null): string => context.text(explainMessage('election.label', { number }));
  const notes = [
    ...(cutAtUs === null ? [] : [explainMessage('election.leftOut', { at: moment(cutAtUs) })]),
    ...(cutAtUs === null && told.length === 0 ? [explainMessage('election.none')] : []),
  ];
  const blocks: readonly Block[] = [
    ...told.map(({ texts }, at): Block => [label(at + 1), texts.map(oneLine).map(withWholeValues)]),
    [label(null), notes.map((note) => context.text(note))],
  ];
  const elections = told.map(({ server, atUs, decidedBy, texts }) => ({
    winner: server,
    atMs: atUs / 1_000,
    decidedBy: decidedBy.map((field) => FIELDS[field]),
    statements: texts,
  }));
  return { blocks, fields: { elections } };
}
