/** What servers wait for, and what hinders them: English. */
import { names } from '../../text/narration/phrases.ts';

type Ids = readonly number[];

const are = (ids: Ids, one: string, many: string): string => `${names(ids)} ${ids.length === 1 ? one : many}`;

const goals = (leader: number | null) => ({
  votes: `a quorum of votes${leader === null ? '' : ` for ${leader}`}`,
  decision: `the end of the election of ${leader}, for which a quorum has voted`,
  leader: 'enough answers that name the same leader',
  followers: 'a quorum of followers, after winning the election',
  acknowledgements: 'answers that it counts as a quorum',
  connection: `a connection to the elected leader ${leader}`,
  epoch: `an agreement with ${leader} on the epoch`,
  sync: `the end of the synchronisation with ${leader}`,
  commits: `commits from leader ${leader}`,
  roleEnd: 'the log or a snapshot to be written, before the next election',
});

const ofServer = (ids: Ids) => ({
  down: `${are(ids, 'is', 'are')} down`,
  paused: `${are(ids, 'is', 'are')} paused`,
  starting: `${are(ids, 'runs, but is', 'run, but are')} not voting at present`,
  damaged: `${are(ids, 'runs, but cannot load its', 'run, but cannot load their')} damaged data`,
  untrusted: `${are(ids, 'has', 'have')} an empty database, which is not trusted`,
  backOff: `${are(ids, 'has', 'have')} too few matching votes, and will ask again after a back-off`,
  observer: `${are(ids, 'is an observer, and does', 'are observers, and do')} not count towards a quorum`,
  hung: `a thread hangs on ${names(ids)}`,
  diskFull: `the disk is full on ${names(ids)}`,
  diskFails: `a disk error keeps ${names(ids)} from logging writes`,
  diskSlow: `the disk is slow on ${names(ids)}`,
});

const ofWay = {
  unresolved: 'the name does not resolve',
  unresolvedCached:
    'the name did not resolve, and Java caches that for 10 s (networkaddress.cache.negative.ttl)',
  unresolvedAtStart: 'the name did not resolve at the start, and this release never looks it up again',
  oldAddress: 'the address is old, and the name does not resolve',
  oldAddressCached: 'the address is old; Java caches names for 30 s (networkaddress.cache.ttl)',
  oldAddressAtStart: 'the address is old, and this release looks up names only at its start',
  wrongAddress: 'zoo.cfg has a wrong address or none',
  wildcard: 'the call back goes to 0.0.0.0, which the caller gave as its address (ZOOKEEPER-2164)',
  handshake: '3.4.5 does not understand the newer handshake (ZOOKEEPER-1633)',
  unlisted: 'the member lists differ',
  cut: 'the link is cut',
  dropped: 'a firewall drops the packets',
  rejected: 'a firewall rejects the connection',
  notListening: 'nothing listens there',
  deadConnection: 'the connection looks open, but is dead',
  retransmission: 'TCP has not yet resent the lost packets',
  held: 'a message between them is held',
  lossy: 'the link loses packets',
  slow: 'the link is slow',
};

export type Goal = keyof ReturnType<typeof goals>;
export type OfServer = keyof ReturnType<typeof ofServer>;
export type OfWay = keyof typeof ofWay;

export const english = {
  label: 'waiting',
  repair: '"zablab diagnose" searches for steps that end this wait; give it the same arguments',
  goals,
  ofServer,
  ofWay,
  waits: (ids: Ids, goal: string) => `${are(ids, 'waits', 'wait')} for ${goal}`,
  /** @param peers - Null: each other. */
  way(ids: Ids, peers: Ids | null, port: string | null, kind: OfWay): string {
    const whom = peers === null ? 'each other' : names(peers);
    if (kind === 'unlisted') return `${names(ids)} would not count the votes of ${whom}: `;
    const verb =
      kind === 'slow' || kind === 'lossy'
        ? `${are(ids, 'has', 'have')} trouble reaching`
        : `${names(ids)} cannot reach`;
    return `${verb} ${whom}${port === null ? '' : ` on the ${port} port`}: `;
  },
  over: (text: string) => `${text} (at the last attempt; no longer so)`,
  mended: (text: string) => `${text}. Its name resolves correctly by now`,
  group: (ids: Ids, group: number, members: Ids) =>
    `${are(ids, 'reaches', 'reach')} no majority of group ${group} (${names(members)})`,
  likewise: (ids: Ids) => `; similar for ${names(ids)}`,
  at: (time: string, text: string) => `at ${time}, ${text}`,
};
