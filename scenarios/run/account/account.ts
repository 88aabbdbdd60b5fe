/**
 * The account of a run or a search: what was asked, and what happened to each of it. `verdictOf` is the only place that decides
 * a pass (docs/design/stories.md).
 */
import type { LocalText } from '../../text/language.ts';
import type { Message } from '../../text/message.ts';
import type { Path } from '../../text/mistakes/scenarioError.ts';
import { bothSeen, type KnownBugSeen } from './knownBugSeen.ts';

/** `failed`: something bad was seen. `noVerdict`: something that was asked for never happened, or nothing was judged. */
export type Verdict = 'passed' | 'failed' | 'noVerdict';

/** Claims are judged. `program` is the user's code or command; `finding` is a judgement of files, such as logs or a history. */
const CLAIMS = ['property', 'invariant', 'expectation', 'program', 'finding'] as const;

/** `step`: a fault, a trigger or a request. `run`: about the run or the search as a whole. */
export type EntryKind = (typeof CLAIMS)[number] | 'step' | 'run';

interface Asked {
  readonly kind: EntryKind;
  /** Unique within its kind, and the same in each run of a search: the name of a property, the number of a step. */
  readonly name: string;
  /** Code reads these fields, and takes no fact from a name. */
  readonly topic?:
    | 'accepted'
    | 'limits'
    | 'loop'
    | 'paths'
    | 'idleStep'
    | 'otherDelays'
    | 'failedVerb'
    | 'stopped'
    | 'resumed'
    | 'unexplained';
  /** Of `accepted`: the bugs whose fixes prevent the failures that it counts. */
  readonly bugs?: readonly string[];
  /** Of `idleStep` and `otherDelays`: the name of the step or the expectation. */
  readonly of?: string;
  readonly isWarning?: true;
  /** Where it stands in the story. */
  readonly path?: Path;
  /** Of an invariant or an expectation in a search: how many runs have judged it. */
  readonly runs?: number;
  /** The story as it is written has judged it, too, beside the runs of the search. */
  readonly isAsWritten?: true;
  readonly wait?: Wait;
  /** The known bug behind the failures that it counts. */
  readonly known?: KnownBugSeen;
}

/** Of a `within`: its longest wait by the clock, the excused part of that, and the most that has counted of any wait. */
export type Wait = Readonly<Record<'us' | 'excusedUs' | 'countedUs', number>>;

export const longer = (a: Wait | undefined, b: Wait): Wait => ({
  ...(a && (a.us - b.us || a.excusedUs - b.excusedUs) > 0 ? a : b),
  countedUs: Math.max(a?.countedUs ?? 0, b.countedUs),
});

/** It happened; or it is a claim that had something to judge, and held. */
interface Seen extends Asked {
  readonly outcome: 'seen';
  /** Of an expectation: its claim. */
  readonly text?: Message | LocalText;
  /** Of a claim that some run must reach. */
  readonly isReached?: true;
}

/** `missed`: it never happened, or had nothing to judge. `bad`: it was judged, and did not hold. */
export interface Remark extends Asked {
  readonly outcome: 'missed' | 'bad';
  /** One sentence that names it; of an expectation, its claim. `remarkText` gives the whole. */
  readonly text: Message | LocalText;
  /** Of an expectation: what was found instead, or why it had nothing to judge. */
  readonly because?: Message | LocalText;
  readonly atUs?: number;
  /** The case of the story in which it was found. */
  readonly label?: LocalText;
  /** The verdict does not need it. */
  readonly isOptional?: true;
}

/** Plain data. */
export type Entry = Seen | Remark;
export type Account = readonly Entry[];

export function verdictOf(account: Account): Verdict {
  if (badIn(account).length > 0) return 'failed';
  return missedIn(account).length > 0 ? 'noVerdict' : 'passed';
}

export const badIn = (account: Account): readonly Remark[] => remarksIn(account, 'bad');

/** @returns What keeps an account from a pass, besides what is bad. One in which no claim was judged has missed that. */
export function missedIn(account: Account): readonly Remark[] {
  const missed = remarksIn(account, 'missed');
  const isJudged = account.some(
    ({ kind, outcome }) =>
      outcome === 'bad' || (outcome === 'seen' && CLAIMS.some((claim) => claim === kind)),
  );
  return isJudged || missed.length > 0 ? missed : [NOTHING_JUDGED];
}

const remarksIn = (account: Account, outcome: Remark['outcome']): readonly Remark[] =>
  account.filter((entry): entry is Remark => entry.outcome === outcome && entry.isOptional !== true);

const NOTHING_JUDGED: Remark = {
  kind: 'run',
  name: 'judged',
  outcome: 'missed',
  text: { id: 'account.nothingJudged', params: {} },
};

/** @param text - False: this run shows that no run of its search needs the warning. */
export const warning = (about: string, text: Remark['text'] | false): Entry => ({
  kind: 'run',
  name: `warning ${about}`,
  isWarning: true,
  ...(text ? { outcome: 'missed', text, isOptional: true } : { outcome: 'seen' }),
});

export const isWarning = (entry: Entry): boolean => entry.isWarning === true;

const WEIGHTS = { missed: 0, seen: 1, bad: 2 } as const;

/** @returns The account of a search. What is bad in one run is bad; what has happened in one run has happened. */
export function together(...accounts: readonly Account[]): Account {
  const entries = new Map<string, Entry>();
  for (const account of accounts)
    for (const entry of account) {
      const key = `${entry.kind} ${entry.name}`;
      const known = entries.get(key);
      const kept = known === undefined || WEIGHTS[entry.outcome] > WEIGHTS[known.outcome] ? entry : known;
      const runs = (known?.runs ?? 0) + (entry.runs ?? 0);
      const wait = entry.wait ? longer(known?.wait, entry.wait) : known?.wait;
      const seen = entry.known && { known: bothSeen(known?.known, entry.known) };
      entries.set(
        key,
        runs > 0 || wait ? { ...kept, ...(runs > 0 && { runs }), ...(wait && { wait }), ...seen } : kept,
      );
    }
  return [...entries.values()];
}

/** @returns The account of one run of a search. It counts for each claim of the user that it has judged, unless the entry says otherwise. */
export const asOneRun = (account: Account): Account =>
  account.map((entry) =>
    isOwnClaim(entry) && entry.outcome !== 'missed' && entry.runs === undefined
      ? { ...entry, runs: 1 }
      : entry,
  );

export const isOwnClaim = ({ kind }: Entry): boolean => kind === 'invariant' || kind === 'expectation';
