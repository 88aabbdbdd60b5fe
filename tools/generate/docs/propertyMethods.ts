/** `docs/internals/properties.md`: how the properties are checked. */
import type { PropertyName } from '../../../model/properties/catalogue.ts';
import { table } from './markdown.ts';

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
    'A session lasts as long as the ensemble hears from its client, and no longer',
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
    'After a client has moved to another server, its former server cannot write for the session',
    ['writes keep their client order'],
    [REPLIES],
  ],
  [
    'A one-time watch reports one change, and a persistent watch each change',
    [EVENTS],
    [EVENTS, 'a watch fires'],
  ],
  [
    'Watch events arrive in the order of the changes, and before the new data',
    [EVENTS, 'an event comes before the data'],
    [EVENTS],
  ],
  ['Watches survive a reconnection, and report what was missed', [EVENTS], [EVENTS, 'a watch fires']],
  ['A removed watch reports nothing', [EVENTS], [EVENTS]],
  [
    "Sequential consistency: a client's writes take effect in its order",
    ['writes keep their client order'],
    ['a request is answered'],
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
    ['a write reaches every server'],
  ],
];

const titles = (names: readonly PropertyName[]): string => names.join('; ');

const promiseRows = promises.map(([promise, forbids, demands]) => [
  promise,
  titles(forbids),
  titles(demands),
]);

export const propertyMethodsPage = `# Inside the properties

[Properties](../reference/properties.md) says what each property requires. This page says how the harder ones are checked, and what those checks leave out.
The code is in \`model/properties/\`.

## Calm servers

The liveness properties share one rule for [what excuses a wait](../reference/properties.md#what-excuses-a-wait) (\`quietTail.ts\`). It reads the faults in force and the state of the network, so it remembers no fault that has
ended. The servers that owe progress are called *calm* (\`calmServers.ts\`):

| calm servers | what they owe |
|---|---|
| A quorum in which all voters reach each other, and no other voter reaches them. No fault hinders a voter, its ports or its address. | everything, also an election |
| Otherwise, an established leader with the learners that serve and are not hindered, if they are a quorum. | everything, until that leader steps down |

A deadline begins again when a fault hits what the wait depends on. A leader's proposal depends only on its quorum, so a fault of a client or of another server does not postpone it.

## Promises to clients

The sections "Sessions", "Watches" and "Consistency Guarantees" of
[ZooKeeper's Programmer's Guide](https://zookeeper.apache.org/doc/r3.10.0/developer/programmers-guide/) make promises to clients.
This table names the properties that check each promise.

${table(
  [
    'promise of ZooKeeper',
    'properties that check that nothing forbidden happens',
    'properties that check that the promised thing happens',
  ],
  promiseRows,
)}

Sessions are checked against what their clients really did, not against the leader's record of them. An expiry is a violation only if the client was connected and active for a whole session timeout without a fault.
The answer to a reconnecting client, and the order of writes across connections, are checked only for the clients of stories.

## The reference server

The [reference server](../reference/properties.md#the-reference-server), in \`model/properties/reference/\`, shares only types with the simulated servers. It executes the requests of all clients in the order of their zxids, and
predicts each reply and each watch event, with quotas and permissions. From the simulated leader it takes only the order of the writes, their timestamps and the counts of quotas.

Where it cannot predict, it does the following. The reply to a write must then still agree with its transaction.

| case | what the reference server does |
|---|---|
| A refusal depends on state that it lacks: a session that is local, has moved or is expiring, disabled TTL znodes, or an ephemeral child that has just vanished. | It accepts the refusal. |
| A permission depends on timing or on the server. A request concerns \`/zookeeper\`, or is unknown. A transaction opens or closes a session, or deletes a container or a TTL znode. | It copies the effect of the leader's transaction. |
| The request is a \`reconfig\`. | It checks the refusal or the new members only for the steps of stories, with zablab's default addresses. |
| Servers disagree about the order of transactions, or a committed write is lost. | It predicts nothing more. Other properties report the violation. |
| A client's server is read-only, or the client is more than 2,000 transactions behind. An ACL hides a watched znode. Before 3.9.0, a client mixes kinds of watches on one path, or removes a persistent watch. | It predicts no more watch events for that client, but checks that no event reveals a hidden znode. |
| A client sets its watches again on a new connection. | Until the next reply, each event must only match a watch and a change. |

## What a run keeps

A [long run](../reference/properties.md#what-a-long-run-keeps) discards only *settled* transactions (\`forgetting.ts\`): those that every server has applied, and would still have after a power failure. No server ever needs to go back before them.
Nothing is discarded after a violation, while a server is down, or if the story can send a server back to older data. A fork of such a run may need what the original discards, so do not continue it after the original has advanced.

\`serve\`, the shell and \`fuzz --exec\` cannot wait until a transaction is settled: a server may stay down, and any fault may still come. They keep the last 30,000 transactions, whatever the servers have (\`recentPast.ts\`).
The length and the hash of the history stand for the others, so a leader that lacks any of them is found. A server that returns with an older history is taken to agree until it has caught up.
`;
