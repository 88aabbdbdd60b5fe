/** `docs/reference/events.md`: what a story can wait for, and what it can hold back. */
import type { EventRecord, FieldType } from '../../../model/server/field.ts';
import { eventGroups, messageRecords } from '../../../scenarios/story/words/eventRecords.ts';
import { table, wrap } from './markdown.ts';

const values: Readonly<Record<string, string>> = {
  server: 'server id',
  integer: 'whole number',
  zxid: "zxid: `'1.2'`, a number in code",
  boolean: '`true`, `false`',
  text: 'text',
};

function valuesOf(type: FieldType): string {
  if (typeof type === 'string') return values[type] ?? type;
  if ('orNull' in type) return `${valuesOf(type.orNull)}, \`null\``;
  return type.words.map((word) => `\`${word}\``).join(', ');
}

const ABOUT_BY = { client: ' `by` is the number of the client.', none: ' It has no `by`.' };

function section([name, { description, fields, plainName, seenBy }]: readonly [string, EventRecord]): string {
  const entries = Object.entries(fields);
  const asked = entries.flatMap(([key, field]) =>
    'type' in field ? wrap(`- \`${key}\`: ${field.meaning} (${valuesOf(field.type)})`, '  ') : [],
  );
  const others = entries.flatMap(([key, field]) =>
    'type' in field ? [] : `\`${key}${field.isOptional ? '?' : ''}\``,
  );
  const paragraphs = [
    `### ${plainName === undefined ? name : `${plainName} (${name})`}`,
    wrap(description + (seenBy === undefined ? '' : ABOUT_BY[seenBy])),
    [...asked, ...(others.length === 0 ? [] : [`- only in code: ${others.join(', ')}`])].join('\n'),
  ];
  return `${paragraphs.filter((text) => text !== '').join('\n\n')}\n`;
}

const events = Object.entries(eventGroups)
  .map(([heading, records]) => `## ${heading}\n\n${Object.entries(records).map(section).join('\n')}`)
  .join('\n');

const messages = Object.entries(messageRecords).map(section).join('\n');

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
The fields \`by\`, \`nth\` and \`event\` belong to \`when\` itself. Fields that are only in code
are in traces and in the data that a property watches; those with \`?\` may be absent. In code, a zxid is a number:
\`'1.2'\` is \`1 * 2 ** 32 + 2\`. A claim gets the \`by\` of a client as its story names it.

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
