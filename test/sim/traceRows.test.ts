import { expect, it } from 'vitest';
import { Trace, type TraceRow } from '../../sim/index.ts';

it('a trace returns each row as it was added, whether or not it shares its data with its cause', () => {
  const firstRow = 700;
  const rows: Omit<TraceRow, 'i' | 'msg'>[] = [];
  for (let index = 0; index < 10_000; index++) {
    const back = 1 + ((index * 7) % 50);
    const i = firstRow + index;
    rows.push({
      t: index * 1e8,
      node: index % 4_096,
      kind: ['send', 'deliver'][index % 3] ?? `kind ${index % 400}`,
      peer: 4_095 - (index % 4_096),
      cause: i - back,
      prevLocal: i - 1,
      event: index >> 1,
      data: index % 2 === 0 ? rows[index - back]?.data : { index },
    });
  }
  const trace = new Trace(firstRow);
  for (const { t, node, kind, peer, cause, prevLocal, event, data } of rows)
    trace.add(t, node, kind, peer, cause, prevLocal, event, data);
  expect([...trace.rows()].map(({ i: _i, msg: _msg, ...row }) => row)).toEqual(rows);
});
