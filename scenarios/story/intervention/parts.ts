/**
 * The arguments of interventions: how each part of the text becomes fields of a step, and back. Whether the
 * server exists or the number is allowed is checked later, with the step.
 */
import type { AuthoredTarget } from '../authored/values.ts';
import { readQuoted } from '../syntax/quoted.ts';
import type { InterventionThing } from '../../text/mistakes/interventions.ts';
import { readTarget, TARGET, writeTarget } from './targets.ts';

export type Fields = Readonly<Record<string, unknown>>;

/** A word of the text, and the fields that it sets. */
export interface Part {
  /** As help shows it. */
  readonly usage: string;
  /** Name of the part in an error when it is missing. */
  readonly thing: InterventionThing;
  /** The keys of a step that it sets. */
  readonly keys: readonly string[];
  /** The word that is meant if the line ends before this part. */
  readonly otherwise?: string;
  /** @returns Null if the word is something else. */
  readonly read: (word: string) => Fields | null;
  /** @returns No word if the fields do not mention it; null if no word can express them. */
  readonly write: (fields: Fields) => readonly string[] | null;
}

export const namesServers = ({ thing }: Part): boolean =>
  ['server', 'servers', 'link', 'pair', 'pairOrAll', 'direction', 'sides'].includes(thing);

interface Codec<Value> {
  readonly read: (word: string) => Value | null;
  readonly write: (value: Value) => string | null;
}

/** A part that is the value of one key. */
const valueOf = <Value>(key: string, usage: string, thing: InterventionThing, codec: Codec<Value>): Part => ({
  usage,
  thing,
  keys: [key],
  read: (text) => {
    const value = codec.read(text);
    return value === null ? null : { [key]: value };
  },
  write: ({ [key]: value }) => (value === undefined ? [] : inWords(codec.write(value as Value))),
});

const inWords = (text: string | null): readonly string[] | null => (text === null ? null : [text]);

/** @returns The same part of an object that lies below a key. */
export const within = (key: string, inner: Part): Part => ({
  ...inner,
  keys: [key],
  read: (text) => {
    const fields = inner.read(text);
    return fields === null ? null : { [key]: fields };
  },
  write: ({ [key]: fields = {} }) => inner.write(fields as Fields),
});

/** Texts of the story format, unchanged. */
const itself: Codec<unknown> = {
  read: (text) => (text.includes('"') ? null : text),
  write: (value) => (typeof value === 'string' && isBare(value) ? value : null),
};

/** Times may have a blank before their unit; interventions have none. */
const spaceless: Codec<unknown> = {
  ...itself,
  write: (value) => (typeof value === 'string' ? itself.write(value.replaceAll(/\s/g, '')) : null),
};

type Targets = AuthoredTarget | 'all' | readonly AuthoredTarget[];

/** `3`, `1,2`, `all`, `leader`. */
export const servers = (key: string): Part =>
  valueOf<Targets>(key, 'SERVERS', 'servers', {
    read: (text) => {
      if (text === 'all') return text;
      if (!text.includes(',')) return readTarget(text);
      const ids = text.split(/ ?, ?/).map(readTarget);
      return ids.every((id) => id !== null) ? ids : null;
    },
    write: (value) => {
      if (typeof value === 'object') return value.map(writeTarget).join(',');
      return value === 'all' ? value : writeTarget(value);
    },
  });

/** `4,5`; for a `reconfig` also `server.4=zoo4:2888:3888;2181`. */
export const memberList = (key: string): Part =>
  valueOf<readonly (number | string)[]>(key, 'IDS', 'ids', {
    read: (text) =>
      /^(?:\d+|[^,"]+=[^,"]+)(?:,(?:\d+|[^,"]+=[^,"]+))*$/.test(text) ? readMemberList(text) : null,
    write: (value) =>
      value.every((item) => /^(?:\d+|[^\s,"]+=[^\s,"]+)$/.test(String(item))) ? value.join(',') : null,
  });

export const readMemberList = (text: string): readonly (number | string)[] =>
  text.split(',').map((item) => (/^\d{1,9}$/.test(item) ? Number(item) : item));

/** `3`, `leader`. */
export const server = (key: string): Part =>
  valueOf<AuthoredTarget>(key, 'SERVER', 'server', { read: readTarget, write: writeTarget });

type Pair = readonly [AuthoredTarget, AuthoredTarget];

const LINK = new RegExp(`^(${TARGET})(?: ?([->]) ?| )(${TARGET})$`);

function readPair(word: string): { readonly pair: Pair; readonly isOneWay: boolean } | null {
  const [, from = '', way, to = ''] = LINK.exec(word) ?? [];
  const [first, second] = [readTarget(from), readTarget(to)];
  return first === null || second === null ? null : { pair: [first, second], isOneWay: way === '>' };
}

const writePair = ([from, to]: Pair, way: '-' | '>'): string => writeTarget(from) + way + writeTarget(to);

/** `1-3`, or `1>3` for one way. */
export const link = (key: string): Part => ({
  usage: 'A-B|A>B',
  thing: 'link',
  keys: [key, 'ways'],
  read: (text) => {
    const read = readPair(text);
    return read && { [key]: read.pair, ...(read.isOneWay ? { ways: 'one' } : {}) };
  },
  write: (fields) => [writePair(fields[key] as Pair, fields['ways'] === 'one' ? '>' : '-')],
});

/** `1-3`. */
export const pair = (key: string): Part =>
  valueOf<Pair>(key, 'A-B', 'pair', {
    read: (text) => {
      const read = readPair(text);
      return read === null || read.isOneWay ? null : read.pair;
    },
    write: (value) => writePair(value, '-'),
  });

/** `1-3`, `all`. */
export const pairOrAll = (key: string): Part => {
  const one = pair(key);
  return {
    ...one,
    usage: '[A-B|all]',
    otherwise: 'all',
    thing: 'pairOrAll',
    read: (text) => (text === 'all' ? { [key]: text } : one.read(text)),
    write: (fields) => (fields[key] === 'all' ? ['all'] : one.write(fields)),
  };
};

/** `1>3`: what 1 sends to 3. */
export const direction = (key: string): Part =>
  valueOf<Pair>(key, 'A>B', 'direction', {
    read: (text) => {
      const read = readPair(text);
      return read === null || text.includes('-') ? null : read.pair;
    },
    write: (value) => writePair(value, '>'),
  });

/** `1,2|3,4,5`. */
export const sides = (key: string): Part =>
  valueOf<readonly (readonly AuthoredTarget[])[]>(key, 'A,B|C,D,E', 'sides', {
    read: (text) => {
      const read = text.split(/ ?\| ?/).map((side) => side.split(/ ?, ?/).map(readTarget));
      return read.every((side) => side.every((one) => one !== null)) ? read : null;
    },
    write: (value) => value.map((side) => side.map(writeTarget).join(',')).join('|'),
  });

/** A text of the format: a name, a release. */
export const word = (key: string, usage: string, thing: InterventionThing): Part =>
  valueOf(key, usage, thing, itself);

/** Any text, in quotes if it needs them: `/a`, `"/a b"`. */
export const quotable = (key: string, usage: string, thing: InterventionThing): Part =>
  valueOf<string>(key, usage, thing, {
    read: (text) => readText(text) ?? null,
    write: (value) => (isBare(value) ? value : JSON.stringify(value)),
  });

export const name = (key: string): Part => word(key, 'NAME', 'name');
export const time = (key: string): Part => valueOf(key, 'TIME', 'time', spaceless);
/** `200ms`, `1ms..3ms`, `normal`. */
export const latency = (key: string): Part => valueOf(key, 'LATENCY|normal', 'latency', spaceless);

/** One of a few words that need no word before them. */
export const oneOf = (key: string, known: readonly string[]): Part =>
  valueOf<string>(key, known.join('|'), 'word', {
    read: (text) => (known.includes(text) ? text : null),
    write: (value) => value,
  });

/** `NONODE`, `OK,NODEEXISTS`. */
export const errors: Part = valueOf<string | readonly string[]>('error', 'ERROR', 'word', {
  read: (text) => (text.includes('"') ? null : text.includes(',') ? text.split(',') : text),
  write: (value) => (typeof value === 'string' ? value : value.length > 1 ? value.join(',') : null),
});

/** `sync,append`. */
export const operations: Part = valueOf<readonly string[]>('operations', 'OPERATION,…', 'operations', {
  read: (text) => (text.includes('"') ? null : text.split(',')),
  write: (value) => value.join(','),
});

export const integer = (key: string): Part =>
  valueOf<number>(key, 'N', 'integer', {
    read: (text) => (/^(0|[1-9]\d{0,14})$/.test(text) ? Number(text) : null),
    write: String,
  });

const DECIMAL = /^\d{1,9}(\.\d{1,9})?$/;

export const decimal = (key: string): Part =>
  valueOf<number>(key, 'NUMBER', 'number', {
    read: (text) => (DECIMAL.test(text) ? Number(text) : null),
    write: (value) => (DECIMAL.test(String(value)) ? String(value) : null),
  });

/** A message by its type: `commit`. */
export const messageType: Part = within(
  'message',
  valueOf<string>('type', 'MESSAGE', 'message', {
    read: (text) => (/^[a-zA-Z]+$/.test(text) ? text : null),
    write: (value) => value,
  }),
);

/** Fields that the message must have: `zxid=1.2 sid=3`. The only part that may be repeated. */
export const messageFields: Part = {
  usage: 'FIELD=VALUE …',
  thing: 'word',
  keys: ['message'],
  read: (text) => {
    const [, field, valueText = ''] = /^([a-zA-Z]+)=(.+)$/su.exec(text) ?? [];
    const value = readScalar(valueText);
    return field === undefined || field === 'type' || value === undefined
      ? null
      : { message: { [field]: value } };
  },
  write: ({ message = {} }) =>
    Object.entries(message as Fields).flatMap(([field, value]) =>
      field === 'type' || value === undefined ? [] : [`${field}=${writeScalar(value)}`],
    ),
};

/** `#2`: the second message that matches. */
export const nth: Part = valueOf<number>('nth', '#N', 'nth', {
  read: (text) => (/^#[1-9]\d{0,6}$/.test(text) ? Number(text.slice(1)) : null),
  write: (value) => `#${value}`,
});

/** A scalar as YAML reads it. Text that YAML would read as something else is quoted. */
function readScalar(text: string): string | number | boolean | null | undefined {
  if (text.startsWith('"')) return readQuoted(text);
  if (text.includes('"')) return undefined;
  if (text === 'null') return null;
  if (text === 'true' || text === 'false') return text === 'true';
  return /^-?(0|[1-9]\d{0,14})$/.test(text) && text !== '-0' ? Number(text) : text;
}

function writeScalar(value: unknown): string {
  if (typeof value !== 'string') return String(value);
  return isBare(value) && readScalar(value) === value ? value : JSON.stringify(value);
}

const isBare = (text: string): boolean => /^[^\s"\p{Cc}]+$/u.test(text);

/** `/a=1`, `/a="two words"`, `"/a=b"=1`: the path ends at the first `=` that is not within quotes. */
const ASSIGNMENT = /^("(?:[^"\\]|\\.)*"|[^="]*)=(.*)$/su;

const pathAnd = (valueKey: string): Part => ({
  usage: 'PATH=VALUE',
  thing: 'assignment',
  keys: ['path', valueKey],
  read: (text) => {
    const [, pathText = '', valueText = ''] = ASSIGNMENT.exec(text) ?? [];
    const [path, value] = [readText(pathText), readText(valueText)];
    return pathText === '' || path === undefined || value === undefined ? null : { path, [valueKey]: value };
  },
  write: ({ path, [valueKey]: value }) => {
    const valueText = String(value);
    const isBareValue = valueText === '' || isBare(valueText);
    return [`${writePath(path)}=${isBareValue ? valueText : JSON.stringify(valueText)}`];
  },
});

const writePath = (path: unknown): string => {
  const text = String(path);
  return isBare(text) && !text.includes('=') ? text : JSON.stringify(text);
};

export const assignment: Part = pathAnd('value');

/** New data of a znode. */
export const newData: Part = pathAnd('data');

/** A znode that is created, with or without data: `/a`, `/a=1`. */
export const znodeWithData: Part = {
  ...newData,
  usage: 'PATH[=VALUE]',
  thing: 'znode',
  read: (text) => {
    const path = readText(text);
    return path === undefined || path === '' || (path === text && path.includes('='))
      ? newData.read(text)
      : { path };
  },
  write: (fields) => (fields['data'] === undefined ? [writePath(fields['path'])] : newData.write(fields)),
};

/** A word that says yes: `ephemeral`. */
export const flag = (key: string): Part => ({
  usage: key,
  thing: 'word',
  keys: [key],
  read: (text) => (text === key ? { [key]: true } : null),
  // No is what is so without the word, but it is not the same text.
  write: ({ [key]: value }) => (value === undefined ? [] : value === true ? [key] : null),
});

/** A client by its number or its name. Names are in lower case, however they are typed. */
export const clientName: Part = valueOf<number | string>('by', 'CLIENT', 'name', {
  read: (text) =>
    /^(0|[1-9]\d{0,8})$/.test(text) ? Number(text) : text.includes('"') ? null : text.toLowerCase(),
  write: (value) => (isBare(String(value)) ? String(value) : null),
});

/** A client by its number, name or session. */
export const client = (key: string, usage = 'CLIENT'): Part =>
  valueOf<number | string>(key, usage, 'client', {
    read: (text) =>
      /^[1-9]\d{0,5}$/.test(text) ? Number(text) : itself.read(text) === null ? null : text.toLowerCase(),
    write: (value) => itself.write(String(value)),
  });

/** @returns Undefined if a quotation mark is misplaced. */
function readText(text: string): string | undefined {
  if (text.startsWith('"')) return readQuoted(text);
  return text.includes('"') ? undefined : text;
}
