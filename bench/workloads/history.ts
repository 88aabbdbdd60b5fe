/** A history of ten clients that write and read ten keys. It is linearizable. */
import { emptyOperation, type History, type Operation, STALE_MS } from '../../clients/history/operation.ts';

const CLIENTS = 10;
const KEYS = 10;

/** Each operation takes effect at its number; the requests and replies of ten operations overlap. */
export function clientHistory(count: number): History {
  const values = Array.from({ length: KEYS }, (): string | null => null);
  const operations = Array.from({ length: count }, (_, at): Operation => {
    const key = (at * 7 + ((at / KEYS) | 0) * 3) % KEYS;
    const isWrite = (at * 31) % 100 < 50;
    if (isWrite) values[key] = String(at);
    const value = values[key] ?? null;
    return {
      ...emptyOperation,
      line: at + 1,
      session: String(at % CLIENTS),
      verb: isWrite ? 'write' : 'read',
      key: `/${key}`,
      effect: isWrite ? 'write' : value === null ? 'absent' : 'read',
      value,
      from: at - ((at * 13) % 5),
      to: at + 0.5 + ((at * 17) % 4),
    };
  });
  operations.sort((a, b) => a.from - b.from);
  return {
    operations,
    hasTimes: true,
    mayHaveBegun: false,
    readsAreLinearizable: true,
    staleMs: STALE_MS,
  };
}
