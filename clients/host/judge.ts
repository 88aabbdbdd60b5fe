/** Judges the runs of a host while they go on, and keeps the account of all of them: each `reset` begins another. */
import { isUnder, operationOf, pathsOf } from '../../model/client/faults/requestPattern.ts';
import { properties as builtIn, type RelayObservation, type ZabProcess } from '../../model/index.ts';
import { TRANSACTIONS_KEPT } from '../../model/properties/recentPast.ts';
import type { Property, SeenObservation } from '../../sim/index.ts';
import {
  type Account,
  badIn,
  type Entry,
  missedIn,
  type Remark,
  together,
} from '../../scenarios/run/account/account.ts';
import { refusalIn } from '../../scenarios/run/account/effects.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import type { LiveFault } from '../../scenarios/story/inputs/inputFaults.ts';
import { authoredInput, type InputPlace, type LiveInput } from '../../scenarios/story/inputs/liveInput.ts';
import { resolveScenario } from '../../scenarios/story/resolve/resolve.ts';
import type { AuthoredInput } from '../../scenarios/story/authored/authoredInput.ts';
import type { LiveEnsemble } from './liveEnsemble.ts';
import type { LiveOptions } from './liveTypes.ts';
import { MissedVerbs } from './missedVerbs.ts';
import { onlyEnds } from './onlyEnds.ts';

/** A property is violated now. */
export interface JudgeNews {
  readonly kind: 'violated';
  readonly remark: Remark;
}

export interface JudgeOptions {
  readonly transactionsKept?: number;
  /** Gives what else watches the run that begins. */
  readonly watchers?: () => readonly Property<ZabProcess>[];
  /** A live ensemble does not judge the expectations of its story. This does, given the story with the inputs of a run that has ended. */
  readonly expectationsIn?: (story: Scenario, ensemble: LiveEnsemble) => Account;
  /** After this many transactions, the inputs for `expectationsIn` are dropped. By default as many as are kept. */
  readonly replayedMax?: number;
  readonly onRunEnd?: (account: Account, ensemble: LiveEnsemble) => void;
}

/** What is known of the run that goes on. */
interface Current {
  readonly story: Scenario;
  /** For the replay that judges the expectations of the story. Null: there is none. */
  inputs: AuthoredInput[] | null;
  transactions: number;
  /** How many violations were looked at, and the names of those that were reported. */
  breaches: number;
  readonly reported: Set<string>;
  isUsed: boolean;
  hasVerbs: boolean;
  hasTriggers: boolean;
  readonly verbs: MissedVerbs;
  /** Null: none has succeeded or was refused. */
  requests: Entry | null;
  /** The run has become too long for that replay. */
  isTooLong: boolean;
}

const claims = builtIn.filter(({ mood }) => mood !== 'sometimes');
const REQUESTS = { kind: 'run', name: 'requests' } as const;
/** The name of the entry that says whether a client has made a request, or a verb has changed something. */
export const USE = 'use';

const FORGOTTEN = 'forgotten';
const LENGTH = 'length';

export const hasExpectations = ({ expect, steps }: Scenario): boolean =>
  expect !== undefined || steps.some((step) => 'expect' in step);

export class Judge {
  private readonly options: JudgeOptions;
  private readonly transactionsKept: number;
  private breaks: readonly string[] | undefined;
  private ended: Account = [];
  private current: Current | null = null;

  constructor(options: JudgeOptions = {}) {
    this.options = options;
    this.transactionsKept = options.transactionsKept ?? TRANSACTIONS_KEPT;
  }

  /** Of the run that goes on. */
  get verbs(): MissedVerbs | null {
    return this.current?.verbs ?? null;
  }

  /** @returns What watches the run. */
  begin(story: Scenario): LiveOptions {
    const { watchers, expectationsIn } = this.options;
    this.breaks ??= story.breaks === undefined ? [] : resolveScenario({ ...story, recorded: [] }).run.breaks;
    this.current = {
      story,
      inputs: hasExpectations(story) && expectationsIn !== undefined ? [] : null,
      transactions: 0,
      breaches: 0,
      reported: new Set(),
      isUsed: story.steps.some((step) => !('start' in step || 'moveClient' in step || 'expect' in step)),
      hasVerbs: false,
      hasTriggers: false,
      verbs: new MissedVerbs(),
      requests: null,
      isTooLong: false,
    };
    return {
      properties: [...claims, ...(watchers?.() ?? [])],
      transactionsKept: this.transactionsKept,
      onSeen: (seen) => this.note(seen),
      onGiven: (input, place, faults) => this.noteInput(input, place, faults),
    };
  }

  private noteInput(input: LiveInput, place: InputPlace, faults: readonly LiveFault[]): void {
    const { current } = this;
    current?.inputs?.push(authoredInput(input, place));
    if (current === null || input.kind !== 'do') return;
    current.hasVerbs = true;
    current.isUsed ||= !faults.every(({ fault }) => onlyEnds(fault));
    current.hasTriggers ||= /^(?:on|loseRe\w+|commitLate)\b/.test(input.text);
  }

  private note({ kind, data }: SeenObservation): void {
    const { current } = this;
    if (current === null) return;
    if (kind === 'proposed') this.noteTransaction(current);
    else if (kind === 'start') current.isUsed ||= current.hasVerbs;
    else if (kind === 'relayed' && current.requests?.outcome !== 'seen')
      noteReply(current, data as Extract<RelayObservation, { readonly kind: 'relayed' }>);
  }

  private noteTransaction(current: Current): void {
    if (
      current.inputs === null ||
      ++current.transactions <= (this.options.replayedMax ?? this.transactionsKept)
    )
      return;
    current.inputs = null;
    current.isTooLong = true;
  }

  /** Cheap while there is nothing new. */
  look(ensemble: LiveEnsemble): readonly JudgeNews[] {
    const { current } = this;
    if (current === null || ensemble.breachCount === current.breaches) return NO_NEWS;
    current.breaches = ensemble.breachCount;
    const account = this.ofRun(ensemble);
    const fresh = badIn(account).filter(
      ({ kind, name }) => kind === 'property' && !current.reported.has(name),
    );
    for (const { name } of fresh) current.reported.add(name);
    return fresh.map((remark) => ({ kind: 'violated', remark }));
  }

  endRun(ensemble: LiveEnsemble): void {
    if (this.current === null) return;
    const account = this.withExpectations(ensemble);
    this.options.onRunEnd?.(account, ensemble);
    this.ended = together(this.ended, account);
    this.current = null;
  }

  /** @returns As `ofRun`, with the expectations of the story, for which the run is replayed. */
  withExpectations(ensemble: LiveEnsemble): Account {
    const { current, options } = this;
    if (current === null) return [];
    const { story, inputs, isUsed } = current;
    const expected =
      inputs === null ? [] : (options.expectationsIn?.({ ...story, recorded: inputs }, ensemble) ?? []);
    // A fixture resets the ensemble before its first test, too. What was expected of that test cannot have happened yet.
    return together(
      this.ofRun(ensemble),
      expected.filter(({ outcome }) => isUsed || outcome !== 'bad'),
    );
  }

  /** @returns The account of all runs, as far as they have come. */
  ofAll(ensemble: LiveEnsemble): Account {
    return together(this.ended, this.ofRun(ensemble));
  }

  /** @returns The account of the run since the last reset; empty after the end. */
  ofRun(ensemble: LiveEnsemble): Account {
    const { current } = this;
    if (current === null) return [];
    const { isUsed, hasTriggers, requests } = current;
    // A test of what a client does in an outage stops all servers, and has no `expect` to say that it means to.
    const isMeant = (entry: Entry): boolean => current.hasVerbs && hasText(entry, 'account.allDown');
    const use = { kind: 'run', name: USE } as const;
    return [
      ...reliable(ensemble.accountOf({ verbs: current.verbs.given }), ensemble).filter(
        (entry) => !isMeant(entry),
      ),
      ...this.breachEntries(ensemble),
      ...this.forgottenEntries(current, ensemble),
      isUsed
        ? { ...use, outcome: 'seen' }
        : { ...use, outcome: 'missed', text: { id: 'live.unused', params: {} } },
      ...(requests === null ? [] : [requests]),
      ...current.verbs.account,
      ...(hasTriggers ? ensemble.armedTriggers.map(unfiredEntry) : []),
    ];
  }

  /** What the user has asked for, and would need more of the past than is kept. */
  private forgottenEntries({ isTooLong }: Current, { past }: LiveEnsemble): Account {
    const about = { kind: 'run', outcome: 'missed' } as const;
    const params = { transactionsMax: this.transactionsKept };
    const server = past?.overreached ?? null;
    const entries: Entry[] = [];
    if (isTooLong) entries.push({ ...about, name: LENGTH, text: { id: 'live.tooLong', params } });
    if (server !== null)
      entries.push({
        ...about,
        name: FORGOTTEN,
        text: { id: 'live.forgotten', params: { ...params, server } },
      });
    return entries;
  }

  /** A property of `breaks` may be violated in a later run, so one that holds is not bad. */
  private breachEntries(ensemble: LiveEnsemble): Account {
    return (this.breaks ?? []).map((property, index): Entry => {
      const about = { kind: 'expectation', name: `breaks ${index}` } as const;
      if (ensemble.verdicts.some(({ name, held }) => name === property && !held))
        return { ...about, outcome: 'seen' };
      const text = { id: 'expect.broken', params: { property } } as const;
      return {
        ...about,
        outcome: 'missed',
        text,
        because: { id: 'expect.holds', params: { properties: [property] } },
      };
    });
  }
}

/**
 * A test may stop all servers or leave them unused, and the properties still hold.
 *
 * @returns Why there is no verdict apart from that: what was asked for since the last reset and has not happened, or that no server has ever run.
 */
export function whyUnjudged(all: Account, sinceReset: Account): readonly Remark[] {
  const isJudged = all.some(({ kind }) => kind === 'property');
  return [
    ...missedIn(all).filter((remark) => !isJudged && hasText(remark, 'account.noStart')),
    ...missedIn(sinceReset).filter((remark) => remark.kind === 'step' || isUnchecked(remark)),
  ];
}

const hasText = ({ text }: Entry, id: string): boolean =>
  text !== undefined && 'id' in text && text.id === id;

const isUnchecked = ({ kind, name }: Entry): boolean =>
  kind === 'expectation' || (kind === 'run' && (name === FORGOTTEN || name === LENGTH));

/** @returns What counts without `--strict`: what has failed or could not be checked, and not what a user left undone. */
export const failedOrUnchecked = (account: Account): readonly Remark[] => [
  ...badIn(account),
  ...missedIn(account).filter(isUnchecked),
];

/** Leaves out the violations that zablab itself may have caused, by freeing files. */
function reliable(account: Account, { past, verdicts }: LiveEnsemble): Account {
  const fromUs = past?.unreliableFromUs ?? Number.POSITIVE_INFINITY;
  const doubtful = verdicts.filter(({ found }) => found !== null && found.atUs >= fromUs);
  return account.filter(
    (entry) => entry.kind !== 'property' || !doubtful.some(({ name }) => name === entry.name),
  );
}

const NO_NEWS: readonly JudgeNews[] = [];

const unfiredEntry = (trigger: string): Remark => ({
  kind: 'step',
  name: trigger,
  outcome: 'missed',
  text: { id: 'live.unfired', params: { trigger } },
});

/** Libraries read `/zookeeper` by themselves, and ask for a znode before they create it. Neither shows that the ensemble has done what a test wants. */
function noteReply(
  current: Current,
  { request, message }: Extract<RelayObservation, { readonly kind: 'relayed' }>,
): void {
  const operation = request === null || message.type !== 'answer' ? null : operationOf(request);
  if (request === null || message.type !== 'answer' || operation === null || operation === 'close') return;
  current.isUsed = true;
  const [path = '/'] = pathsOf(request);
  const error = refusalIn(request, message.reply);
  if (error !== null) {
    const text = { id: 'live.allRefused', params: { first: `${operation} ${path}`, error } } as const;
    current.requests ??= { ...REQUESTS, outcome: 'missed', text };
  } else if (message.reply.error === 'OK' && !isUnder(path, '/zookeeper'))
    current.requests = { ...REQUESTS, outcome: 'seen' };
}
