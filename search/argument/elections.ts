/** Why a server won an election: the field of its vote that decided, and where it had that value from. */
import { counterOf, type LogRecord } from '../../model/index.ts';
import { purposeOf } from '../../scenarios/run/logEntry.ts';
import { type Beaten, Elections } from '../../scenarios/run/narration/elections.ts';
import type { Line } from '../../scenarios/run/narration/line.ts';
import type { ProcessId } from '../../sim/index.ts';
import { syncBefore } from './lacking.ts';
import { originOf } from './origin.ts';
import type { Frame, Past } from './past.ts';
import { inTree, recordAt } from './places.ts';
import { type Statement, stated } from './step.ts';

export interface Victory {
  readonly server: ProcessId;
  readonly atUs: number;
  /** The first field in which the vote of the winner was better than that of each of its voters. Empty if it was alone, or was not the best. */
  readonly decidedBy: readonly Beaten['by'][];
  readonly statements: readonly Statement[];
  /** The origin of an epoch or a zxid with which the server won, although it had no write that the others lacked. */
  readonly surprise: Statement | null;
}

/** @param lines - The narration of the past. */
export function victoriesIn(past: Past, lines: Iterable<Line>): readonly Victory[] {
  const elections = new Elections();
  /** Those of the last victory, which also tell who has led after it without one. */
  let statements: Statement[] = [];
  return [...lines].flatMap((line): readonly Victory[] => {
    elections.note(line);
    const { node: server, row, atUs } = line;
    if (line.id === 'line.designatedRole' && line.params.leader === server)
      statements.push(stated('handedOver', { server, row: { t: atUs } }));
    const election =
      line.id === 'line.elected' && line.params.state === 'LEADING' ? elections.of(server) : null;
    if (election === null) return [];
    const { voters, beaten } = election;
    const reasons = beaten.map((one) => reasonOf(past, server, row, one));
    const won = stated('won', { server, row: { t: atUs }, voters }, { i: row });
    statements = [won, ...reasons.flatMap((one) => one.statements), ...weightless(past, server, row)];
    const surprise = reasons.find((one) => one.surprise !== null)?.surprise ?? null;
    return [{ server, atUs, decidedBy: beaten.map(({ by }) => by), statements, surprise }];
  });
}

/** A running voter of weight 0 loses, however good its vote is. */
function weightless(past: Past, winner: ProcessId, row: number): readonly Statement[] {
  const quorum = past.after(winner, row).memory?.voters.active;
  const servers = (quorum?.kind === 'hierarchical' ? quorum.groups : [])
    .flatMap(({ members }) => members)
    .filter(({ sid, weight }) => weight === 0 && sid !== winner && past.after(sid, row)?.memory)
    .map(({ sid }) => sid);
  return servers.length === 0 ? [] : [stated('weightless', { servers })];
}

function reasonOf(
  past: Past,
  server: ProcessId,
  row: number,
  beaten: Beaten,
): Pick<Victory, 'statements' | 'surprise'> {
  const { by: field, own: value, theirs } = beaten;
  const beat = stated('beat', beaten);
  const began = (id: ProcessId): number => past.last('roundStarted', id, row)?.i ?? row;
  const valueIn = ({ memory }: Frame) => (field === 'zxid' ? memory?.zxid : memory?.currentEpoch);
  const frame = past.after(server, began(server));
  const origin = originOf(past, past.changeOf(server, began(server), valueIn));
  if (field === 'leader' || origin === undefined || frame.memory === null || valueIn(frame) !== value)
    return { statements: [beat], surprise: null };
  const got = stated('gotValue', { server, field, value, origin }, origin);
  const { tree } = frame.memory;
  const isLacked = (record: LogRecord): boolean =>
    beaten.servers.some((id) => !inTree(past.after(id, began(id)), record));
  const hasMoreWrites = tree.history
    .toArray(0)
    .some((record) => purposeOf(record) === 'write' && isLacked(record));
  const record = field === 'zxid' ? recordAt(tree, value) : undefined;
  const isMark = field === 'zxid' && counterOf(value) === 0;
  const [emptyDiff] = beaten.servers
    .flatMap((id) => (isMark && syncBefore(past, id, began(id))) || [])
    .filter(
      ({ data }) =>
        data.mode === 'DIFF' &&
        data.committed + data.outstanding === 0 &&
        data.peerZxid === Math.max(...theirs),
    );
  const notes = [
    isMark && stated('noWrite', { zxid: value }),
    record && !hasMoreWrites && stated('notOfData', { record }),
    emptyDiff && stated('keptZxid', { sync: emptyDiff }, emptyDiff),
  ].filter((one) => typeof one === 'object');
  // A story that gives a server its first disk has chosen the winner.
  return { statements: [beat, got, ...notes], surprise: hasMoreWrites || origin.isFirstStart ? null : got };
}
