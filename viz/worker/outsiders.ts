/** Real clients of a recording share one process, the relay. The page shows each of their sessions as a client of its own. */
import type { RelayCommand } from '../../model/client/relayMessages.ts';
import { noteRequests, requests } from '../../model/client/outcomes/requests.ts';
import type { ResolvedScenario } from '../../scenarios/story/resolve/resolved.ts';
import { beginRun } from '../../scenarios/run/run.ts';
import { type ProcessId, Trace, type TraceRow } from '../../sim/index.ts';
import { seenIn } from '../../sim/trace.ts';

export interface Outsiders {
  /** The relay, and the numbers after it. */
  readonly ids: readonly ProcessId[];
  /** @returns The row with the client in place of the relay. */
  readonly attributed: (row: TraceRow) => TraceRow;
}

/** Later sessions are shown as the last of these. */
const CLIENTS_MAX = 12;

/** Runs the recording once, because the first rows of a connection come before its session is known. @returns Null if it is no recording. */
export function outsidersOf(scenario: ResolvedScenario): Outsiders | null {
  if (scenario.run.inputs === undefined) return null;
  const run = beginRun(scenario, { isUnchecked: true });
  const trace = new Trace();
  run.world.trace = trace;
  run.advance(scenario.run.untilUs);
  const rows = [...trace.rows()];
  const relay = Math.max(...run.world.states().ids);
  const clients = clientsBySocket(rows, relay);
  const sockets = socketsByRow(rows, relay);
  return {
    ids: [...new Set([relay, ...clients.values()])].toSorted((a, b) => a - b),
    attributed(row) {
      const client = clients.get(sockets.get(row.i) ?? -1) ?? relay;
      if (client === relay) return row;
      return row.node === relay ? { ...row, node: client } : { ...row, peer: client };
    },
  };
}

function clientsBySocket(rows: readonly TraceRow[], relay: ProcessId): ReadonlyMap<number, ProcessId> {
  const view = requests.init();
  const clients = new Map<number, ProcessId>();
  for (const row of rows) {
    noteRequests(view, seenIn(row));
    for (const { caller } of view.latest)
      if (caller.process === relay && caller.client !== 0)
        clients.set(caller.id, Math.min(caller.client, relay + CLIENTS_MAX - 1));
  }
  return clients;
}

interface About {
  readonly socket?: number;
  readonly connection?: number;
  readonly command?: RelayCommand;
}

const aboutOf = ({ data }: TraceRow): About => (typeof data === 'object' && data !== null ? data : {});

/** Each event of the relay is about one socket; a row of a server is about that of its connection or its message. */
function socketsByRow(rows: readonly TraceRow[], relay: ProcessId): ReadonlyMap<number, number> {
  const own = rows.filter(({ node }) => node === relay);
  const byEvent = new Map<number, number>();
  const byConnection = new Map<number, number>();
  for (const row of own) {
    const { socket, command, connection = -1 } = aboutOf(row);
    const known = socket ?? command?.socket ?? byEvent.get(row.event) ?? byConnection.get(connection);
    if (known === undefined) continue;
    byEvent.set(row.event, known);
    if (connection >= 0) byConnection.set(connection, known);
  }
  const byRow = new Map<number, number>();
  for (const { i, event, msg } of own) {
    const socket = byEvent.get(event);
    if (socket === undefined) continue;
    byRow.set(i, socket);
    if (msg >= 0) byRow.set(msg, socket);
  }
  for (const row of rows) {
    const socket =
      row.peer === relay
        ? (byRow.get(row.msg) ?? byConnection.get(aboutOf(row).connection ?? -1))
        : undefined;
    if (socket !== undefined) byRow.set(row.i, socket);
  }
  return byRow;
}
