/** The lines in which the steps of a story take effect. Each step of a shrunk story is needed, so each is a cause. */
import type { ClientCommand } from '../../model/client/command.ts';
import type { StartArgument } from '../../model/configuration/configuration.ts';
import type { Fault, TraceRow } from '../../sim/index.ts';
import type { Line } from '../../scenarios/run/narration/line.ts';
import { clientLabel } from '../../scenarios/run/narration/processes.ts';
import { subjectOf } from '../../scenarios/run/narration/routine.ts';
import type { ResolvedScenario } from '../../scenarios/story/resolve/resolved.ts';

/** Of a story with more, the causes have only the last few faults. */
const LINES_MAX = 40;
const FAULTS_OF_MANY = 10;

/** What a client does first about a step that is no request for a znode. */
const OF_CLIENTS = ['command', 'clientAsks', 'clientFails', 'clientDisturbed'];

/** @returns In the order of the run. The starts with which it begins are left out. */
export function stepLines(
  scenario: ResolvedScenario,
  rows: readonly TraceRow[],
  lines: ReadonlyMap<number, Line>,
): readonly Line[] {
  const faults: Line[] = [];
  const requests: Line[] = [];
  /** The client of each step on which it has not acted yet. */
  const waiting: number[] = [];
  for (const row of rows) {
    const { kind, node, data, i, t: atUs } = row;
    const line = lines.get(i);
    if (line !== undefined && (kind === 'messageHeld' || line.id === 'line.waited')) faults.push(line);
    if (line !== undefined && OF_CLIENTS.includes(kind) && waiting.includes(node)) {
      waiting.splice(waiting.indexOf(node), 1);
      requests.push(line);
    }
    if (kind !== 'fault') continue;
    const fault = data as Fault;
    if (fault.kind === 'command') {
      const command = fault.command as ClientCommand;
      const [request] = command.do === 'ask' ? command.requests : [];
      const process = Number(fault.process);
      if (request === undefined) waiting.push(process);
      else {
        const params = { client: clientLabel(scenario, process), request };
        requests.push({ id: 'told.requestMade', params, row: i, atUs, node: process, weight: 'key' });
      }
    } else if (fault.kind !== 'start' || atUs > 0) {
      const told =
        'process' in fault && line?.weight !== 'key' ? lines.get(effectOf(rows, row, fault.process)) : line;
      if (told !== undefined)
        faults.push({ ...withArgument(told, fault), node: told.node || subjectOf(told) || 0 });
    }
  }
  const all = [...faults, ...requests];
  return (all.length > LINES_MAX ? faults.slice(-FAULTS_OF_MANY) : all).toSorted((a, b) => a.row - b.row);
}

/** @returns The row in which the kernel carries out a fault of a process, without the stop and the start around a change of its disk; −1 if it has done nothing. */
function effectOf(rows: readonly TraceRow[], { i, event }: TraceRow, process: unknown): number {
  let last = -1;
  for (let at = i + 1; rows[at]?.event === event && rows[at]?.kind !== 'fault'; at++)
    if (rows[at]?.node === process && rows[last]?.kind !== 'diskFault') last = at;
  return last;
}

/** A start with another list of members or another release says so. */
function withArgument(line: Line, fault: Fault): Line {
  const { zooCfg, release } = ('argument' in fault ? (fault.argument ?? {}) : {}) as StartArgument;
  if (line.id !== 'line.booted' || (zooCfg?.servers ?? release) === undefined) return line;
  const members = zooCfg?.servers?.map(({ id }) => id) ?? null;
  return {
    ...line,
    id: 'explained.startsWith',
    params: { server: line.node, members, release: release ?? null },
  };
}
