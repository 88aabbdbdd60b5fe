/** How long it takes to check a history of clients. */
import { checkHistory } from '../../clients/history/checkHistory.ts';
import { cpuSeconds } from '../measure.ts';
import { atMost, type Row, row } from '../row.ts';
import { scaled } from '../scale.ts';
import { clientHistory } from '../workloads/history.ts';

const ROUNDS = scaled(5);

export const history = (): readonly Row[] =>
  [1_000, 10_000, 100_000].map((count) => {
    const operations = clientHistory(scaled(count, 10));
    const seconds = Array.from({ length: ROUNDS }, () =>
      cpuSeconds(() => {
        if (!checkHistory(operations).isOk) throw new Error('this history is linearizable');
      }),
    );
    const target = count === 10_000 ? atMost(0.5) : null;
    return row(`${count.toLocaleString('en')} operations of 10 clients`, 's', seconds, target);
  });
