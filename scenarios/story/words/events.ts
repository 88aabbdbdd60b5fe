/** What a step may wait for: the observations of the model and what the kernel does, each with the fields that `when` can ask about. */
import type { FieldTable } from '../shape/fields.ts';
import { eventTable } from './eventTables.ts';

export const eventKinds: readonly string[] = Object.keys(eventTable);

const kindsByPlainName = new Map(
  Object.entries(eventTable).flatMap(([kind, { plainName }]) =>
    plainName === undefined ? [] : [[plainName, kind]],
  ),
);

/** @returns The kind of event that a story means by a word. */
export const eventNamed = (word: string): string => kindsByPlainName.get(word) ?? word;

/** What a story may write for an event. */
export const eventWords: readonly string[] = [...eventKinds, ...kindsByPlainName.keys()];

/** @returns The fields of an event that a story can ask about. */
export const eventFields = (word: string): FieldTable => eventTable[eventNamed(word)]?.fields ?? {};

/** @returns Whether no process sees it: then there is no `by`. */
export const isSeenByNobody = (kind: string): boolean => eventTable[kind]?.seenBy === 'none';

/** @returns Whether clients see it: then `by` numbers clients. */
export const isSeenByClients = (word: string): boolean => eventTable[eventNamed(word)]?.seenBy === 'client';

export const plainNameOf = (kind: string): string => eventTable[kind]?.plainName ?? kind;
