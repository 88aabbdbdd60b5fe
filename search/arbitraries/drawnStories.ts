/** The account of all stories that fast-check draws for one property. It asks of them together what a search asks of its runs. */
import {
  type Account,
  asOneRun,
  type Entry,
  isOwnClaim,
  isWarning,
  missedIn,
  type Remark,
  together,
  verdictOf,
} from '../../scenarios/run/account/account.ts';
import { isUnreached, type JudgedAlone } from './judgeAlone.ts';

/** More than four stories of five without a verdict are too many. Fewer than this many may be chance. */
const [DROPPED_FOR_EACH_MAX, DROPPED_MIN] = [4, 40];

export class DrawnStories {
  stories = 0;
  /** How many had no verdict, and the first reason for that. */
  dropped = 0;
  reason: Remark | null = null;
  /** The claims, and whether an optional fault has happened. */
  private claims: Account = [];

  /** @param idle - `counts`: a story in which a claim has nothing to judge has a verdict. @returns What keeps this story from one. */
  add({ account, added }: JudgedAlone, idle: 'counts' | 'drops'): readonly Remark[] {
    const missed = missedIn(account).filter(
      (one) => !isUnreached(one) && (idle === 'drops' || one.kind !== 'invariant'),
    );
    this.stories++;
    this.claims = together(
      this.claims,
      asOneRun(
        account.filter((one) => isOwnClaim(one) && (one.kind === 'invariant' || one.outcome === 'seen')),
      ),
      account.filter(isWarning),
      added,
      account.filter(({ topic, known }) => topic === 'accepted' || topic === 'paths' || known !== undefined),
    );
    if (missed.length > 0) [this.dropped, this.reason] = [this.dropped + 1, this.reason ?? missed[0] ?? null];
    return missed;
  }

  /** @param isOver - No more stories come. */
  hasDroppedTooMany(isOver: boolean): boolean {
    const { dropped, stories } = this;
    return dropped > DROPPED_FOR_EACH_MAX * (stories - dropped) && (isOver || dropped >= DROPPED_MIN);
  }

  /** What has happened in no story so far. */
  get missed(): readonly Remark[] {
    return this.claims.filter((one): one is Remark => one.outcome === 'missed' && !isWarning(one));
  }

  accountOf(isOver: boolean): Account {
    const { dropped, stories, reason } = this;
    if (reason === null || !this.hasDroppedTooMany(isOver)) return [...this.claims, JUDGED];
    const text = { id: 'account.dropped', params: { dropped, stories } } as const;
    return together(this.claims, [{ kind: 'run', name: 'dropped', outcome: 'missed', text }, reason]);
  }
}

const JUDGED: Entry = { kind: 'property', name: 'built in', outcome: 'seen' };

/** Helpers and assertions may lie between a property and its call of this package. */
const FRAMES_MAX = 50;

export function framesOfStack(): readonly string[] {
  const limited = Error as { stackTraceLimit?: number | undefined };
  const { stackTraceLimit } = limited;
  limited.stackTraceLimit = FRAMES_MAX;
  const { stack = '' } = new Error('where');
  limited.stackTraceLimit = stackTraceLimit;
  return stack.split('\n').slice(1);
}

/** Whether fast-check is running a predicate, and may call it again with a simpler story. */
export const isInProperty = (frames = framesOfStack()): boolean =>
  frames.some((frame) => /Property\w*\.run .*fast-check/.test(frame));

/** After this many stories, what none of them has reached will not come. */
const WAITS_MAX = 100;

let running: { readonly stack: string; readonly drawn: DrawnStories; hasFailed: boolean } | null = null;

/**
 * A run without a verdict fails a test that has only that run. To fast-check the error is a precondition that is not met: it draws another story,
 * and never shrinks a violation to one that checks nothing. A predicate is not told when its property ends, so no story counts before each
 * `sometimes` has been reached and an optional fault has happened.
 *
 * @param onEnd - Is called after a property that has not failed.
 * @throws Error with the text of an account that has no verdict.
 */
export function requireVerdict(
  judged: JudgedAlone,
  textOf: (account: Account) => string,
  onEnd?: (drawn: DrawnStories) => void,
): void {
  const frames = framesOfStack();
  const verdict = verdictOf(judged.account);
  if (!isInProperty(frames)) {
    if (verdict === 'noVerdict') throw skipping(new Error(textOf(judged.account)));
    return;
  }
  const stack = frames.join();
  if (running?.stack !== stack) {
    const own = { stack, drawn: new DrawnStories(), hasFailed: false };
    running = own;
    // The stories of a property that is not async are all drawn before this.
    if (!/asyncProperty/i.test(stack))
      void Promise.resolve().then(() => {
        if (running === own) running = null;
        if (!own.hasFailed) onEnd?.(own.drawn);
      });
  }
  const { drawn, hasFailed: isShrinking } = running;
  running.hasFailed ||= verdict === 'failed';
  if (verdict === 'failed') return;
  const missed = drawn.add(judged, 'drops');
  const isWaiting = drawn.missed.length > 0 && !isShrinking;
  if (missed.length === 0 && !isWaiting) return;
  const isHopeless = drawn.hasDroppedTooMany(false) || (isWaiting && drawn.stories >= WAITS_MAX);
  if (isShrinking || !(isHopeless || judged.isRefused)) throw skipping(new Error('no verdict'));
  running.hasFailed = true;
  throw new Error(textOf(isHopeless ? drawn.accountOf(false) : judged.account));
}

const skipping = (error: Error): Error =>
  Object.defineProperty(error, 'footprint', { value: Symbol.for('fast-check/PreconditionFailure') });
