/** `docs/events.md`: what a story can wait for, and what it can hold back. */
import type { FieldTable, FieldType } from '../../../scenarios/story/shape/fields.ts';
import { eventFields, plainEventNames } from '../../../scenarios/story/words/events.ts';
import { eventHeadings, eventTexts, fieldTexts } from './eventTexts.ts';
import { messageFields } from '../../../scenarios/story/words/messages.ts';
import { messageTexts } from './messageTexts.ts';
import { table, wrap } from './markdown.ts';

const values: Readonly<Record<string, string>> = {
  server: 'server id',
  integer: 'whole number',
  zxid: "zxid: `'1.2'`",
  boolean: '`true`, `false`',
  text: 'text',
};

function valuesOf(type: FieldType): string {
  if (typeof type === 'string') return values[type] ?? type;
  if ('orNull' in type) return `${valuesOf(type.orNull)}, \`null\``;
  return Object.keys(type.words)
    .map((word) => `\`${word}\``)
    .join(', ');
}

/** @returns What a field means. */
const fieldText = (of: string, field: string): string | undefined =>
  fieldTexts[`${of}.${field}`] ?? fieldTexts[field];

const fieldList = (of: string, fields: FieldTable): string =>
  Object.entries(fields)
    .map(([field, type]) => wrap(`- \`${field}\`: ${fieldText(of, field)} (${valuesOf(type)})`, '  '))
    .join('\n');

const section = (heading: string, text: string, fields: string): string =>
  `### ${heading}\n\n${wrap(text)}${fields === '' ? '' : `\n\n${fields}`}\n`;

const plain: Readonly<Record<string, string>> = plainEventNames;

function eventSection([kind, text]: readonly [string, string]): string {
  const other = plain[kind];
  return section(other === undefined ? kind : `${other} (${kind})`, text, fieldList(kind, eventFields(kind)));
}

const headings: Readonly<Record<string, string>> = eventHeadings;

const events = Object.entries(eventTexts)
  .map((event) => {
    const heading = headings[event[0]];
    return (heading === undefined ? '' : `## ${heading}\n\n`) + eventSection(event);
  })
  .join('\n');

const messages = Object.entries(messageTexts)
  .map(([type, text]) => section(type, text, fieldList(type, messageFields(type))))
  .join('\n');

export const eventsPage = `# Events and messages

## How a story uses them

A step can wait for an event:

\`\`\`yml
- { after: stateChanged with to LEADING, kill: leader }
- { after: 2nd appended by 3, wait: 1ms, powerOff: 3 }
- { when: { event: appended, by: 3, nth: 2 }, pause: 3 } # the same, field by field
\`\`\`

\`by\` is the server that sees the event, \`2nd\` the second such event, and \`with\` compares fields.
An event with two names may be written either way; files that zablab writes use the one in brackets.
The fields \`by\`, \`nth\` and \`event\` belong to \`when\` itself.

${table(
  ['phase', 'what happens, in order'],
  [
    ['election', '`roundStarted`, `voteCompared`, `voteChanged`, `quorumSeen`, `stateChanged`'],
    ['discovery', '`leaderStarts`, `learnerRegistered`, `epochProposed`, `ackEpochSent`, `epochEstablished`'],
    [
      'synchronisation',
      '`syncDecided`, `syncReceived`, `newLeaderAckSent`, `leaderEstablished`, `learnerReady`',
    ],
    ['broadcast', '`proposed`, `appended`, `logSynced`, `ackSent`, `committed`, `applied`'],
  ],
)}

${events}
## Messages

A step can hold back a message: \`{ at: 5s, hold: [1, 2], message: { type: commit } }\`. These are
the types of messages, and their fields.

${messages}`;
