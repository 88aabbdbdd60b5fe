/** The messages that a step may hold, each with the fields it can choose by. */
import type { FieldTable } from '../shape/fields.ts';
import { messageTable } from './eventTables.ts';

export const messageTypes: readonly string[] = Object.keys(messageTable);

/** @returns The fields of a message by which a story can choose it. */
export const messageFields = (type: string): FieldTable => messageTable[type]?.fields ?? {};
