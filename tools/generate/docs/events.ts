/** `docs/reference/events.md`: what a story can wait for, and what it can hold back. */
import type { EventRecord, FieldType } from '../../../model/server/field.ts';
import { oldNames } from '../../../scenarios/story/oldNames.ts';
import { eventGroups, messageRecords } from '../../../scenarios/story/words/eventRecords.ts';
import { table, wrap } from './markdown.ts';

const values: Readonly<Record<string, string>> = {
  server: 'server id',
  integer: 'whole number',
  zxid: 'zxid',
  boolean: '`true` or `false`',
  text: 'text',
};

function valuesOf(type: FieldType): string {
  if (typeof type === 'string') return values[type] ?? type;
  if ('orNull' in type) return `${valuesOf(type.orNull)}, or \`null\``;
  return type.words.map((word) => `\`${word}\``).join(', ');
}

/** The meaning of a field, and its values unless the meaning names them all. */
function described(meaning: string, type: FieldType): string {
  const namesAll =
    typeof type !== 'string' &&
    'words' in type &&
    type.words.every((word) => meaning.includes(`\`${word}\``));
  return namesAll ? meaning : `${meaning} (${valuesOf(type)})`;
}

const ABOUT_BY = {
  client: ' For this event, `by` is the client.',
  none: ' This event belongs to no server, so it has no `by`.',
};

/** @returns The fields that a story can wait for, each with its description. */
const askedOf = ({ fields }: EventRecord): readonly (readonly [key: string, text: string])[] =>
  Object.entries(fields).flatMap(([key, field]) =>
    'type' in field ? [[`\`${key}\``, described(field.meaning, field.type)] as const] : [],
  );

const allAsked = [...Object.values(eventGroups), messageRecords].flatMap((records) =>
  Object.values<EventRecord>(records).flatMap(askedOf),
);
const uses = (field: readonly string[]): number =>
  allAsked.filter((one) => one.join() === field.join()).length;
/** If a field has several frequent meanings, this has the most frequent one. */
const common = new Map(
  allAsked
    .filter((field) => uses(field) > 3)
    .sort((a, b) => a[0].localeCompare(b[0], 'en') || uses(a) - uses(b)),
);

function section([name, record]: readonly [string, EventRecord]): string {
  const { description, fields, seenBy } = record;
  const own = askedOf(record).filter(([key, text]) => common.get(key) !== text);
  const shared = askedOf(record).flatMap(([key, text]) => (common.get(key) === text ? key : []));
  const others = Object.entries(fields).flatMap(([key, field]) =>
    'type' in field ? [] : `\`${key}${field.isOptional ? '?' : ''}\``,
  );
  const paragraphs = [
    `### ${name}`,
    wrap(description + (seenBy ? ABOUT_BY[seenBy] : '')),
    [
      ...(shared.length === 0 ? [] : [`- [common](#common-fields): ${shared.join(', ')}`]),
      ...own.map(([key, text]) => wrap(`- ${key}: ${text}`, '  ')),
      ...(others.length === 0 ? [] : [`- fields that only code can read: ${others.join(', ')}`]),
    ].join('\n'),
  ];
  return `${paragraphs.filter((text) => text !== '').join('\n\n')}\n`;
}

const events = Object.entries(eventGroups)
  .map(([heading, records]) => `## ${heading}\n\n${Object.entries(records).map(section).join('\n')}`)
  .join('\n');

const messages = Object.entries(messageRecords).map(section).join('\n');

export const eventsPage = `# Events and messages

An event is one thing that happens in a run, such as a server changing its vote. A step of a [story](stories.md) can wait for an event,
and a [claim](invariants.md) can check events. This page lists all events and all [messages](#messages) with their fields.

## How a story uses them

These three steps each wait for an event:

\`\`\`yml
- { after: stateChanged with to LEADING, kill: leader }
- { after: 2nd appended by 3, wait: 1ms, powerOff: 3 }
- { when: { event: appended, by: 3, nth: 2 }, pause: 3 } # the same event, written as fields
\`\`\`

| in \`after\` | in \`when\` | meaning |
|---|---|---|
| \`appended\` | \`event: appended\` | the name of the event |
| \`by 3\` | \`by: 3\` | the server at which the event happens; for an event of a client, the client |
| \`2nd\` | \`nth: 2\` | the step waits for the second matching event |
| \`with to LEADING\` | \`to: LEADING\` | the field \`to\` of the event must have this value |

A story writes a zxid as \`'1.2'\`, for epoch 1 and counter 2. In code, the same zxid is the number \`1 * 2 ** 32 + 2\`.

Some fields are marked as fields that only code can read. A story cannot wait for their values, but they are in traces and in the events that
claims receive. A field whose name ends in \`?\` may be absent. \`voters\` and \`acks\` are lists of server ids, and \`removed\` is a list of
zxids. TypeScript knows the type of each field, and \`run --trace FILE\` shows its values.

When a claim receives an event of a client, \`by\` is the name or number that the story gives that client, such as \`alice\`.
A claim can also name \`fault\`, for each fault or end of a fault, and \`command\`, for each instruction of a step to a client or a server.

In a claim, each event about requests [covers all requests](invariants.md#an-event). In traces, \`after\` and \`when\`, znode steps cause only
\`requestAnswered\` and \`requestLost\`, and \`write\` and \`read\` steps cause only \`clientAsks\`, \`clientAnswered\` and \`clientFails\`.

The protocol goes through four phases:

${table(
  ['phase', 'its main events, in order'],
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

## Common fields

An event or a message that lists one of these fields as common has it with this meaning:

${table(['field', 'meaning'], [...common])}

${events}
## Messages

A step can hold back a message. For example, \`{ at: 5s, hold: [1, 2], message: { type: commit } }\` holds back the next COMMIT from
server 1 to server 2. The following sections list the types of messages and their fields.

${messages}
## Configurations in a trace

In a trace, the events \`configurationLoaded\`, \`configurationSeen\` and \`configurationActivated\` have the fields \`active\` and \`pending\`.
These fields hold the server's active and pending configuration after the event; \`pending\` is null if no change is pending. Before the first of
these events, a server has the members that the story's ensemble lists.

A configuration in a trace has the fields \`version\`, \`servers\` (each with its id, role and addresses), \`quorum\` (with \`voters\`) and \`observers\`.

## Older names

Stories and other files may have these older names. Claims, traces and all output use only the current ones.

${table(['older name', 'event'], [...oldNames.events])}
`;
