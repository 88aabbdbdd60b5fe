/**
 * Bugs of elections, synchronisations and restarts that ZooKeeper has fixed, and that the model has in no release.
 *
 * Source: the commits to `server/quorum`, `server/persistence` and `ZKDatabase` since 3.4.5.
 */
import type { History } from './record.ts';

/** The releases are lists as in `History`. Without `introduced`, 3.4.5 has the bug. */
type Row = readonly [sentence: string, fixed: string, introduced?: string];

const byJiraNumber = {
  1387: ['A server lacking acceptedEpoch writes the wrong epoch file', '3.4.6 3.5.0'],
  1448: ['A server that reloads its data keeps stale quota paths', '3.4.6 3.5.0'],
  1460: ['A server refuses an IPv6 address in its list of members', '3.4.9 3.5.2 3.6.0'],
  1552: ['An observer does not log the transactions it applies', '3.4.6 3.5.0'],
  1697: ['A leader counts freshly synchronised followers as silent too early', '3.4.6 3.5.0'],
  1781: ["A server's log writer fails if snapCount is 1", '3.4.6 3.5.0'],
  1784: ['A synchronising observer misreads a committed reconfiguration', '3.5.1 3.6.0', '3.5.0'],
  1797: ['A purge can delete a log file just begun', '3.4.7 3.5.0'],
  1798: ['A stopping log writer leaves its last transactions unsynced', '3.4.6 3.5.0'],
  1818: ["Old and new servers' votes for one leader may mismatch", '3.5.5 3.6.0', '3.5.0'],
  1844: ['A server leaves log files open after loading or truncating', '3.4.6 3.5.0'],
  1861: ['Racing threads can replace a queue of outgoing votes', '3.4.11 3.5.0'],
  1878: ['A server refuses to start if dataLogDir is missing', '3.4.7 3.5.0'],
  1900: ['A learner with no log to truncate fails uncleanly', '3.4.7 3.5.0'],
  1936: ['A starting server exits if its purge creates directories first', '3.5.7 3.6.0'],
  2029: ['A leader keeps leading although it cannot accept learners', '3.5.1 3.6.0'],
  2030: ['A server stores a relative path to its dynamic configuration', '3.5.1 3.6.0', '3.5.0'],
  2033: ['A leader sends TRUNC to a follower already in sync', '3.4.7 3.5.0'],
  2080: ['A server can deadlock when reconfiguration restarts its election', '3.5.3 3.6.0', '3.5.0'],
  2171: ['A reverse name lookup can delay an election connection', '3.5.1 3.6.0', '3.5.0'],
  2186: ['A malformed first message can kill the election listener', '3.4.7 3.5.1 3.6.0', '3.4.6 3.5.0'],
  2201: ["A stalled snapshot transfer blocks the leader's writes", '3.4.7 3.5.1 3.6.0'],
  2244: ['A server on Windows cannot restart after rewriting its configuration', '3.5.2 3.6.0', '3.5.1'],
  2249: ['Padding the log can corrupt a large transaction', '3.4.12 3.5.4 3.6.0'],
  2307: ['A server keeps an epoch that it failed to store', '3.5.8 3.6.3 3.7.0'],
  2347: ['A server can deadlock while it shuts its role down', '3.4.8', '3.4.7'],
  2380: ['A leader that loses its quorum can deadlock stepping down', '3.5.2 3.6.0', '3.5.0'],
  2383: ['A starting server takes connections before it is ready', '3.4.10 3.5.3 3.6.0'],
  2574: ['A purge deletes a log that a kept snapshot needs', '3.4.10 3.5.3 3.6.0', '3.4.7 3.5.0'],
  2579: ['A server starts although its data directories are not writable', '3.4.10 3.5.3 3.6.0'],
  2691: ['A server may resolve a peer to an unreachable address', '3.4.11', '3.4.7'],
  2778: ['A synchronising learner can deadlock with its election connections', '3.5.5 3.6.0', '3.5.3'],
  2808: ['An upgraded server miscounts the users of an ACL', '3.5.4 3.6.0', '3.5.3'],
  2836: ['Timeouts while accepting connections can end the election listener', '3.5.6 3.6.0'],
  2847: ['A reconfiguration binds a client port that is already bound', '3.6.0', '3.5.0'],
  2873: ['A server starts with one port for quorum and election', '3.5.5 3.6.0'],
  2926: ["A leader's snapshot can hold a session not yet committed", '3.6.0'],
  2960: ['A server swaps its snapshot and log directories', '3.4.12', '3.4.11'],
  2982: ["A learner does not look up its leader's name again", '3.5.4 3.6.0', '3.5.0'],
  2988: ['A server accepts votes for a candidate it does not know', '3.4.13 3.5.4 3.6.0'],
  3006: ['A leader without a snapshot can fail synchronising a learner', '3.5.4 3.6.0', '3.5.0'],
  3057: ['A server rejects election connections that name an IPv6 address', '3.5.7 3.6.0', '3.5.0'],
  3082: ['A server with a full disk leaves empty snapshot files', '3.6.0'],
  3127: ['A snapshot can count a half-applied multi as complete', '3.5.5 3.6.0'],
  3144: ['A snapshot can miss a session change its zxid covers', '3.6.0'],
  3231: ['A purge can keep only invalid snapshots', '3.6.0'],
  3240: ["A learner that shuts down leaves its leader's connection open", '3.5.10 3.6.0'],
  3249: ["A replayed create can set its parent's cversion back", '3.6.0'],
  3296: ['Failed TLS handshakes leave election connections open, delaying others', '3.6.0', '3.5.5'],
  3306: ['A znode from a fuzzy snapshot can lack its ACL', '3.6.0'],
  3531: ['A stalled snapshot holds the ACL lock, blocking requests', '3.6.0'],
  3574: ["A learner's slowly closing socket delays its next election", '3.7.0'],
  3758: ['A learner never dials a leader that ignores reachability probes', '3.6.1 3.7.0', '3.6.0'],
  3769: ['A malformed vote kills the thread that receives votes', '3.5.8 3.6.1 3.7.0'],
  3774: ["A leader's slowly closing socket delays its pings", '3.7.0'],
  4220: ['A server dials the same failed election address twice', '3.5.10 3.6.3 3.7.0', '3.5.0'],
  4537: ['A server can overlook a commit until the next request', '3.6.4 3.7.2 3.8.1 3.9.0', '3.6.0'],
  4708: ['A reconfiguration can replace a leader whose name was unresolved', '3.10.0', '3.5.0'],
  4753: ["With SASL, a server can skip the check of a peer's host", '3.7.2 3.8.3 3.9.1', '3.4.10 3.5.4'],
  4787: ['A server with an unusual default charset cannot join', '3.8.5 3.9.4', '3.7.0'],
  4886: ['With SASL, an observer with a low id cannot join', '3.8.5 3.9.4', '3.5.4'],
} as const satisfies Record<number, Row>;

export type UnmodelledNumber = keyof typeof byJiraNumber;

export interface UnmodelledBug extends History {
  readonly name: string;
  readonly number: UnmodelledNumber;
  readonly sentence: string;
}

export const unmodelledBugs: readonly UnmodelledBug[] = Object.entries<Row>(byJiraNumber).map(
  ([number, [sentence, fixed, introduced]]) => ({
    name: `ZOOKEEPER-${number}`,
    number: Number(number) as UnmodelledNumber,
    sentence,
    fixed: fixed.split(' '),
    ...(introduced === undefined ? { seenIn: '3.4.5' } : { introduced: introduced.split(' ') }),
  }),
);

/** Those with which a server can lose an epoch or a transaction that it has acknowledged. */
export const unmodelledLosses: readonly string[] = (
  [1387, 1797, 1798, 2249, 2307, 2574, 3231] satisfies UnmodelledNumber[]
).map((number) => `ZOOKEEPER-${number}`);
