import { expect, it } from 'vitest';
import { Trace } from '../../sim/index.ts';

it('a trace returns each row as it was added, whether or not it shares its data with its cause', () => {
  const firstRow = 700;
  const rows = [];
  for (let index = 0; index < 10_000; index++) {
    const back = 1 + ((index * 7) % 50);
    const i = firstRow + index;
    rows.push({
      t: index * 1e8,
      node: index % 4_096,
      kind: ['send', 'deliver', `kind ${index % 400}`][index % 3],
      peer: 4_095 - (index % 4_096),
      cause: i - back,
      prevLocal: i - 1,
      event: index >> 1,
      data: index % 2 === 0 ? rows[index - back]?.data : { index },
    });
  }
  const trace = new Trace(firstRow);
  for (const row of rows) trace.add(...Object.values(row));
  expect([...trace.rows()].map(({ i: _i, msg: _msg, ...row }) => row)).toEqual(rows);
});
