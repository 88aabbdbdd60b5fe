/** A transaction in a few characters, for pictures of logs. The same in each language. */
import type { LogRecord } from '../../model/index.ts';
import type { TransactionBody } from '../../model/znodes/tree/transaction.ts';
import { textOf } from '../../model/znodes/wire/utf8.ts';

export interface LogEntry {
  /** `red`, `x=1`, `+lock`, `−lock`. Empty if it changes no znode, as when a session is opened. */
  readonly label: string;
  /** The znode that gets data, and that data; null if none does. */
  readonly written: { readonly path: string; readonly value: string } | null;
}

const LABEL_MAX = 10;
const VALUE_MAX = 40;

export function logEntryOf({ txn }: Pick<LogRecord, 'txn'>): LogEntry {
  if (txn.type === 'set') return writing(txn.path, txn.value);
  return txn.type === 'service' ? entryOfBody(txn.body) : changing('');
}

/** What to call an entry that has no label. */
export type Purpose = 'createSession' | 'closeSession' | 'refused' | 'write';

export function purposeOf({ txn }: LogRecord): Purpose {
  const { type } = txn.type === 'service' ? txn.body : txn;
  if (type === 'createSession' || type === 'closeSession') return type;
  return logEntryOf({ txn }).label === '' ? 'refused' : 'write';
}

function entryOfBody(body: TransactionBody): LogEntry {
  switch (body.type) {
    case 'create':
    case 'create2':
    case 'createContainer':
    case 'createTTL': {
      const value = dataOf(body);
      const isEphemeral = 'isEphemeral' in body && body.isEphemeral;
      return value === '' || isEphemeral ? changing(`+${shortName(body.path)}`) : writing(body.path, value);
    }
    case 'setData':
      return writing(body.path, dataOf(body));
    case 'delete':
    case 'deleteContainer':
      return changing(`−${shortName(body.path)}`);
    case 'closeSession':
      return changing(body.paths[0] === undefined ? '' : `−${shortName(body.paths[0])}`);
    case 'createSession':
    case 'error':
    case 'check':
      return changing('');
    default:
      return changing(body.type);
  }
}

const dataOf = ({ data }: { readonly data: string | null }): string =>
  textOf((data ?? '').slice(0, 4 * VALUE_MAX));

const changing = (label: string): LogEntry => ({ label: shortened(label, LABEL_MAX), written: null });

/** A word stands for itself; a number needs the name of its znode. */
export function writing(path: string, value: string): LogEntry {
  const isClear = /^\p{L}/u.test(value) || path === `/${value}`;
  const label = isClear ? value : `${shortened(shortName(path), LABEL_MAX - 3)}=${value}`;
  return { label: shortened(label, LABEL_MAX), written: { path, value: shortened(value, VALUE_MAX) } };
}

/** @returns The last part of a path, without the zeros of a sequence number. */
const shortName = (path: string): string => withoutZeros(path.slice(path.lastIndexOf('/') + 1)) || '/';

export const withoutZeros = (path: string): string =>
  path.replace(/\d{10}$/, (digits) => String(Number(digits)));

/** @returns At most this many characters, on one line. */
export function shortened(text: string, max: number): string {
  const signs = Array.from(text.slice(0, 2 * max + 2).replaceAll(/\p{C}/gu, '·'));
  return signs.length > max ? `${signs.slice(0, max - 1).join('')}…` : signs.join('');
}
