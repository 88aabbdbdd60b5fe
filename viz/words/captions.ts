/** Captions of motions, the texts of their messages, and the words of the lined-up logs: English. */
import { list } from '../../scenarios/text/format.ts';
import type { Adoption, Share } from '../trace/happening.ts';

export interface Servers {
  readonly servers: readonly number[];
}

export type Hop = Servers & { readonly server: number };
export type Carried = Hop & { readonly what: string };

const names = ({ servers }: Servers): string =>
  servers.length > 5 ? `${servers.length} servers` : list(servers, 'en');
/** `1 votes`, `1 and 2 vote`. */
const does = (p: Servers, verb: string): string => `${names(p)} ${verb}${p.servers.length === 1 ? 's' : ''}`;
const share = ({ running, total }: Share): string => `${running} of ${total}`;
const weighed = (p: Share): string =>
  `${p.weight === undefined ? share(p) : `weight ${p.weight.join(' of ')}`}${p.hasGroups ? ', in groups' : ''}`;
const they = ({ servers }: Servers, one: string, several: string): string =>
  servers.length === 1 ? one : several;
const quorum = ({ hasQuorum }: Share): string => (hasQuorum ? 'a quorum' : 'no quorum');

export const captionsInEnglish = {
  start: (p: Servers & { isAgain: boolean }) => `${does(p, 'start')}${p.isAgain ? ' again' : ''}`,
  elect: (p: Servers) => `${does(p, 'look')} for a leader`,
  ownVote: (p: Servers) => `${they(p, 'It', 'Each')} votes for itself`,
  noVote: (p: Servers) => `${they(p, 'It has no vote, and asks', 'They have no vote, and ask')} who leads`,
  silence: (p: Hop & { time: string }) =>
    `${does(p, 'give')} up on ${p.server}: ${they(p, 'it has', 'they have')} read nothing for ${p.time}`,
  disconnected: (p: Hop) => `${does(p, 'lose')} the connection to ${p.server}`,
  stepsDown: (p: { server: number }) => `${p.server} steps down: it counts too few answers`,
  roundReaches: (p: Servers & { round: number }) => `A vote of round ${p.round} reaches ${names(p)}`,
  adoptRound: (p: Servers) =>
    `${they(p, 'It moves to that round, and counts', 'They move to that round, and count')} the votes anew`,
  ignoreVote: (p: Servers & { round: number }) =>
    `${they(p, 'It is', 'They are')} in round ${p.round}, and ${they(p, 'ignores', 'ignore')} the old vote`,
  proposesEpoch: (p: { server: number; epoch: number; isSent: boolean }) =>
    `${p.server} proposes epoch ${p.epoch}${p.isSent ? ', and asks its followers to promise it' : ''}`,
  promise: (p: Hop & { epoch: number }) => `${does(p, 'promise')} epoch ${p.epoch} to ${p.server}`,
  promiseMeans: 'That is a promise to follow no leader of an earlier epoch',
  ownsEpoch: (p: Hop & { epoch: number }) =>
    `${p.server} takes epoch ${p.epoch}: it counts the ${they(p, 'promise', 'promises')} of ${names(p)} as a quorum`,
  voteReaches: (p: Hop) => `A vote for ${p.server} reaches ${names(p)}`,
  adoptVote: (p: Servers & { reason: Adoption['reason']; isPlain: boolean }) => {
    const why = {
      peerEpoch: p.isPlain ? 'a later leader’s data' : 'larger epoch',
      zxid: p.isPlain ? 'newer data' : 'same epoch, larger zxid',
      sid: `same ${p.isPlain ? 'data' : 'zxid'}, larger id`,
      sidAlone: 'larger id, whatever the data',
    }[p.reason];
    return `${they(p, 'It adopts', 'They adopt')} it: ${why}`;
  },
  votesSoFar: (p: Share) => `That makes ${weighed(p)}${p.hasQuorum ? '' : ': no quorum'}`,
  reportLeader: (p: Hop) => `${does(p, 'name')} ${p.server} as leader`,
  join: (p: Hop & { isObserving: boolean }) =>
    `So ${does(p, p.isObserving ? 'observe' : 'follow')} ${p.server} at once`,
  leads: (p: Hop & { epoch: number | null }) =>
    `${p.server} now leads${p.epoch === null ? '' : ` epoch ${p.epoch}`}: it counts ${names(p)} as having its data`,
  sync: {
    DIFF: (p: Hop) => `${p.server} sends ${names(p)} the missing entries (DIFF)`,
    TRUNC: (p: Hop) => `${p.server} tells ${names(p)} to remove entries at the end of the log (TRUNC)`,
    SNAP: (p: Hop) => `${p.server} sends ${names(p)} all its data (SNAP)`,
  },
  remove: (p: { server: number; what: string; wasCommitted: boolean }) =>
    `${p.server} removes ${p.what} from its log${p.wasCommitted ? ', including committed data' : ''}`,
  replace: (p: { server: number; leader: number; what: string }) =>
    `${p.server} replaces its data with that of ${p.leader}, and loses ${p.what} of its own`,
  serve: (p: Servers) => `${does(p, 'begin')} to serve clients`,
  likewise: (p: Servers) => `; the same for ${names(p)}`,
  aClient: 'A client',
  quoted: (text: string) => `"${text}"`,
  asks: (p: { client: string; server: number; what: string }) => `${p.client} asks ${p.server} to ${p.what}`,
  operations: {
    set: (what: string) => `save ${what}`,
    get: (what: string) => `read ${what}`,
    sync: () => 'catch up (sync)',
  },
  forwards: (p: Carried) => `${p.server} passes ${p.what} to its leader, ${names(p)}`,
  cannotReach: (p: Carried) => `The link to ${names(p)} is cut`,
  accepts: (p: Carried) => `${p.server} accepts ${p.what} for its log`,
  proposes: (p: Carried) =>
    `${p.server} proposes ${p.what}${p.servers.length === 0 ? '' : ' to its followers'}`,
  reachesTooFew: (p: Share) => `With the leader, only ${weighed(p)} can get it now: no quorum`,
  acknowledge: (p: Hop) =>
    `The ${they(p, 'ACK', 'ACKs')} of ${names(p)} ${they(p, 'reaches', 'reach')} ${p.server}`,
  /** While the members change, one count would be wrong for one of the two lists. */
  commits: (p: Share & Carried) =>
    `${p.server} commits ${p.what}: acknowledged by ${names(p)}${p.running === p.servers.length ? ` (${weighed(p)})` : ''}`,
  announces: (p: Carried) => `${p.server} reports the commit of ${p.what} to ${names(p)} (COMMIT)`,
  entries: (count: number) => (count === 1 ? '1 entry' : `${count} entries`),
  /** A refused request is proposed, too, but is not drawn. */
  several: (count: number, areChanges: boolean) => `${count} ${areChanges ? 'changes' : 'requests'}`,
  cut: 'The network is cut',
  side: (p: Share) =>
    `${names(p)}: ${weighed(p)}${p.running < p.servers.length ? ' voters running' : ''}, ${quorum(p)}`,
  stillRun: (p: Share) => `Still running: ${weighed(p)}, ${quorum(p)}`,
  stillSplit: (p: Servers) => `${names(p)} still lead: that does not undo a split brain`,
  /** Requests that open or close a session are not counted. */
  more: (count: number) => `And at least ${count} more ${count === 1 ? 'request' : 'requests'}`,
  silentUntil: (time: string) => `After that, nothing happens until ${time}`,
  violated: (property: string, time: string) => `The property "${property}" is violated at ${time}`,
  /** The terminal writes a packet with an arrow. */
  spelledOut: (text: string) =>
    text.replace(/(\d) → (\S+): /, '$1 sends to $2: ').replace(/(\d) ← (\S+): /, '$1 receives from $2: '),
  ends: 'The run ends here.',
  tryIt:
    'Your turn: choose a server to kill it or write through it, or drag a line across the ring to cut the network.',
  killIt: 'Press Kill to see an election.',
  begins: 'Press Next to see what happens.',

  /** The words by which a sentence names a number of the servers. */
  facts: {
    round: /\bround\b/,
    epoch: /epoch/i,
    promised: /promis/,
    zxid: /zxid|(?<![\d.]|configuration )\d+\.\d+(?!\.?\d| ?m?s\b)/,
  },

  // On messages.
  ignored: '✗ ignored',
  promiseOf: (epoch: number) => `promise ${epoch}`,
  voteFor: (candidate: number) => `vote for ${candidate}`,
  round: (round: number) => `round ${round}`,
  itLeads: (leader: number) => `${leader} leads`,
  after: (zxid: string) => `after ${zxid}`,
  newerData: 'newer data',
  allData: 'all data',
  rungs: { peerEpoch: 'epoch', zxid: 'zxid', sid: 'id' },

  // The logs.
  logs: 'Logs',
  epoch: (epoch: number) => `epoch ${epoch}`,
  purposes: {
    createSession: 'session opened',
    closeSession: 'session closed',
    refused: 'refused request',
    write: 'write',
  },
  standings: { proposed: 'proposed', committed: 'committed', truncated: 'removed' },
  noEntries: 'All logs are empty.',
  notOnDisk: 'not on disk',
  missing: 'missing',
  received: 'just received',
  answered: 'answered',
  differs: 'this differs',
  leftOut: (count: number) => (count === 1 ? '1 entry is left out' : `${count} entries are left out`),
};

export type CaptionWords = typeof captionsInEnglish;
