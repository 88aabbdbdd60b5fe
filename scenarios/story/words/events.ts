/** What a step may wait for: the observations of the model and what the kernel does, each with the fields that `when` can ask about. */
import type { FieldTable } from '../shape/fields.ts';
import { eventTable } from './eventTables.ts';

export const eventKinds: readonly string[] = Object.keys(eventTable);

/** @returns The fields of an event that a story can ask about. */
export const eventFields = (kind: string): FieldTable => eventTable[kind]?.fields ?? {};

/** @returns Whether no process sees it: then there is no `by`. */
export const isSeenByNobody = (kind: string): boolean => eventTable[kind]?.seenBy === 'none';

/** @returns Whether clients see it: then `by` numbers clients. */
export const isSeenByClients = (kind: string): boolean => eventTable[kind]?.seenBy === 'client';
