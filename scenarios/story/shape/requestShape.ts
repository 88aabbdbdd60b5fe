/** The shapes of what clients ask for. */
import { data, either, integer, record, word, znode } from './shape.ts';
import { CLIENTS_MAX, SERVER_ID_MAX, symbolicTargets } from '../words/vocabulary.ts';

const asked = {
  through: either(integer(0, SERVER_ID_MAX), word('word', [...symbolicTargets, 'any'])),
  client: integer(1, CLIENTS_MAX),
};

const session = word('word', ['own', 'kept']);

export const requestShapes = {
  write: record(
    {
      path: znode,
      value: either(data, integer(Number.MIN_SAFE_INTEGER)),
      ...asked,
      count: integer(1, 1_000_000),
      session,
      window: integer(1, 10_000),
    },
    ['path', 'value'],
  ),
  read: record({ path: znode, ...asked, session }, ['path']),
  sync: record({ ...asked, session }, []),
  open: record(asked, []),
  close: record(asked, []),
};
