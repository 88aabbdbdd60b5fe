/** What an editor shows beside each key of a story, by place. */
import { verbRecords } from '../../../scenarios/story/verbs/all.ts';

const ofVerbs = Object.entries(verbRecords).flatMap(([verb, { description, takes, fields }]) => [
  [`step.${verb}`, description] as const,
  ...Object.entries(takes.descriptions ?? {}).map(([key, text]) => [`step.${verb}.${key}`, text] as const),
  ...Object.entries(fields).map(([key, field]) => [`step.${key}`, field.description] as const),
]);

export const descriptions: Readonly<Record<string, string>> = {
  zablab: 'Version of this format.',
  name: 'Lower-case letters, digits and hyphens. A file without one is called by its file name.',
  title: 'One text, or one in each language: { en: …, zh-CN: … }.',
  group: 'The topic of the story, in a word or two. Lists of stories use it as a heading.',
  asks: 'The question that the run answers.',
  answer: 'The answer, in a sentence or two. It is shown after the run.',
  source:
    'What the story is based on: a part of the paper, a class and method of ZooKeeper, or a JIRA issue.',
  show: 'What the page draws of this story. It does not change the run.',
  'show.layers':
    'What the page shows beside the servers; by default, every layer that has something to show in this run.',
  'show.headline': 'The topic of the headline that the page shows above the run.',
  ensemble: 'The servers, with their settings as zoo.cfg names them.',
  'ensemble.servers':
    'The number of servers (with the ids 1, 2, 3 …), or a list of ids or of objects { id, role, log, currentEpoch … }.',
  'ensemble.servers.log': 'All transactions in the log: "1.1-1.5", or a list of such ranges, rising.',
  'ensemble.servers.disk':
    'Another place for the keys zxid, log, currentEpoch and acceptedEpoch of this server.',
  'ensemble.servers.release': 'The release of ZooKeeper that this server runs.',
  'ensemble.servers.members': 'The servers that the zoo.cfg of this server lists; by default all.',
  'ensemble.servers.zxid':
    'Last transaction in the log: "3.7" (epoch and counter), 0x300000007, or -1 for an empty database that is not to be trusted.',
  'ensemble.servers.currentEpoch':
    'The epoch of the last leader that this server accepted; by default the epoch of its zxid.',
  'ensemble.servers.acceptedEpoch':
    'The highest epoch that this server has promised to follow; by default its currentEpoch.',
  'ensemble.servers.logicalClock':
    'How many election rounds this server has been through before the story begins.',
  'ensemble.observers': 'Ids of the servers that do not vote.',
  'ensemble.groups': 'Hierarchical quorums: every participant is in one group.',
  'ensemble.weights': 'Weight of each server within its group; by default 1.',
  'ensemble.tickTime': 'The length of a tick in milliseconds; by default 2000.',
  'ensemble.initLimit':
    'How many ticks a follower may take to connect to its leader and synchronise; by default 10.',
  'ensemble.syncLimit':
    'After how many ticks of silence a leader and a follower give each other up; by default 5.',
  'ensemble.cnxTimeout': 'Connect time-out of the election channel in milliseconds; by default 5000.',
  'ensemble.startup': 'The time from the start of a server to its first election; by default 0s.',
  'ensemble.listening': 'For how much of the startup time the ports are open; by default all of it.',
  'ensemble.bugs': 'The same as `bugs` of the story.',
  'ensemble.release': 'The release of ZooKeeper to simulate; by default 3.10.0.',
  'ensemble.standalone': 'The one server runs alone, without elections.',
  'ensemble.connectToLearnerMasterLimit':
    'Ticks in which a learner must have connected; by default initLimit.',
  'ensemble.leaderConnectDelayDuringRetryMs':
    'Milliseconds between two tries of a learner to connect; by default what the release says.',
  'ensemble.minNotificationInterval':
    'How many milliseconds a server in an election first waits for votes before it sends its own again; by default 200.',
  'ensemble.electionPortBindRetry':
    'How often a server tries to bind its election port before it exits; 3 by default, and 0 means no limit.',
  'ensemble.quorumListenOnAllIPs':
    'Whether servers bind their election and quorum ports on all interfaces; false by default.',
  'ensemble.tcpKeepAlive': 'Whether hosts probe idle connections of the election port; false by default.',
  'ensemble.forceSync': 'Whether the log is synced before a transaction is acknowledged; true by default.',
  'ensemble.snapshotTrustEmpty':
    'Whether a server starts with a log and no snapshot, after an upgrade from 3.4; false by default.',
  'ensemble.dbAutocreate':
    'Whether an empty database is trusted; true by default. If false, a server that has lost its disk has no vote.',
  'ensemble.leaderServes': 'Whether the leader serves clients; true by default.',
  'ensemble.skipACL': 'Whether access control lists are ignored; false by default.',
  'ensemble.enforceQuota': 'Whether a write beyond a quota is refused; false by default.',
  'ensemble.localSessionsEnabled': 'Whether sessions stay on the server that opened them; false by default.',
  'ensemble.reconfigEnabled':
    'Whether clients can change the members; by default, if the story has a reconfig step or spare servers.',
  'ensemble.standaloneEnabled':
    'ZooKeeper’s standaloneEnabled. If true (the default), a reconfig must leave at least two voters.',
  'ensemble.spare':
    'Ids of further servers that are not members at first. Each starts with a zoo.cfg that lists the members and itself.',
  'ensemble.clientAddresses': 'By id: host:port for clients, as /zookeeper/config lists it.',
  'ensemble.localSessionsUpgradingEnabled':
    'Whether a local session becomes a global one when it creates its first ephemeral znode; false by default.',
  'ensemble.minSessionTimeout': 'Milliseconds: no session has a shorter timeout; by default 2 ticks.',
  'ensemble.maxSessionTimeout': 'Milliseconds: no session has a longer timeout; by default 20 ticks.',
  'ensemble.maxNotificationInterval':
    'The longest wait for votes, in milliseconds, before a server sends its own again; by default 60000.',
  'ensemble.maxTimeToWaitForEpoch':
    'Milliseconds after which a new leader gives up if a server that voted for it looks for a leader again; -1, the default: it waits for initLimit.',
  'ensemble.commitLogCount': 'Transactions that the committed log keeps; by default 500.',
  'ensemble.snapCount': 'Transactions between snapshots; by default 100000.',
  'ensemble.snapshotSizeFactor':
    'How much of its log on disk a leader may send to a learner, as a fraction of the size of its last snapshot; below 0: none.',
  'ensemble.clients': 'How many clients; by default as many as the steps name.',
  'ensemble.counterMax': 'Highest counter of an epoch before its leader steps down.',
  'ensemble.maxClientCnxns': 'Connections from one address to one server; by default 60. 0: any number.',
  'ensemble.juteMaxBuffer':
    'jute.maxbuffer: the longest request and reply in bytes. It also limits transactions.',
  'ensemble.containerCheckIntervalMs':
    'How often the leader deletes empty containers and old TTL znodes; by default 60000.',
  'ensemble.readOnlyMode':
    'A server without a leader serves reads, and simulated clients accept it. From 3.7 on it needs localSessionsEnabled.',
  'ensemble.superDigest':
    'The superuser as user:digest. Without a zoo.cfg, serve and programs have super with the password test.',
  'ensemble.extendedTypesEnabled':
    'Whether TTL znodes can be created. By default they can if a step does, and in serve and programs without a zoo.cfg.',
  'ensemble.followerLag':
    'Followers and observers apply each commit this late, unless one of their clients waits for a write or a sync.',
  'ensemble.clientExpiry':
    'Simulated clients expire their own session after 4/3 of the timeout. By default from 3.9.3 on.',
  'ensemble.clientWaits':
    'A request that names no server waits for one that accepts its client (default). If false, it is lost at the first that does not.',
  'ensemble.uptimeMs': 'How long the machines have run before the story begins. Session ids contain it.',
  sites: 'Names for groups of servers, by ids or patterns of host names. Or one pattern: *.{site}.example.',
  forEach:
    'site: one run for each site, which steps call "the site". leader: one for each first leader. order: one for each order of a roll, under each leader.',
  'ensemble.firstLeader': 'The server that has the best vote in the first election.',
  'ensemble.zooCfgFile': 'Instead of servers and settings: the path of zoo.cfg, relative to the story.',
  'ensemble.zooCfg': 'Instead of servers and settings: the text of zoo.cfg, or of each server’s own.',
  'ensemble.myid': 'The text of each server’s myid file; by default each server has its own id there.',
  'ensemble.fixes': 'The bugs to run without, by name, or all: each known bug of the release.',
  'ensemble.variants': 'The bugs to inject, by name: real bugs of ZooKeeper, or invented ones.',
  network: 'How long messages take.',
  'network.latency': 'The latency of every link; by default 500us..1500us.',
  'network.partitions':
    'Packets on a cut link are dropped and arrive with the next retransmission (drop; default), or wait in a proxy and arrive at once (stall).',
  'network.giveUp': 'How long unacknowledged data waits before its connection is given up.',
  'network.links': 'Latency of single links, one direction each.',
  disk: 'How long disk operations take.',
  handOver: 'How long an item takes from one thread of a server to the next.',
  seed: '1 to 64 characters; by default "1".',
  steps: 'What happens, and when.',
  decisions: 'Fixed values for random decisions: 1→3 PROPOSAL #2: 40ms.',
  recorded: 'What clients and tests did in a run of `zablab serve --record`, which writes it.',
  recording: 'The format of the recording that `recorded` comes from; by default 1.',
  'recorded.t': 'Virtual microseconds.',
  'recorded.behind': 'After this many events of the same instant; by default before all of them.',
  'recorded.connection': 'Number of a connection of a client.',
  'recorded.server': 'The server that the client is connected to.',
  'recorded.bytes': 'What the client sent, in base64url.',
  'recorded.closed': 'The client closed its connection.',
  'recorded.expire': 'A session that was ended.',
  'recorded.do': 'An intervention without its time, such as kill 3.',
  'recorded.tick': 'This many microseconds passed at once.',
  'recorded.clocks': 'What the clocks of all servers were set to: microseconds since 1970.',
  expect: 'What must be true at the end.',
  bugs: "`fixed` adds zablab's fixes of the open bugs of ZooKeeper. The default, `as-released`, simulates the release as it was shipped.",
  notSimulated:
    'Keys of zoo.cfg that the story changes and zablab does not simulate. Without this list, such a change has no verdict.',
  breaks: 'Properties that this story is expected to violate.',
  expectAt:
    'The time at which `expect` is checked. The default is `until`; without `until`, five seconds after the last step that has a time.',
  until: 'The time at which the run ends. By default the run continues until its servers no longer change.',
  digestSalt:
    'Changes the digest, and nothing else. With it, a changed story that the page has saved without its expectations keeps its digest.',
  'step.at': 'At this time.',
  'step.optional': 'A run can pass although this step never happens, or finds nothing to act on.',
  'step.error':
    'The error that its request must get, such as NODEEXISTS; or a list of those that it may get, in which OK is success.',
  'step.behind': 'After this many events of the same instant; by default before all of them.',
  'step.then': 'This long after the step before.',
  'step.every': 'Repeats the step at this interval; see `times` and `from`.',
  'step.from': 'The first time of an interval; by default one interval after the start.',
  'step.times': 'How many times the step is repeated.',
  'step.when': 'Once an event has been seen: { event, by, nth } and any field of the event.',
  'step.wait': 'This long after the event.',
  'step.after': 'Once an event has been seen, as one line: 2nd appended by 3.',
  'step.for': 'How long the fault lasts; it is undone after this time.',
  'step.on': 'The step waits for this request: "2nd create under /locks by 1", "reply to get".',
  ...Object.fromEntries(ofVerbs),
  'step.waitFor':
    'Waits until these servers serve, or until the last reconfig is committed. The `then` steps below wait with it.',
  'step.atMost': 'The time limit of a wait, after which the procedure stops; by default 2m.',
  'step.gate':
    'What a wait or a roll asks of a server. serving: a write through it can succeed (the default). srvr: it reports a mode. ruok: it answers imok. port: its client port accepts. none: nothing.',
  'step.zooCfgFile': 'The path of the zoo.cfg with which the servers start, relative to the story.',
  'step.roll':
    'Restarts these servers one at a time, and waits after each until all serve. It starts and stops the servers that zooCfgFile adds and drops.',
  'step.order': 'The order in which a roll takes the servers; by default by id.',
  'step.addFirst': 'A roll starts the added servers before it stops the dropped ones.',
  'step.waitForAdded': 'If false, a roll waits only for the servers that it restarts.',
  'step.waitForAll': 'A roll takes a server only while all servers pass its gate, as a StatefulSet does.',
  'step.emptyDisk': 'Each server of a roll returns with an empty disk.',
  'step.expect': 'What must be true at this moment.',
  'expectation.leader':
    'An id, none, any, or first quorum: the best vote of the first servers to start that make a quorum.',
  'expectation.state': 'State by server id, or of all running servers.',
  'expectation.followers': 'Who follows or observes the leader: ids, or everyone else.',
  'expectation.established':
    'An id, none or any: whose leadership a quorum has accepted, so that it broadcasts.',
  'expectation.mode':
    'The role in which a server serves, by id or of all running servers; looking while it does not serve.',
  'expectation.value': 'What a server, or each that runs, has in memory at a path; null: nothing.',
  'expectation.zxid': 'Last transaction in memory, by server id or of all running servers.',
  'expectation.epoch': 'The current epoch, or { current, accepted }.',
  'expectation.log': 'The transaction with which the log on disk ends, or { endsAt, holds, lacks }.',
  'expectation.sync': 'How a leader last synchronised a learner.',
  'expectation.answered': 'Paths to which every write was answered, or all.',
  'expectation.unanswered': 'Paths to which a write was not answered, or all.',
  'expectation.outage':
    'How long the longest outage so far lasted: { atMost, atLeast }. In an outage no write could succeed.',
  'expectation.node': 'A znode on a server, or on each that runs (default): exists, data, version, children.',
  'expectation.session': 'The state of a session, by number or name of the client.',
  'expectation.reached': 'Coverage goals that the run must have reached by then.',
  'expectation.breaks': 'Properties that are violated by then.',
  'expectation.holds': 'Properties that are not violated by then.',
  'expectation.unless': 'The expectation is not checked in runs in which this condition holds.',
  'expectation.text': 'The sentence to show instead of the built-in one.',
};
