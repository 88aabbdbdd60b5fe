/** Requests by click: the words that `--do` reads, and which clients can send them. */
import { describe, expect, it } from 'vitest';
import { readIntervention } from '../../api/index.ts';
import {
  askingClients,
  canAsk,
  newClientName,
  requestNames,
  requestWords,
} from '../../viz/experiment/faults/clientRequests.ts';
import { idleClient } from '../../viz/trace/clientView.ts';

const form = { client: 'alice', path: '/a=b', data: 'two "words"', isEphemeral: false };

describe('a request by click', () => {
  it.each(requestNames)('%s is read as it was meant', (name) => {
    const step = readIntervention(`1s ${requestWords(name, form, 2)}`);
    const path = { path: '/a=b', by: 'alice', through: 2 };
    expect(step).toEqual({
      at: '1s',
      ...{
        create: { create: { ...path, data: 'two "words"' } },
        set: { set: { ...path, data: 'two "words"' } },
        get: { get: path },
        getAndWatch: { get: { ...path, watch: true } },
        syncAndGet: { get: { ...path, sync: true } },
        delete: { delete: path },
      }[name],
    });
  });

  it('of a client that is connected leaves it where it is', () => {
    expect(requestWords('create', { ...form, path: '/a', data: '1', isEphemeral: true }, null)).toBe(
      'create /a=1 ephemeral by alice',
    );
  });

  it('needs the path of a znode; the root is neither created nor deleted', () => {
    const allowed = (path: string) => requestNames.filter((name) => canAsk(name, { ...form, path }));
    for (const path of ['/a/b', '/host,16020,1', '/服务', '/a b'])
      expect(allowed(path)).toEqual(requestNames);
    expect(allowed('/')).toEqual(['set', 'get', 'getAndWatch', 'syncAndGet']);
    for (const path of ['', 'a', '/a/', '//a', '/a/../b']) expect(allowed(path), path).toEqual([]);
  });
});

it('the clients of the selected server come first, then a new one; dead ones and numbers do not ask', () => {
  const at = (server: number) => ({ link: { connection: 1, server, isOpen: true } });
  const clients = [
    idleClient(4, 1),
    { ...idleClient(5, 'alice'), ...at(1) },
    { ...idleClient(6, 'bob'), ...at(2) },
    { ...idleClient(7, 'carol'), condition: 'dead' as const },
  ];
  expect(askingClients(clients, 2)).toEqual(['bob', 'dave', 'alice']);
  expect(askingClients([], 2)).toEqual(['alice']);
  expect(newClientName(clients)).toBe('dave');
});
