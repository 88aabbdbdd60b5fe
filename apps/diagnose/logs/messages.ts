/**
 * The messages of ZooKeeper 3.4 to 3.9 that say what an ensemble does; `alarms/` has its errors and warnings. A row is found by its `text`,
 * wherever that stands in a line, so no layout has to be known. Classes and line numbers change between releases, and are not used.
 */

/** What the exception below a message, or the message itself, gives as the reason. */
export type Reason = Extract<(typeof table)[number], { readonly reason: string }>['reason'];

/** An `alarm` is an error or warning, and has no text of its own. */
export type EventKind = Extract<(typeof table)[number], { readonly kind: string }>['kind'] | 'alarm';

export interface Fields {
  /** The other server. */
  readonly peer?: number;
  readonly zxid?: number;
  readonly epoch?: number;
  /** Milliseconds, a port, or the value of a setting. Of a vote, 1 if its receiver is LOOKING, else 0. */
  readonly amount?: number;
  /** A host, a release, a setting, the state in a vote, or the ids that have established a leader. */
  readonly word?: string;
  readonly leader?: number;
  /** The IP address and port that are bound or dialled; empty if the name did not resolve. */
  readonly address?: string;
}

export type MessageRow<Kind = EventKind, Why = Reason> = {
  /** At least `TEXT_MIN` characters (`scanner.ts`). */
  readonly text: string;
} & (
  | {
      readonly kind: Kind;
      /** @param from - The line from `text` on. @returns Null if it is another message after all. */
      readonly read?: (from: string, line: string) => Fields | null;
    }
  | { readonly reason: Why }
);

const number = (pattern: RegExp, text: string): number => Number(pattern.exec(text)?.[1] ?? Number.NaN);
const FIRST_NUMBER = /(\d+)/;
const HEX = /(0x[0-9a-f]+)/;
/** `zk3/10.0.0.3:2888`, `/10.0.0.3:2888`, `zk3/<unresolved>:3888`, `zk3:3888`: the name if there is one. */
const ADDRESS = /(?:address:?|to|port:) +\/?(?!leader|address)(\[[0-9a-f:]+\]|[\w.-]+)(?:\/\S*?)?:(\d+)/;

const zxid = (from: string): Fields => ({ zxid: number(HEX, from) });
const supported = (from: string): Fields => ({
  ...zxid(from),
  word: /\[ ?(\d[\d, ]*)\]/.exec(from)?.[1] ?? '',
});
const amount = (from: string): Fields => ({ amount: number(FIRST_NUMBER, from) });
const peer = (from: string): Fields => ({ peer: number(FIRST_NUMBER, from) });
const host = (from: string): Fields => ({ word: ADDRESS.exec(from)?.[1] ?? '' });
const endpoint = (from: string): Fields => ({
  ...host(from),
  address: /^[^/"]*\/([\da-f.:[\]]+:\d+)(?![\d|])/.exec(from)?.[1] ?? '',
});
/** Votes and other messages name roles, too. */
const role = (_: string, line: string): Fields | null =>
  /(?:- |INFO +|"|^)(?:LEAD|FOLLOW|OBSERV)ING(?: - LEADER|"|\s*$|\\[rn]| +[([])/.test(line) ? {} : null;
const tracker = (_: string, line: string): Fields =>
  line.includes('LeaderSessionT') ? { word: 'LEADING' } : {};
const setting =
  (word: string) =>
  (from: string): Fields => ({ word, amount: number(FIRST_NUMBER, from) });

const LABELS_FIRST =
  /n\.sid:(\d+), +n\.state:(\w+), +n\.leader:(-?\d+), +n\.round:\w+, +n\.peerEpoch:(\w+), +n\.zxid:(\w+)/;
const LABELS_LAST =
  /(-?\d+) \(n\.leader\), +(\w+) \(n\.zxid\).*? (\w+) \(n\.state\), +(\d+) \(n\.sid\)(?:, +(\w+) \(n\.peerE[pP]och\))?/;

const OWN_STATE = /my state:(\w+)|\b([A-Z]{7,9}) \(my state/;

/** Up to 3.5 each label follows its value. */
function vote(from: string): Fields | null {
  const first = LABELS_FIRST.exec(from);
  const [, before, after] = OWN_STATE.exec(from) ?? [];
  const own = (before ?? after) === undefined ? Number.NaN : Number((before ?? after) === 'LOOKING');
  if (first !== null)
    return {
      amount: own,
      peer: Number(first[1]),
      word: first[2] ?? '',
      leader: Number(first[3]),
      epoch: Number(first[4]),
      zxid: Number(first[5]),
    };
  const last = LABELS_LAST.exec(from);
  return (
    last && {
      amount: own,
      peer: Number(last[4]),
      word: last[3] ?? '',
      leader: Number(last[1]),
      epoch: Number(last[5]),
      zxid: Number(last[2]),
    }
  );
}

const table = [
  { text: 'Reading configuration from', kind: 'start' },
  { text: 'running in standalone mode', kind: 'standalone' },
  { text: 'running  in standalone mode', kind: 'standalone' },
  {
    text: 'zookeeper.version=',
    kind: 'release',
    read: (from, line) =>
      line.includes('Client env') ? null : { word: /\d+\.\d+\.\d+/.exec(from)?.[0] ?? '' },
  },
  { text: 'tickTime set to', kind: 'setting', read: setting('tickTime') },
  { text: 'with tickTime', kind: 'setting', read: setting('tickTime') },
  { text: 'initLimit set to', kind: 'setting', read: setting('initLimit') },
  { text: 'syncLimit set to', kind: 'setting', read: setting('syncLimit') },
  { text: 'election bind port', kind: 'ownAddress', read: endpoint },
  {
    text: 'not in the peer list',
    kind: 'notListed',
    read: (_from, line) => ({ amount: number(/My id (\d+)/, line) }),
  },
  { text: 'Exception while listening', kind: 'cannotBind' },
  {
    text: 'binding to port',
    kind: 'bindsClientPort',
    read: (from) => ({ amount: number(/:(\d+)(?![\d:.\]])/, from) }),
  },
  { text: 'highest zxid is', kind: 'loaded', read: zxid },
  {
    text: 'Creating new log file',
    kind: 'written',
    read: (from) => ({ zxid: Number.parseInt(/log\.([0-9a-f]+)/.exec(from)?.[1] ?? '', 16) }),
  },
  { text: 'Client attempting to establish', kind: 'attempt' },
  { text: 'Established session', kind: 'session' },
  { text: 'Committing global session', kind: 'session', read: tracker },
  // Since 3.5 this is the last line of a start that has succeeded.
  { text: 'Using checkIntervalMs', kind: 'written' },

  { text: 'New election. My id', kind: 'election', read: zxid },
  { text: 'Notification: ', kind: 'vote', read: vote },
  { text: 'Notification time out', kind: 'voteTimeout', read: amount },
  {
    text: 'Cannot open channel to',
    kind: 'cannotDial',
    read: (from) => ({ ...peer(from), ...endpoint(from.slice(23)) }),
  },
  { text: 'Connection broken for id', kind: 'connectionBroken', read: peer },
  {
    text: 'Have smaller server identifier',
    kind: 'smallerId',
    read: (from) => ({ peer: number(/(?:sid:|\((?=\d))(\d+)/, from) }),
  },
  { text: 'LEADING - LEADER ELECTION TOOK', kind: 'leading' },
  // The word alone is too short for the search.
  ...['- LEADING', 'O LEADING', '"LEADING"'].map((text) => ({ text, kind: 'leading' as const, read: role })),
  { text: 'FOLLOWING', kind: 'following', read: role },
  { text: 'OBSERVING', kind: 'observing', read: role },

  {
    text: 'Synchronizing with',
    kind: 'synchronizes',
    read: (from) => ({ peer: number(FIRST_NUMBER, from), zxid: number(/peerLastZxid=(\w+)/, from) }),
  },
  { text: 'Have quorum of supporters', kind: 'established', read: supported },
  { text: 'Not sufficient followers synced', kind: 'lostQuorum' },
  { text: ' followers, need', kind: 'lostQuorum' },
  { text: 'Timeout while waiting for epoch', kind: 'gaveUp' },
  { text: 'Waiting for a quorum of followers', kind: 'gaveUp' },
  { text: 'zxid lower 32 bits have rolled over', kind: 'rollover' },
  { text: 'Unexpected exception causing shutdown', kind: 'learnerLost' },
  { text: 'Unexpected exception in LearnerHandler', kind: 'learnerLost' },
  { text: '* GOODBYE ', kind: 'learnerLost' },
  {
    text: 'Ignoring unexpected exception',
    kind: 'learnerLost',
    read: (_, line) => (line.includes('LearnerHandler') ? {} : null),
  },
  { text: 'ncremental reconfig', kind: 'reconfig' },
  { text: 'Committing a reconfiguration', kind: 'reconfig' },
  {
    text: 'not in the current config',
    kind: 'notMember',
    read: (_from, line) => ({ peer: number(/Follower sid: (\d+)/, line) }),
  },
  { text: 'is from a different epoch', kind: 'wrongAck' },

  {
    text: 'Unexpected exception, ',
    kind: 'cannotConnect',
    read: (from) => (from.includes('tries=') ? endpoint(from.slice(from.indexOf('connecting to'))) : null),
  },
  { text: 'Successfully connected to leader', kind: 'connected', read: endpoint },
  { text: 'Getting a diff from', kind: 'synced' },
  { text: 'Getting a snapshot from', kind: 'synced' },
  { text: 'Truncating log to get in sync', kind: 'truncated', read: zxid },
  { text: 'following - broadcast', kind: 'serving' },
  { text: 'observing - broadcast', kind: 'serving' },
  { text: 'Learner received UPTODATE', kind: 'serving' },
  { text: 'Got zxid 0x', kind: 'transaction', read: zxid },
  { text: 'Exception when following the leader', kind: 'lostLeader' },
  { text: 'Exception when observing the leader', kind: 'lostLeader' },
  {
    text: 'Disconnected from leader',
    kind: 'disconnected',
    read: (from) =>
      from.includes('state: true') ? { ...host(from), amount: number(/for (\d+) ?ms/, from) } : null,
  },
  {
    text: 'Sync state: false',
    kind: 'neverSynced',
    read: (_, line) => ({ amount: number(/for (\d+) ?ms/, line) }),
  },

  {
    text: 'fsync-ing the write ahead log',
    kind: 'slowSync',
    read: (from) => ({ amount: number(/took (\d+)/, from) }),
  },
  {
    text: 'Detected pause in JVM',
    kind: 'jvmPause',
    read: (from) => ({ amount: number(/(\d+) ?ms/, from) }),
  },
  {
    text: 'Expiring session',
    kind: 'expired',
    read: (from) => ({ amount: number(/timeout of (\d+)/, from) }),
  },

  { text: 'EOFException', reason: 'closed' },
  { text: 'Connection reset', reason: 'closed' },
  { text: 'Broken pipe', reason: 'closed' },
  { text: 'Read timed out', reason: 'silence' },
  { text: 'Connection refused', reason: 'refused' },
  // In Chinese.
  { text: 'ConnectException: \u62d2', reason: 'refused' },
  { text: 'onnect timed out', reason: 'noAnswer' },
  { text: 'onnection timed out', reason: 'noAnswer' },
  { text: 'NoRouteToHost', reason: 'noAnswer' },
  { text: 'UnknownHostException', reason: 'unresolved' },
  { text: 'UnresolvedAddressException', reason: 'unresolved' },
  { text: '<unresolved>', reason: 'unresolved' },
  { text: 'NullPointerException', reason: 'nullPointer' },
  { text: 'Learner.syncWithLeader', reason: 'bug4394' },
  { text: 'changes proposed in reconfig', reason: 'reconfig' },
] as const satisfies readonly MessageRow<string, string>[];

export const messages: readonly MessageRow[] = table;
