/**
 * How an event or a message is declared: one record, with its description and fields. Its type follows from the record, and so do the
 * words that stories may use and `docs/reference/events.md`. The model imports only the types, so a run loads no record.
 */
import type { Zxid } from '../zxid.ts';

/** What a field may hold. `server`: an id; `zxid`: as people write it; words: one of these. */
export type ValueType =
  'server' | 'integer' | 'zxid' | 'boolean' | 'text' | { readonly words: readonly string[] };

/** As a `ValueType`, or null. */
export type FieldType = ValueType | { readonly orNull: ValueType };

/** A field that a story can ask about. `value` exists only as a type. */
export interface Asked<Value, Type extends FieldType = FieldType> {
  readonly type: Type;
  readonly meaning: string;
  readonly value?: Value;
}

/** A field that only code reads. */
export interface Data<Value, IsOptional extends boolean = boolean> {
  readonly isOptional: IsOptional;
  readonly value?: Value;
}

export const serverId = (meaning: string): Asked<number, ValueType> => ({ type: 'server', meaning });
export const integer = (meaning: string): Asked<number, ValueType> => ({ type: 'integer', meaning });
export const transaction = (meaning: string): Asked<Zxid, ValueType> => ({ type: 'zxid', meaning });
export const flag = (meaning: string): Asked<boolean, ValueType> => ({ type: 'boolean', meaning });
export const text = (meaning: string): Asked<string, ValueType> => ({ type: 'text', meaning });

export const oneOf = <const Word extends string>(
  words: readonly Word[],
  meaning: string,
): Asked<Word, ValueType> => ({
  type: { words },
  meaning,
});

export const orNull = <Value>({ type, meaning }: Asked<Value, ValueType>): Asked<Value | null> => ({
  type: { orNull: type },
  meaning,
});

/** For a value that does not fit on a line. */
export const data = <Value>(): Data<Value, false> => ({ isOptional: false });
export const optional = <Value>(): Data<Value, true> => ({ isOptional: true });

export interface MessageRecord {
  readonly description: string;
  readonly fields: Readonly<Record<string, Asked<unknown> | Data<unknown>>>;
}

export interface EventRecord extends MessageRecord {
  /** Whom `by` numbers; by default, servers. */
  readonly seenBy?: 'client' | 'none';
}

export type Events = Readonly<Record<string, EventRecord>>;
export type Messages = Readonly<Record<string, MessageRecord>>;

type ValueOf<Field> = Field extends { readonly value?: infer Value } ? Value : never;
type Optional = { readonly isOptional: true };

type Values<Fields> = {
  readonly [Name in keyof Fields as Fields[Name] extends Optional ? never : Name]: ValueOf<Fields[Name]>;
} & {
  readonly [Name in keyof Fields as Fields[Name] extends Optional ? Name : never]?: ValueOf<Fields[Name]>;
};

/** One object type, so that an editor shows the fields. */
type Flat<Parts> = { [Name in keyof Parts]: Parts[Name] } & {};

type UnionOf<Records extends Messages, Tag extends string> = {
  [Name in keyof Records]: Flat<{ readonly [One in Tag]: Name } & Values<Records[Name]['fields']>>;
}[keyof Records];

export type ObservationOf<Records extends Events> = UnionOf<Records, 'kind'>;
export type MessageOf<Records extends Messages> = UnionOf<Records, 'type'>;
