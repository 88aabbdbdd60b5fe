/** What stories may ask of events and messages, without the descriptions. Bundles have only these values (`tools/build/asData.ts`). */
import type { EventRecord, MessageRecord } from '../../../model/server/field.ts';
import * as recovery from '../../../model/server/recoveryObservation.ts';
import type { FieldTable } from '../shape/fields.ts';
import { eventRecords, messageRecords } from './eventRecords.ts';

type Entry = Omit<EventRecord, 'description' | 'fields'> & { readonly fields: FieldTable };

function entryOf(record: MessageRecord): Entry {
  const { description: _, fields, ...rest } = record;
  const asked = Object.entries(fields).flatMap(([name, field]) =>
    'type' in field ? [[name, field.type] as const] : [],
  );
  return { ...rest, fields: Object.fromEntries(asked) };
}

const tableOf = (records: Readonly<Record<string, MessageRecord>>): Readonly<Record<string, Entry>> =>
  Object.fromEntries(Object.entries(records).map(([name, record]) => [name, entryOf(record)]));

export const eventTable = tableOf(eventRecords);
export const messageTable = tableOf(messageRecords);

export const syncModes: readonly string[] = recovery.syncModes;
export const syncRules: readonly string[] = recovery.syncRules;
