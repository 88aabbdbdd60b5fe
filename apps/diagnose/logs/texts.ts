/** Sentences about logs. */
import { sayInEach } from '../../../scenarios/text/translated.ts';
import { alternatives, count, list } from '../../../scenarios/text/format.ts';
import type { LogEvent } from './logEvent.ts';
import type { LogOutage } from './outages.ts';
import type { Reign } from './reigns.ts';
import type { LogServer } from './servers.ts';
import { seconds, type Texts } from './statement.ts';
import { electedIn, endsForReconfig, lastedMs, type Wait } from './waits.ts';
import { chinese } from './zh-CN/texts.ts';

type Timed = { readonly clock: (at: number) => string };

const nameOf = ({ id, name }: LogServer): string => (id === null ? `the server of ${name}` : `server ${id}`);

/** What happened to a leader. */
const causes = {
  stopped: 'stopped: it closed its connections, and its process was gone',
  closed: 'closed its connections: it stopped, or stepped down',
  silent: 'fell silent: a pause, a partition or a dead machine',
  paused: 'was paused or stalled: its followers timed out, and it noticed only later',
  cutOff: 'was cut off by a partition: it kept running, and it and its followers timed out on each other',
  lostFollowers: 'lost its quorum: too few followers were left',
  rollover: 'had used up the zxids of its epoch, which is no fault',
  reconfig: 'ended its epoch for a reconfiguration, which is no fault',
  restarted: 'and its followers were stopped or restarted at about the same time',
  unknown: 'stopped leading, and did not log that it had lost its quorum',
};

const bugs = {
  'ZOOKEEPER-4394': 'a server failed to join while clients wrote, and had to try again',
  'ZOOKEEPER-4685': 'a new leader refused the acknowledgement of a follower, which can cost an election',
  'ZOOKEEPER-4728': 'a server that started before its own name resolved cannot lead until it is restarted',
};

const unbound = {
  unresolved: ', because its own name does not resolve',
  foreign: ', because its own line server.N has an address that is not of this machine',
  stale: ', because it has kept a failed lookup of its own name (ZOOKEEPER-4728)',
};

function whyItWaits({ lost }: Wait): string {
  if (!lost?.end) return 'looks for a leader';
  const { end, role } = lost;
  if (end.kind === 'rollover')
    return 'stopped leading: it had used up the zxids of its epoch, which is no fault';
  if (role === 'leading' && endsForReconfig(lost)) return 'stopped leading for a reconfiguration';
  if (role === 'leading')
    return `stopped leading${end.kind === 'lostQuorum' ? ': too few followers were left' : ''}`;
  const leader = lost.leader === null ? 'its leader' : `leader ${lost.leader}`;
  if (end.reason === 'reconfig') return `left ${leader} for a reconfiguration`;
  return end.reason === 'silence'
    ? `lost ${leader}: nothing arrived for syncLimit (a partition, a pause or a dead machine)`
    : `lost ${leader}${end.reason === 'closed' ? ', which closed the connection: it stopped, stepped down, or dropped this server' : ''}`;
}

export const english = {
  fetchLogs: (p: { ids: readonly number[] }) =>
    `Fetch the log of server ${list(p.ids, 'en')} for the same time, and pass all logs together`,
  fetchOtherLogs: () =>
    "Fetch the logs of the other servers for the same time, the leader's first, and pass all logs together",
  fetchWholeLog: () =>
    'Fetch the whole log of each server, from its last start and at level INFO. If one ends without an error, look at the exit code of its process and the journal of its machine',
  healthy: () => 'Healthy: no outage, and no server lost its leader',
  healthyAlone: () => 'Healthy: the server serves, and its log shows no fault',
  healthyPart: (p: { servers: readonly LogServer[] }) =>
    `Healthy, as far as these lines show: ${list(p.servers.map(nameOf), 'en')} ${p.servers.length === 1 ? 'serves' : 'serve'}`,
  serves: (p: { server: LogServer }) => `${nameOf(p.server)} serves`,
  elected: (p: { server: LogServer }) =>
    `${nameOf(p.server)} is elected, and its log ends before it shows whether a quorum joins`,
  'elected.advice': () =>
    'Fetch the lines after LEADING: within initLimit they show "Have quorum of supporters", or why it gave up',
  notKnown: (p: { why: Texts }) => `Not known: ${p.why.en}`,
  untold: (p: { server: LogServer }) => `no line shows why, or since when, ${nameOf(p.server)} had no leader`,
  anotherReign: () => 'a line shows a second leader or a later epoch, and none shows how that came about',
  noService: () => 'these lines do not show a fault, nor that a server serves',
  notSeenServing: (p: { server: LogServer }) =>
    `no line shows that ${nameOf(p.server)} serves when its log ends`,
  headline: (p: { what: Texts; more: number }) =>
    `${p.what.en.replace(/^(?:s(?=erver )|t(?=he |hese )|d(?=ata ))/, (first) => first.toUpperCase())}${p.more === 0 ? '' : ` (and ${p.more} more)`}`,
  both: (p: { first: Texts; second: Texts }) => `${p.first.en}. ${p.second.en}`,
  endsWithoutLeader: () => 'There is no leader when the logs end',
  outages: (p: { outages: number; lasted: string; isAtLeast: boolean }) =>
    `${count(p.outages, 'outage')}: no write could succeed for ${p.isAtLeast ? 'at least ' : ''}${p.lasted}`,
  endsWaiting: (p: Wait) =>
    electedIn(p) !== undefined
      ? `When its log ends, ${nameOf(p.server)} has just been elected, and is not yet seen to serve`
      : p.lost === null
        ? `When its log ends, ${nameOf(p.server)} has found no leader for ${seconds(lastedMs(p))}`
        : `${nameOf(p.server).replace(/^./, (first) => first.toUpperCase())} ${p.lost.role === 'leading' ? 'stopped leading' : 'lost its leader'}, and is not seen to serve again`,
  electionOnly: () => 'These logs show an election, and neither show nor exclude an outage',
  reign: (p: Reign & Timed) => {
    const who = p.id === null ? 'an unnamed server' : `server ${p.id}`;
    return `${who} led${p.epoch === null ? '' : ` epoch ${p.epoch}`} from ${p.from === null ? `before ${p.clock(p.knownAt)}` : p.clock(p.from)}${p.to === null ? ' on' : ` to ${p.clock(p.to)}${p.isAtLatest === true ? ' at the latest' : ''}`}`;
  },
  rivals: (p: { first: Reign; second: Reign }) =>
    `servers ${p.first.id} and ${p.second.id} have both led epoch ${p.first.epoch}, which the protocol forbids in one ensemble that keeps its data`,
  'rivals.advice': () =>
    'Check that these logs are of one ensemble, that all servers have the same list, and that no data directory was emptied. Known bugs can cause it, too',
  split: (p: Record<'first' | 'second', Reign> & Record<'one' | 'other', readonly number[]>) =>
    `the lists of servers differ: ${p.first.id} and ${p.second.id} have both led epoch ${p.first.epoch}, with quorums that share no server (${p.one.join(', ')}; ${p.other.join(', ')})`,
  'split.advice': () =>
    'If these logs are of one ensemble, copy all data directories before you give all servers the same list: only the data of one side survive that',
  election: (p: { at: string; id: number | null; cause: keyof typeof causes }) =>
    `${p.at} ${p.id === null ? 'the leader' : `leader ${p.id}`} ${causes[p.cause]}`,
  checkPauses: () => 'Look for a long garbage collection, swapping or a frozen machine at the leader',
  checkNetwork: () => 'Check the network between the leader and the others at that time',
  checkJournal: () =>
    'A process logs nothing when it is killed: look at the journal of its machine (OOM killer, liveness probe, deployment)',
  wait: (p: Wait & Timed) => {
    const elected = electedIn(p);
    const outcome =
      p.to !== null
        ? `it is seen to serve again after ${seconds(p.to - p.from)}`
        : elected === undefined
          ? `it is not seen to serve${p.lost === null ? '' : ' again'}`
          : `it is elected at ${p.clock(elected.at)}, and its log ends before it shows whether a quorum joins`;
    return `${p.clock(p.from)} ${nameOf(p.server)} ${whyItWaits(p)}; ${outcome}`;
  },
  outage: (p: LogOutage & Timed & { lasted: string }) =>
    `${p.to === null || p.isEndUnknown ? `at least ${p.lasted}, from ${p.clock(p.from)} on${p.isEndUnknown ? '; no line shows its end' : ''}` : `${p.earliestAt === undefined ? '' : 'at least '}${p.lasted}, ${p.clock(p.from)} to ${p.clock(p.to)}`}${p.cause === 'firstElection' ? ', before any leader that these lines show' : ''}${p.earliestAt === undefined ? '' : `; it may have begun at any time since ${p.clock(p.earliestAt)}`}`,
  clockOff: (p: { server: LogServer; by: string }) =>
    `the clock of ${nameOf(p.server)} is ${p.by} ${p.server.aheadMs > 0 ? 'ahead' : 'behind'}; its times were corrected`,
  restarted: (p: { server: LogServer; at: string }) => `${nameOf(p.server)} was restarted at ${p.at}`,
  standalone: (p: { server: LogServer }) =>
    `${nameOf(p.server)} runs standalone: it has no elections, and no substitute`,
  truncated: (p: { server: LogServer }) =>
    `${nameOf(p.server)} discarded transactions that its leader lacks (TRUNC)`,
  expired: (p: { sessions: number; at: string; ms: number }) =>
    `${count(p.sessions, 'session')} expired, from ${p.at}: a client was silent for its timeout of ${seconds(p.ms)}`,
  'expired.advice': () =>
    'If a session should not have expired, check the timeout that its client asks for, and look for a pause or a restart of that client, and at the network',
  limitAssumed: () =>
    'no line gives syncLimit, so 5 was assumed for the beginning of an outage: pass zoo.cfg, too',
  logCut: () => 'this log has too many events: those before this line were left out',
  ofServer: (p: { server: LogServer; what: Texts }) => `${nameOf(p.server)} ${p.what.en}`,
  timed: (p: { what: Texts; at: string }) => `${p.what.en} (${p.at})`,
  reconfig: (p: { server: LogServer; at: string }) =>
    `${nameOf(p.server)} handled a request to change the members (reconfig) at ${p.at}`,
  notMember: (p: { id: number }) =>
    `server ${p.id} follows, and is not a member: it was removed, or is not added yet`,
  'notMember.advice': () => 'Add it with reconfig, or give all servers the same list',
  because: (p: { what: Texts; why: keyof typeof unbound }) => p.what.en + unbound[p.why],
  alarm: (p: { server: LogServer | null; meaning: Texts | null; exits: boolean; isError: boolean }) => {
    if (p.server === null) return p.meaning?.en ?? '';
    if (p.meaning !== null) return `${nameOf(p.server)}${p.exits ? ' exited' : ''}: ${p.meaning.en}`;
    return `${nameOf(p.server)} ${p.exits ? 'exited with' : 'reports'} ${p.isError ? 'an error' : 'a message'} that zablab does not know`;
  },
  quoting: (p: { brief: Texts; quotes: readonly string[]; at: string | null; times: number }) =>
    `${p.brief.en}. ${p.at === null ? '' : `${p.at} `}${p.quotes.map((text) => `"${text}"`).join(': ')}${p.times > 1 ? ` (${p.times} times)` : ''}`,
  servedSince: (p: { what: Texts }) => `${p.what.en}; it has served since`,
  boundLate: (p: LogServer) => `${nameOf(p)} bound its election address after failing at first`,
  'bind.unresolved': () =>
    'Make its own name resolve (in Kubernetes: publishNotReadyAddresses on the headless service), or set quorumListenOnAllIPs=true; then restart it',
  'bind.foreign': () =>
    'Check myid and its own line server.N. If that address is forwarded to it (NAT, a Docker host, a Service), set quorumListenOnAllIPs=true; then restart it',
  'bind.stale': () => 'Restart each such server now that its name resolves',
  listens: (p: { server: LogServer; own: LogEvent; isHidden: boolean; dial: LogEvent | undefined }) =>
    `${nameOf(p.server)} listens on ${p.own.address}${p.isHidden ? ', which no other machine can reach' : ''}${p.dial ? `; ${p.dial.id ?? 'another server'} dials ${p.dial.address} and fails` : ''}`,
  'loopback.advice': () =>
    'Its own line server.N leads to a loopback address: correct that name in its /etc/hosts, or the line, or set quorumListenOnAllIPs=true; then restart it',
  'listens.advice': () =>
    'Check that its line server.N leads to it on all machines (a server may keep an old address until it restarts), and that no firewall blocks the port. Behind a proxy, set quorumListenOnAllIPs=true',
  portTaken: (p: { port: number }) => `port ${p.port} is taken`,
  'unknown.advice': () => 'Read the lines around each message that is not understood',
  allLost: (p: { server: LogServer; at: string }) =>
    `data are lost: ${nameOf(p.server)} had transactions, and started without any at ${p.at}`,
  lost: (p: {
    empty: number | null;
    leader: number | null;
    at: string;
    upTo: string;
    transactions: number | null;
    isAtLeast: boolean;
  }) =>
    `data are lost: ${p.empty === null ? 'a server' : `server ${p.empty}`} started empty and ${p.empty === p.leader ? 'was elected' : `helped to elect ${p.leader ?? 'a leader'}, which was at ${p.at}`}. ${
      p.transactions === null
        ? `Transactions up to ${p.upTo} or later are`
        : `${p.isAtLeast ? 'At least ' : ''}${count(p.transactions, 'transaction')}, up to ${p.upTo}, ${p.transactions === 1 ? 'is' : 'are'}`
    } gone, and may have been answered`,
  'lost.advice': () =>
    'Copy the data directories now: old snapshots and logs may still have them. Start an emptied server only while a quorum of the others serves',
  emptied: (p: { server: LogServer; at: string }) =>
    `${nameOf(p.server)} came back with an empty data directory at ${p.at}`,
  'emptied.advice': () =>
    'Check that dataDir and dataLogDir are kept across restarts: not in /tmp, and on a volume in a container',
  cannotDial: (p: { ids: readonly number[] }) =>
    `cannot connect to the election port of ${list(p.ids, 'en')}`,
  allStandalone: (p: { servers: number }) =>
    `these ${p.servers} servers are not an ensemble: each runs standalone, with data of its own`,
  besideEnsemble: (p: { server: LogServer }) =>
    `${nameOf(p.server)} runs standalone beside an ensemble, with data of its own`,
  'besideEnsemble.advice': () =>
    'If it is meant to be a member, give it the list of servers and an empty data directory. What was written through it is not in the ensemble',
  ownId: (p: { ids: readonly number[] }) =>
    `has an election connection to its own id, ${p.ids.join()}: it reaches itself, or another server has that myid`,
  'ownId.advice': () =>
    'Compare the files myid, and check that each line server.N leads to that server alone: not to 0.0.0.0, a proxy, or a name of several',
  peerGone: (p: { ids: readonly number[] }) =>
    `has lost its connection to ${list(p.ids, 'en')}, and hears no more from there`,
  'peerGone.advice': () => 'Check that all servers run and serve ("srvr")',
  'learnerGone.advice': () =>
    'Read the log of that server for the same time: it was stopped, paused, slow or cut off',
  learnerGone: () => 'has lost a follower or observer, which is not seen to return',
  slowSync: (p: { ms: number }) => `waited ${seconds(p.ms)} for a sync of its log`,
  'slowSync.advice': () =>
    'Unless it was paused, its disk is slow: give the transaction log its own (dataLogDir)',
  jvmPause: (p: { ms: number }) => `was paused for ${seconds(p.ms)}`,
  'jvmPause.advice': () => 'Look at its garbage collection, swapping and CPU limits',
  sameId: (p: { server: LogServer; other: LogServer | undefined; exits: boolean }) =>
    `${p.server.name} has the same myid, ${p.server.id}, as ${p.other?.name}${p.exits ? ', and cannot bind that address' : ''}`,
  'sameId.advice': (p: { name: string }) =>
    `Correct the file myid of ${p.name}, unless both logs are of one machine: until then the ensemble has one server less`,
  unresolved: (p: { ids: readonly number[] }) => `cannot resolve the name of ${list(p.ids, 'en')}`,
  'unresolved.advice': () =>
    'Make the names of all servers resolve before they start; in Kubernetes, set publishNotReadyAddresses on the headless service',
  noAnswer: (p: { ids: readonly number[] }) =>
    `gets no answer from the election port of ${list(p.ids, 'en')}`,
  'noAnswer.advice': () => 'Check those machines, the network, and firewalls on the election port (3888)',
  unreached: (p: { leader: number | null }) =>
    `elects ${p.leader ?? 'a leader that its log does not name'}, and cannot connect to its quorum port`,
  checkQuorumPort: () =>
    'Check the quorum port (2888) of the elected server: firewalls, and the address that it binds',
  neverEstablished: () => 'is elected, and never established: too few followers join it within initLimit',
  'cannotDial.advice': () =>
    'Check whether those servers ran at that time, and whether a firewall rejects port 3888',
  noDialBack: (p: { ids: readonly number[] }) =>
    `reaches ${list(p.ids, 'en')}, which must dial back, and no line shows a vote from there`,
  'noDialBack.advice': () =>
    'Check that the others reach its election port (3888) at the address in their zoo.cfg; 0.0.0.0 there does not work',
  noVote: (p: { id: number | null }) =>
    `gets no vote from ${p.id}, which looks for a leader at the same time`,
  'noVote.advice': () =>
    'Check firewalls on the election port (3888), in both directions: a blocked one shows only when a leader is lost',
  fewVotes: (p: { ms: number }) =>
    `looks for a leader, and too few votes arrive${p.ms < 1_000 ? '' : ` for ${seconds(p.ms)}`}`,
  'fewVotes.advice': () =>
    'Check that the others run, and are not busy or cut off. If it still waits when they serve and can be reached, restart it: an old connection may be dead',
  knownBug: (p: { name: keyof typeof bugs; fixed: readonly string[] }) =>
    `${p.name}, fixed in ${list(p.fixed, 'en')}: ${bugs[p.name]}`,
  noKnownBug: (p: { name: keyof typeof bugs; release: string }) =>
    `No known bug of ${p.release} explains this: ${bugs[p.name]}`,
  'knownBug.advice': (p: { name: string; fixed: readonly string[] }) =>
    `The fix of ${p.name} is in ${alternatives(p.fixed, 'en')}, and in later releases of that line`,
  cited: (p: { said: Texts; basis: 'shown' | 'inferred'; places: string }) =>
    `${p.said.en} (${p.basis}: ${p.places})`,
  disagreeingTitle: () => 'Reconstruction from logs that does not agree with them',
  title: () => 'Reconstruction from logs: faults are inferred, messages are simulated',
};

export const logText = sayInEach(english, chinese);
