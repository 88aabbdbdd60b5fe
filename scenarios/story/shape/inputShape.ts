/** The shape of what came from outside in a recorded run. */
import { SERVER_ID_MAX } from '../words/vocabulary.ts';
import { integer, record, text } from './shape.ts';

/** A client sends at most this much at once: one read of a socket. */
const BYTES_TEXT_MAX = 2_000_000;

export const inputShape = record(
  {
    t: integer(0),
    behind: integer(0),
    connection: integer(1),
    server: integer(0, SERVER_ID_MAX),
    bytes: text(BYTES_TEXT_MAX),
    closed: { kind: 'boolean' },
    expire: text(18, 3),
    do: { kind: 'anyText' },
    tick: integer(0),
    clocks: integer(0),
  },
  ['t'],
  {
    oneOf: [{ role: 'input', keys: ['bytes', 'closed', 'expire', 'do', 'tick', 'clocks'] }],
    goesWith: { connection: ['bytes', 'closed', 'expire'], server: ['bytes', 'expire'] },
    demands: { bytes: ['server'], expire: ['server'], server: ['connection'], closed: ['connection'] },
  },
);
