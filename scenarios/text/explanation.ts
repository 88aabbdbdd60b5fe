/** The values that violate a property: English. Values of unknown kinds are printed as JSON. */
import { list, moment } from './format.ts';
import { txnText } from './narration/phrases.ts';
import { zxid } from './narration/words.ts';
import { isTxn, isVote, isZxid } from './values.ts';

type Values = Readonly<Record<string, unknown>>;

const labels: Readonly<Record<string, string>> = {
  acked: 'acknowledged up to',
  after: 'after',
  before: 'before',
  by: 'promised by',
  left: 'znodes left',
  claimed: 'transactions up to that zxid',
  committed: 'committed up to',
  deadlineUs: 'due at',
  epoch: 'epoch',
  expected: 'expected',
  found: 'found',
  has: 'has',
  index: 'position',
  lacks: 'lacks',
  lastProcessedZxid: 'its last zxid',
  leader: 'leader',
  leaders: 'leaders',
  lengthMs: 'its length in milliseconds',
  limitMs: 'milliseconds by the settings',
  mode: 'by',
  members: 'voters',
  other: 'other server',
  sinceUs: 'since',
  newest: 'newest epoch',
  ownRound: 'its own round',
  peer: 'from',
  promised: 'promised',
  round: 'round',
  server: 'server',
  stored: 'epoch on its disk',
  synced: 'synced up to',
  timer: 'timer',
  txns: 'transactions',
  vote: 'vote',
  voter: 'voter',
  voters: 'with servers',
  votes: 'votes',
  waitedMs: 'milliseconds waited',
  what: 'event',
  where: 'in its',
  why: 'reason',
  zxid: 'zxid',
};

export function valueText(key: string, value: unknown): string {
  if (value === null || (Array.isArray(value) && value.length === 0)) return 'none';
  if (key.endsWith('Us') && typeof value === 'number') return moment(value);
  if (isZxid(key, value)) return zxid(value);
  if (isVote(value)) return `${value.leader} (epoch ${value.peerEpoch}, zxid ${zxid(value.zxid)})`;
  if (isTxn(value)) return txnText(value);
  if (Array.isArray(value))
    return list(
      value.map((one) => valueText(key, one)),
      'en',
    );
  return typeof value === 'string' || typeof value === 'number' ? String(value) : JSON.stringify(value);
}

/** Fixed values of the model, written out and without a label. */
const phrases: Readonly<Record<string, string>> = {
  'epoch accepted': 'the epoch it has promised',
  'epoch current': 'the epoch whose leader it has accepted',
  'why again': 'delivered again',
  'why closed': 'closed without a reason',
  'why deleted': 'deleted too early',
  'why early': 'too early',
  'why hash': 'in a hash',
  'why index': 'in an index or a count',
  'why kept': 'kept too long',
  'why late': 'too late',
  'why leftOver': 'still running',
  'why secondAttempt': 'a second attempt',
  'why belowPromise': 'below its promise',
  'why needless': 'although the other side is reachable',
  'why notSet': 'not set',
  'why slow': 'too slow',
  'why tooLarge': 'too large',
  'why tooMany': 'too many',
  'why unstored': 'not on its disk',
  'why wrongLength': 'of another length',
  'why never proposed': 'never proposed',
  'why of another epoch': 'of another epoch',
};

const phrase = (key: string, value: unknown): string | undefined => phrases[`${key} ${String(value)}`];

export const explanationInEnglish = {
  'explained.values': (p: { values: Values }) =>
    Object.entries(p.values)
      .map(([key, value]) => phrase(key, value) ?? `${labels[key] ?? key} ${valueText(key, value)}`)
      .join(', '),
  'explained.startsWith': (p: {
    server: number;
    members: readonly number[] | null;
    release: string | null;
  }) =>
    `${p.server} starts${p.release === null ? '' : ` as ZooKeeper ${p.release}`}${p.members === null ? '' : ` with a zoo.cfg that lists ${list(p.members, 'en')}`}`,
  'explained.silent': (p: { server: number; isIdle: boolean }) =>
    p.isIdle ? `${p.server} takes no action` : `One of ${p.server}'s threads takes its next step`,
};
