/** The command `zablab check-history`. */
import { gzipSync } from 'node:zlib';
import { afterAll, describe, expect, it } from 'vitest';
import { folderWith, zablab } from '../../cli/terminal.ts';

const fresh = `{:process 0, :type :invoke, :f :write, :value 1}
{:process 0, :type :ok, :f :write, :value 1}
{:process :nemesis, :type :info, :f :start, :value nil}
{:process 1, :type :invoke, :f :read, :value nil}
{:process 1, :type :ok, :f :read, :value 1}
`;
const stale = fresh.replace(/1\}\n$/, 'nil}\n');

const folder = folderWith({
  'fresh.edn': fresh,
  'vector.edn.gz': gzipSync(`[${fresh.replaceAll('{:process', '#jepsen.history.Op{:time 5, :process')}]`),
  'keyed.edn': fresh.replaceAll(/:value (1|nil)\}(?=\n\{:process [01]|\n$)/g, ':value [7 $1]}'),
  'stale.edn': stale,
  'stale.log': stale
    .replace(/.*nemesis.*\n/, '')
    .replaceAll(
      /\{:process (\d), :type (\S+), :f (\S+), :value (\w+)\}/g,
      'INFO  jepsen.util - $1\t$2\t$3\t$4',
    ),
  'cut.edn': '{:process 0, :type :invoke',
  'txn.edn': '\n{:process 0, :type :invoke, :f :txn, :value []}\n{:process 0, :type :ok, :f :txn, :value []}',
  'reply.edn': '{:process 0, :type :ok, :f :read, :value nil}',
  'word.ndjson': '{"client": "a", "op": "put", "path": "/x", "from": 0}\n',
  'times.ndjson': '{"client": "a", "op": "set", "path": "/x", "value": "1", "from": 5, "to": 4}\n',
  'invented.ndjson': `{"client": 1, "op": "create", "path": "/a", "value": "1", "from": 0, "to": 1}
{"client": 1, "op": "get", "path": "/a", "value": "2", "from": 2, "to": 3}`,
  'empty.ndjson': '\n',
});
afterAll(() => folder.remove());
const check = (...typed: readonly string[]): ReturnType<typeof zablab> =>
  zablab(['check-history', ...typed], { directory: folder.path });

describe('zablab check-history', () => {
  it.each(['fresh.edn', 'vector.edn.gz', 'keyed.edn'])('%s: exit code 0', async (file) => {
    const { code, out, err } = await check(file);
    expect({ code, err }).toEqual({ code: 0, err: '' });
    expect(out).toContain('2 operations, 2 sessions, 1 key');
    expect(out).toMatch(/linearizable reads +holds/);
  });

  it.each(['stale.edn', 'stale.log'])('%s: exit code 1, and the operations that show it', async (file) => {
    const { code, out } = await check(file);
    expect(code).toBe(1);
    expect(out).toMatch(/linearizable reads +violated/);
    expect(out).toContain('line 1: client 0, write register "1"');
    expect((await check(file, '--reads', 'stale')).code).toBe(0);
  });

  it('prints one JSON document', async () => {
    const { out } = await check('stale.edn', '--json');
    expect(JSON.parse(out)).toMatchObject({ ok: false, operations: 2, sessions: 2, keys: 1 });
  });

  it.each([
    ['cut.edn', 'cut.edn:1:27: this is not EDN: expected a closing bracket, found the end of the file'],
    [
      'txn.edn',
      'txn.edn:2:1: cannot check the operation ":txn": expected :read, :write, :cas, :get, :put or :append',
    ],
    ['reply.edn', 'reply.edn:1:1: process 0 has no operation that this could end: expected :invoke'],
    ['word.ndjson', 'word.ndjson:1:23: op: unknown word "put"'],
    [
      'times.ndjson',
      'times.ndjson:1:75: to: the reply comes before the request: expected at least 5, found 4',
    ],
    ['empty.ndjson', 'empty.ndjson:1:1: expected a client history with at least one operation, found none'],
    ['none.edn', 'zablab: none.edn: no such file'],
  ])('%s: one line, exit code 2', async (file, line) => {
    const { code, out, err } = await check(file);
    expect({ code, out }).toEqual({ code: 2, out: '' });
    expect(err).toMatch(/^[^\n]+\n$/);
    expect(err).toContain(line);
  });
});

it('no order explains a value that was never written', async () => {
  const { code, out } = await check('invented.ndjson');
  expect(code).toBe(1);
  expect(out).toMatch(/sequential consistency +violated/);
});
