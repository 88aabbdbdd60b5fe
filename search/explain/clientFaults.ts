/** What the clients of a recording saw around the faults that hit them. Their bugs violate no property of the servers. */
import type { ClientDisturbed } from '../../model/server/sessions/observation.ts';
import { Trace } from '../../sim/index.ts';
import type { Line } from '../../scenarios/run/narration/line.ts';
import { narrateAll } from '../../scenarios/run/narration/narrate.ts';
import { RequestLog } from '../../scenarios/run/requestLog.ts';
import { beginRun } from '../../scenarios/run/run.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { resolveScenario } from '../../scenarios/story/resolve/resolve.ts';

/** Lines about clients before and after each fault. */
const [BEFORE, AFTER] = [3, 14];
const LINES_MAX = 80;

/** @returns Nothing if no fault has hit a client. */
export function clientFaultLines(story: Scenario): readonly Line[] {
  const resolved = resolveScenario(story);
  const lastServer = Math.max(...resolved.run.ensemble.servers.map(({ id }) => id));
  const log = new RequestLog(lastServer);
  const run = beginRun(resolved, { properties: [log.watcher], isUnchecked: true });
  const trace = new Trace();
  run.world.trace = trace;
  run.advance(resolved.run.untilUs);
  if (log.faults.length === 0) return [];
  const rows = [...trace.rows()];
  const commits = log.requests.flatMap((write): readonly Line[] => {
    const { client, operation, path, proposal, reply } = write;
    if (reply !== null || proposal === null || !log.isApplied(write)) return [];
    const { zxid } = proposal;
    const row = rows.find(({ kind, data }) => kind === 'applied' && (data as { zxid: number }).zxid === zxid);
    const [change] = log.changesOf(write);
    const params = {
      client,
      operation,
      path: change !== undefined && 'path' in change ? change.path : path,
      zxid,
    };
    return row === undefined
      ? []
      : [{ id: 'line.unansweredCommitted', params, row: row.i, atUs: row.t, node: row.node, weight: 'key' }];
  });
  const ofClients = [...narrateAll(resolved, rows)].filter(
    ({ weight, node, id }) =>
      weight === 'key' && (node > lastServer || /^told\.|^line\.(?:lag|killed|paused)/.test(id)),
  );
  const lines = [...ofClients, ...commits].toSorted((a, b) => a.row - b.row);
  const faults = lines.flatMap(({ id, params }, index) =>
    id === 'line.clientDisturbed' && (params as Pick<ClientDisturbed, 'fault'>).fault !== 'move'
      ? [index]
      : [],
  );
  return lines
    .filter((_line, index) => faults.some((fault) => index >= fault - BEFORE && index <= fault + AFTER))
    .slice(-LINES_MAX);
}
