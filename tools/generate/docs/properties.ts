/** `docs/reference/properties.md`: what each property says. */
import { propertyCatalogue, propertyTitle } from '../../../model/index.ts';
import type { PropertyName } from '../../../model/properties/catalogue.ts';
import type { Mood } from '../../../sim/index.ts';
import { table } from './markdown.ts';

const rows = (mood: Mood): readonly (readonly string[])[] =>
  Object.entries(propertyCatalogue)
    .filter(([, property]) => property.mood === mood)
    .map(([name, { sentence }]) => [propertyTitle(name), name, sentence]);

const head = ['title', 'name', 'meaning'];

type Promised = readonly [
  promise: string,
  forbids: readonly PropertyName[],
  demands: readonly PropertyName[],
];

const REPLIES = 'replies match the reference';
const EVENTS = 'events match the reference';

/** In the order of the guide: sessions, watches, consistency. */
const promises: readonly Promised[] = [
  [
    'A session lasts while its client is heard, and no longer',
    ['a live session does not expire'],
    ['a silent session expires'],
  ],
  [
    'The ensemble decides about expiry, and an election does not shorten a timeout',
    ['only a leader expires sessions'],
    ['a new leader restarts each session timeout'],
  ],
  [
    'Ephemeral znodes exist exactly as long as their session',
    [REPLIES],
    ['no ephemeral outlives its session'],
  ],
  [
    'A returning client keeps an open session, and learns of an expired one',
    ['a session resumes if it is open'],
    ['a session resumes if it is open'],
  ],
  [
    'After a move, the former server cannot write for the session',
    ['writes keep their client order'],
    [REPLIES],
  ],
  [
    'A one-time watch reports one change, and a persistent watch each change',
    [EVENTS],
    [EVENTS, 'a watch fires'],
  ],
  [
    'Events come in the order of the changes, and before the new data',
    [EVENTS, 'an event comes before the data'],
    [EVENTS],
  ],
  ['Watches survive a reconnection, and report what was missed', [EVENTS], [EVENTS, 'a watch fires']],
  ['A removed watch reports nothing', [EVENTS], [EVENTS]],
  [
    "Sequential consistency: a client's writes take effect in its order",
    ['writes keep their client order'],
    ['a write is answered'],
  ],
  ['Atomicity: a write takes effect completely or not at all', [REPLIES], [REPLIES]],
  [
    'Single system image: no server shows a session an older state',
    ['no client sees an older state', 'equal trees'],
    [REPLIES],
  ],
  [
    'Reliability: what a client has seen is never taken back',
    ['nothing answered is lost', 'leader completeness'],
    ['committed is on a quorum of disks'],
  ],
  [
    'Timeliness: each server catches up within a bound, and `sync` waits for it',
    ['answers are current'],
    ['a write reaches everybody'],
  ],
];

const titles = (names: readonly PropertyName[]): string => names.map(propertyTitle).join('; ');

const promiseRows = promises.map(([promise, forbids, demands]) => [
  promise,
  titles(forbids),
  titles(demands),
]);

export const propertiesPage = `# Properties

zablab checks these properties in every run. \`zablab run STORY --detail\` lists them all.

A story may name a property by its title or by its name: \`breaks: [counted votes were cast]\`. Files
that zablab writes (capsules, links, \`--json\`) use the name, which never changes.

The tests break each property of the first two kinds with a bug made for it: a property that nothing
can break would check nothing. Properties count quorums with code of their own, which the servers do not use.

## Always true

A run in which one of these is violated fails, unless the story lists it under \`breaks\`.

${table(head, rows('always'))}

## True in the end

These are judged when a run continues long enough after its last fault.

${table(head, rows('eventually'))}

"Timeouts are kept" judges each wait when it ends, also between faults:

| wait | it is a violation if |
|---|---|
| a learner connects to a leader that has its quorum | it serves only after 12 times the slowest message and disk operation (30 with reconfiguration enabled) |
| a leader and a learner reach each other | a timeout ends their connection, or the leader steps down although such learners are a quorum |
| one of them falls silent, or a follower logs nothing | the other does not give it up after syncLimit ticks |
| a leader waits for its quorum, or a learner dials | it gives up earlier or later than its settings say |
| all voters run and reach each other; a majority decides, and the members are fixed | each resends its vote four times, or one does beside an established leader |
| a session of a story is silent | it does not expire in the tick after its timeout, or has another timeout than it asked for and the limits allow |

It says nothing of a server with a slow disk, a wrong clock or held messages. An election can cost a timeout in ZooKeeper
itself, when a server follows one that does not lead; "a leader is established" bounds that.

## Promises to clients

These are the promises of "Sessions", "Watches" and "Consistency Guarantees" in
[ZooKeeper's Programmer's Guide](https://zookeeper.apache.org/doc/r3.10.0/developer/programmers-guide/).

${table(['promise', 'nothing forbidden happens', 'what must happen does'], promiseRows)}

Sessions are judged by their clients, not by the leader's record of them. An expiry is a violation
only if the client was connected and active for a whole timeout, with no fault in that time, true
clocks, and a timeout of at least two ticks. A silent session must end within two timeouts and
\`initLimit + syncLimit + 1\` ticks under one leader. What a returning client learns is judged for
clients of stories, under the newest leader, without local sessions. The order of writes across
connections is judged for clients of stories too.

## The reference server

\`model/properties/reference/\` is a sequential ZooKeeper that imports only types from the rest of
the model. It executes the requests that clients sent, in the order of their zxids, and predicts
each reply (error, path, data, stat, ACL, children, results of a multi) and each event. It decides permissions itself, for the
schemes \`world\`, \`auth\`, \`digest\` and \`ip\`. From the leader it takes the order of the writes, and from the leader's clock their times. This covers \`write\` and \`read\` steps, znode steps,
programs and real clients.

Where it cannot predict, it abstains, and the reply or event does not count as a case:

| situation | what it does |
|---|---|
| a write is refused because of an enforced quota, TTLs that are not enabled, or a session that is local, has had another connection or is expiring | accepts the refusal |
| a permission depends on an \`auth\` that overtakes the request or whose connection has ended, on a \`setACL\` that may still be pending, or on settings in which servers differ | repeats what the transaction does; predicts no such read |
| NOTEMPTY for a znode that has lost an ephemeral child with its session | accepts it: a leader counts such a child while changes of the parent are pending |
| invalid paths (which must be refused) or flags, \`/zookeeper\` and the paths below it, the start and end of sessions, the deletion of containers and TTL znodes | repeats what the transaction does, and predicts later requests |
| \`reconfig\` | checks the refusal or the new members for steps of stories with the usual addresses, and accepts NEWCONFIGNOQUORUM |
| the request of a transaction is unknown: its client was killed, or used the number twice | the same |
| disks have transactions before the run | starts from the history of the first leader |
| servers disagree about the order, or a committed write is lost | predicts nothing more; other properties report this |
| a server is read-only, or more than 2,000 transactions behind | predicts of its replies only that a read-only server refuses writes, and no more events for that client |
| a client has not received an event 2,000 transactions later, for example because it is paused | predicts no more events for that client |
| a watch meets a znode that its client may not read, or is set again after an ACL has hidden any znode | predicts no more events for that client, and checks that none shows what it may not read |
| a client sets its watches again on a new connection | until the next reply, each event needs a watch and, unless its last reply is 2,000 transactions old, a change; persistent watches, and watches for a znode that came and went, may miss changes |
| before 3.9.0, a client mixes kinds of watches on one path, or removes a persistent watch | predicts no more events for that client |

## What a long run keeps

\`run\`, \`check\` and \`runScenario\` forget old transactions, in the checks and in the servers. A transaction is settled once every server has applied it
and would have it again after a power failure. With \`forceSync: false\` that takes 30 s.
Nothing goes back beyond that, so verdicts and digests do not change.

| what is kept | how much |
|---|---|
| by the checks: transactions with their rows and acknowledgements | those that are not settled, and about 500 more |
| by the servers: logs, histories and the trees of snapshots | from the oldest snapshot that one of them would start from: up to about \`snapCount\` transactions |
| states of the reference server | the last 2,000 |
| znodes, sessions, and a count of the writes to each path | all; [the size of a znode](evidence.md#speed) |
| elections, synchronisations, outages and names of snapshots | all |

Nothing more is forgotten while a server is down or has never started, even if it is no member, or after a violation. A story keeps everything if it damages or loses a disk, has
a fault of a client or a trigger, names a bug in \`variants\`, expects a \`log\`, or runs with properties of your own. So do searches, programs and the page.
\`beginRun(scenario, { forgets: true })\` forgets, too: do not add faults to such a run, and do not continue an earlier fork of it.

## Situations

These happen in some runs only. \`expect: { reached: [stepped down] }\` asks for one. A search for
bugs that reaches few of them proves little.

${table(head, rows('sometimes'))}
`;
