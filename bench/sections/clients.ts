/**
 * What the operations of many clients cost, with all that is checked. An operation is seven events of the kernel, which limit it; recording what
 * clients see and checking it adds another half.
 */
import { checkHistory } from '../../clients/history/checkHistory.ts';
import { HistoryRecorder } from '../../clients/history/recordHistory.ts';
import type { ZabRun } from '../../scenarios/run/runWith.ts';
import { Trace } from '../../sim/index.ts';
import { cpuSeconds } from '../measure.ts';
import { atLeast, type Row, row } from '../row.ts';
import { scaled } from '../scale.ts';
import { askAll, CLIENTS, connectedClients, scenario, SERVERS } from '../workloads/clients.ts';

/** Requests of a client under way at once. */
const EACH = 10;
const TIMES = scaled(100);
const ROUNDS = scaled(7);

function askOften(run: ZabRun): void {
  for (let time = 0; time < TIMES; time++) askAll(run, EACH);
}

/** Keeps nothing but the history of the clients. */
class ClientRows extends Trace {
  private readonly recorder = new HistoryRecorder(scenario);

  override add(
    t: number,
    node: number,
    kind: string,
    peer: number,
    cause: number,
    prevLocal: number,
    event: number,
    data: unknown,
  ): void {
    if (node > SERVERS)
      this.recorder.add({ i: 0, t, node, kind, peer, cause, prevLocal, event, msg: -1, data });
  }

  history(): ReturnType<HistoryRecorder['history']> {
    return this.recorder.history();
  }
}

function askAndCheck(run: ZabRun): void {
  const recorder = new ClientRows();
  run.world.trace = recorder;
  askOften(run);
  if (!checkHistory(recorder.history()).isOk) throw new Error('guarantees hold here');
}

/** No collection is forced between rounds, as in a campaign: it would discard the compiled code of the checkers. */
function ratesOf(work: (run: ZabRun) => void): readonly number[] {
  const rates = Array.from({ length: ROUNDS + 1 }, () => {
    const run = connectedClients();
    return (CLIENTS * EACH * TIMES) / cpuSeconds(() => work(run));
  });
  return rates.slice(1);
}

export const clients = (): readonly Row[] => [
  row('with the properties of the servers', 'operations/s', ratesOf(askOften)),
  row('and what the clients saw is checked', 'operations/s', ratesOf(askAndCheck), atLeast(50_000)),
];
