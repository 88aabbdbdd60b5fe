/**
 * What the operations of many clients cost, with all that is checked. An operation is seven events of the kernel, which limit it; recording what
 * clients see costs as much again, because each event then writes its rows.
 */
import { checkHistory, HistoryRecorder } from '../../scenarios/index.ts';
import type { ZabRun } from '../../scenarios/runWith.ts';
import { Trace } from '../../sim/index.ts';
import { measureInTurns } from '../measure.ts';
import { atLeast, type Row, row } from '../row.ts';
import { askAll, CLIENTS, connectedClients, scenario, SERVERS } from '../workloads/clients.ts';

/** Requests of a client under way at once. */
const EACH = 10;
const TIMES = 100;
const ROUNDS = 5;

function askOften(run: ZabRun): void {
  for (let time = 0; time < TIMES; time++) askAll(run, EACH);
}

/** Keeps nothing but the history of the clients. */
class ClientRows extends Trace {
  private readonly recorder = new HistoryRecorder(scenario);

  override add(...[t, node, kind, peer, cause, prevLocal, event, data]: Parameters<Trace['add']>): void {
    if (node > SERVERS)
      this.recorder.add({ i: 0, t, node, kind, peer, cause, prevLocal, event, msg: -1, data });
  }

  history(): ReturnType<HistoryRecorder['history']> {
    return this.recorder.history();
  }
}

export function clients(): readonly Row[] {
  const rates = measureInTurns(
    {
      properties: {
        count: CLIENTS * EACH * TIMES,
        prepare: () => {
          const run = connectedClients();
          return () => askOften(run);
        },
      },
      history: {
        count: CLIENTS * EACH * TIMES,
        prepare: () => {
          const run = connectedClients();
          return () => {
            const recorder = new ClientRows();
            run.world.trace = recorder;
            askOften(run);
            if (!checkHistory(recorder.history()).isOk) throw new Error('guarantees hold here');
          };
        },
      },
    },
    ROUNDS,
  );
  return [
    row('with the properties of the servers', 'operations/s', rates.properties),
    row('and what the clients saw is checked', 'operations/s', rates.history, atLeast(50_000)),
  ];
}
