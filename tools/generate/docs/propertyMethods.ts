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

## What excuses a wait

The liveness properties share one rule (\`quietTail.ts\`). It reads the faults in force and the state of the network, so it remembers no fault that has
ended. The servers that owe progress are called *calm*. They are found in one of two ways (\`calmServers.ts\`):

| calm servers | what they owe | a fault excuses them while |
|---|---|---|
| A quorum in which all voters reach each other, and no other voter reaches them. Observers and spare servers belong to it unless a fault hinders them. | everything, also an election | a voter is hindered as below; its disk is slower than a hundredth of the shortest timeout; it has a blocked port, a held message, a dead connection, or a wrong name or address |
| Otherwise, an established leader with the learners that serve and are not hindered. | everything, until that leader steps down | the leader is hindered, or those learners are no quorum |

These faults hinder a server, or its link to another:

- a pause, a thread that hangs, and a disk that is full or fails until it is repaired
- a disk operation or a message that takes more than a tenth of the shortest timeout
- a loss of packets that makes more than one message in 10,000 late by that timeout (15 % with the default settings)
- a clock that runs at less than half speed

Milder faults excuse nothing. A slow clock stretches the deadlines, and \`lag\` postpones only those of "a write reaches every server" and
"a watch fires". Behind a slow disk, the deadline of a request begins with the answer before it.

A deadline begins again when a fault hits what the wait depends on, and not before the messages and disk operations that the fault has delayed
are done. A leader's proposal depends only on its quorum, so a fault of a client or of another server does not postpone it.

## Timeouts

The property "timeouts are kept" checks the length of each wait of a server when that wait ends, even while later faults are still to
come. It is violated in these cases:

${table(
  ['in this state', 'the property is violated if'],
  [
    [
      'A learner connects to a leader that has a quorum.',
      'The learner does not begin to serve within 12 × (the longest message delay + the longest disk operation). With reconfiguration enabled, the factor is 30.',
    ],
    [
      'A leader and a learner can reach each other.',
      'A timeout ends their connection, or the leader steps down although it can reach a quorum.',
    ],
    [
      'A leader or a learner falls silent, or a follower stops logging proposals.',
      'The server at the other end does not close the connection after `syncLimit` ticks.',
    ],
    [
      'A new leader waits for a quorum, or a learner tries to connect to its leader.',
      'The server gives up earlier or later than its settings say.',
    ],
    [
      'An election is under way, and all voters run and reach each other. Quorums are plain majorities, and reconfiguration is off.',
      'The election stalls: every voter has resent its vote four times. If a leader is already established, four resends by a single voter are a violation.',
    ],
    ['The client of a story falls silent.', 'The session does not expire within one tick after its timeout.'],
    [
      'The client of a story opens a session.',
      "The session gets the wrong timeout. The right timeout is the requested one, clamped to the server's minimum and maximum.",
    ],
  ],
)}

"Timeouts are kept" leaves out a server while a thread of it hangs, its clock has a wrong rate, its disk refuses data or is slower than a
hundredth of the shortest timeout, or its messages are held or lost.

If a server follows a candidate that does not become leader, the server may wait for a whole timeout before it votes again. Real ZooKeeper does the same.
The property "a leader is established" limits how long such elections may take in total.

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

zablab checks sessions against what their clients really did, not against the leader's record of them. These conditions apply:

- The expiry of a session is a violation only if its client was connected and active for a whole session timeout before the expiry. No fault may
  have happened in that time, all clocks must be right, and the timeout must be at least two ticks.
- While one leader stays in charge, the session of a silent client must end within two session timeouts plus
  \`initLimit + syncLimit + 1\` ticks.
- A reconnecting client must be told correctly whether its session is open or has expired. zablab checks this only for the clients of
  stories. The server that answers must be the newest leader or one of its learners, and must have local sessions off; other answers are not checked.
- A client's writes must keep their order across several connections. zablab checks this only for the clients of stories.

## The reference server

The properties "replies match the reference" and "events match the reference" compare the simulated ensemble with a *reference server*.
The reference server is a second, sequential implementation of ZooKeeper, in \`model/properties/reference/\`. It shares only types with
the simulated servers.

The reference server executes the requests of all clients in the order of their zxids. It predicts each watch event and each reply:
the error, path, data, stat, ACL and children, and the results of a \`multi\`. It checks hard quotas, and permissions for the schemes \`world\`,
\`auth\`, \`digest\` and \`ip\`. From the simulated leader it takes only the order of the writes, their timestamps and the counts of quotas.
In a run without bugs, "the tree is kept in order" also compares the znodes that each write has changed, whether or not a client reads them.

The comparison covers all clients: the \`write\`, \`read\` and znode steps of stories, client programs, and real clients.

In the following cases the reference server cannot predict a reply or a watch event. The reply to a write must then still agree with its transaction,
in its error and in the path that was created.

${table(
  ['case', 'what the reference server does'],
  [
    [
      'A write is refused because TTL znodes are not enabled. Or it is refused because its session is local, has had another connection, or is expiring.',
      'It accepts the refusal.',
    ],
    [
      'Whether a request is permitted depends on timing or on the server. This happens if a later `auth` overtook the request, an `auth` came on a connection that has ended, a `setACL` may still be pending, or the servers differ in a setting that affects permissions.',
      "For a write, it copies the effect of the leader's transaction. For a read, it predicts no reply.",
    ],
    [
      'A delete fails with NOTEMPTY after an ephemeral child of the znode has vanished with its session.',
      'It accepts the error, because a leader still counts such a child while changes of the parent are pending.',
    ],
    [
      'A request has an invalid path or invalid flags, or concerns `/zookeeper` or a path below it. Or a transaction opens or closes a session, or deletes a container or a TTL znode.',
      "It copies the effect of the leader's transaction, and goes on predicting later requests. It still checks that an invalid path is refused.",
    ],
    [
      'The request is a `reconfig`.',
      'If the leader refuses the request, it checks that the refusal is right. Otherwise it checks that the new members are the requested ones. Both checks are limited to the `reconfig` steps of stories, and are skipped unless the servers in the request have the addresses that zablab assigns by default. It always accepts the error NEWCONFIGNOQUORUM.',
    ],
    [
      'The request behind a transaction is unknown, because its client was killed or used the same request number twice.',
      "It copies the effect of the leader's transaction, and goes on predicting later requests.",
    ],
    [
      'The disks already hold transactions when the run begins.',
      'It starts from the history of the first leader.',
    ],
    [
      'Servers disagree about the order of transactions, or a committed write is lost.',
      'It predicts nothing for the rest of the run. Other properties report the violation.',
    ],
    [
      "A client's server is read-only, or more than 2,000 transactions behind.",
      'It checks only that a read-only server refuses writes, and predicts no more watch events for that client.',
    ],
    [
      'A client has still not received a watch event 2,000 transactions after the change, for example because the client is paused.',
      'It predicts no more watch events for that client.',
    ],
    [
      'A watch covers a znode that its client may not read. Or a client sets its watches again after an ACL has hidden any znode.',
      'It predicts no more watch events for that client, but checks that no event reveals a znode that the client may not read.',
    ],
    [
      'A client sets its watches again on a new connection.',
      "Until the client gets its next reply, the reference server checks only that each watch event matches a watch and a change of a znode. If the client's last reply is 2,000 or more transactions old, the event need only match a watch. It is not a violation if a persistent watch misses changes made while the client was away, or if a watch misses a znode that was created and deleted again in that time.",
    ],
    [
      'In a release before 3.9.0, a client sets different kinds of watches on one path, or removes a persistent watch.',
      'It predicts no more watch events for that client.',
    ],
  ],
)}

## What a long run keeps

To save memory in long runs, \`zablab run\`, \`zablab check\` and \`runScenario\` discard old transactions, both in the checks and in the
simulated servers. They discard only *settled* transactions. A transaction is settled once every server has applied it and would still
have it after a power failure; with \`forceSync: false\`, that takes 30 s. No server ever needs to go back before a settled transaction, so
discarding changes neither verdicts nor digests.

| data | how much a long run keeps |
|---|---|
| transactions in the checks, with their events and acknowledgements | all unsettled transactions, and about 500 settled ones |
| logs, histories and snapshot contents in the servers | everything since the oldest snapshot from which some server would restart: up to about \`snapCount\` transactions |
| states of the reference server | the last 2,000 states |
| znodes, sessions, and the number of writes to each path | everything; [Benchmarks](../../bench/README.md#other-workloads) gives the memory that a znode needs |
| elections, synchronisations, outages and the names of snapshots | everything |

A run stops discarding after a violation. It also discards nothing while any server is down or has never started, even a server that is
not a member.

Searches, client programs and the web page never discard transactions. A story also keeps all its transactions if it does any of these:

- It damages or loses a disk.
- It has a [fault of one client](../reference/verbs.md#faults-of-one-client), such as \`loseReply\`, or a trigger (a step that waits for a request of a client).
- It injects a bug with \`variants\`.
- It has an expectation about a \`log\`.
- It runs with properties of your own.

In code, \`beginRun(scenario, { forgets: true })\` starts a run that discards old transactions. Do not add faults to such a run. If you fork such a run and then
advance the original, do not continue the fork: it may need transactions that the original has discarded.

## What a live ensemble keeps

\`serve\`, the shell and \`fuzz --exec\` cannot wait until a transaction is settled: a server may stay down, and any fault may still come. They keep the
last 30,000 transactions, whatever the servers have (\`model/properties/recentPast.ts\`).

| data | how much is kept |
|---|---|
| transactions in the checks | the last 30,000. The length and the hash of the history stand for the others, so a leader that lacks any of them is found |
| what the checks know of a client | until its session has been over for that many transactions |
| the log and the snapshots of a server that runs | what it needs to start from its last two snapshots, or from a disk that it had during those transactions |
| the disk of a server that is down | all of it: \`SharedLog.forget\` leaves other versions of a list whole |
| earlier disks, for \`restoreDisk\` | those of the last 30,000 transactions, and those of the last 30 s while a disk ignores syncs |
| writes that are not synced, with \`forceSync=no\` | those of the last 30 s of virtual time |

A server that returns with an older history is taken to agree with the others until it has caught up. Its hash is compared then.

A fault can need files that are freed, and the run then cannot pass. \`restoreDisk\` brings back the oldest disk that is kept; a loss that follows is still
reported, because the older backup would lack those writes too. If no snapshot that is kept can be read, later violations are not reported.
`;
