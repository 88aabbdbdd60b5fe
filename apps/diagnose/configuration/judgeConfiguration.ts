/** The verdict on a `zoo.cfg` or a manifest, for each command and each story that reads one. Risks are advice, and are not in the account. */
import {
  type Account,
  badIn,
  type Entry,
  missedIn,
  type Remark,
  together,
} from '../../../scenarios/run/account/account.ts';
import { runScenario } from '../../../scenarios/run/run.ts';
import { isListedIn } from '../../../scenarios/story/resolve/changedKeys.ts';
import { say } from '../../../scenarios/text/message.ts';
import { inEachLanguage } from '../../../scenarios/text/translated.ts';
import { failureEntry } from '../../../scenarios/run/account/accountOf.ts';
import { LEADERLESS } from '../../../scenarios/run/failure.ts';
import type { Scenario } from '../../../scenarios/story/authored/scenario.ts';
import { resolveScenario } from '../../../scenarios/story/resolve/resolve.ts';
import { neededIn } from '../../../search/guarantees/tolerance.ts';
import { type FaultOutcome, type FaultTrial, tryCommonFaults } from '../remedies/commonFaults.ts';
import type { Measured } from '../remedies/measure.ts';
import { addressWarnings } from '../remedies/wrongAddresses.ts';
import { accountOfNotices, distinct, type Notice, notice, ofKind, withPlace } from './notices.ts';
import { LOST_LEADER } from './lostLeader.ts';
import { quorumOf } from './quorums.ts';
import type { ReadConfiguration } from './readConfiguration.ts';
import { holdingIn, releaseNotices } from './releaseNotices.ts';
import { keyOf, type SourcedLine, valueOf } from './sourced.ts';

/** The lost machine of the common faults is back after a minute. A shorter outage has ended without it. */
const REPLACED_US = 59_000_000;

export interface JudgedConfiguration extends Pick<FaultTrial, 'outcomes'> {
  readonly account: Account;
  /** With those that depend on the release. What the user has listed under `notSimulated` is a note. */
  readonly notices: readonly Notice[];
  /** False if the servers cannot start, or may be others than those that were read. */
  readonly isRun: boolean;
}

export type ReadFiles = Pick<ReadConfiguration, 'notices'> & Partial<Pick<ReadConfiguration, 'sources'>>;

/**
 * @param story - Has the ensemble of the files, with the changes of the user. Null if the files give none.
 * @param faults - `ofStory`: the story has faults of its own, and asks only whether the files start the ensemble that it runs.
 */
export function judgeConfiguration(
  story: Scenario | null,
  { notices: ofReading, sources = [] }: ReadFiles = { notices: [] },
  faults: 'common' | 'ofStory' = 'common',
): JudgedConfiguration {
  const isListed = (subject: string): boolean => isListedIn(story?.notSimulated, subject);
  const found = distinct([
    ...holdingIn(ofReading, story?.ensemble.release),
    ...releaseNotices(sources, story?.ensemble.release),
    ...sources.flatMap(neededNotices),
  ]).filter(({ kind }) => kind !== 'hazard' || faults === 'common');
  const open = ofKind(found, 'doubt', 'unsimulated');
  const notices = found.map(
    (one): Notice => (open.includes(one) && one.subjects.every(isListed) ? { ...one, kind: 'note' } : one),
  );
  const isRun = story !== null && faults === 'common' && ofKind(notices, 'failure', 'unread').length === 0;
  const { account: ofRuns = [], outcomes = [] } = isRun ? runsOf(story, sources.flat()) : {};
  const account = together(accountOfNotices(notices), ofRuns);
  const ways = badIn(account).length > 0 ? [] : waysToVerdict(notices, open);
  return {
    account: [...account, ...accountOfNotices(ways)],
    notices: [...notices, ...ways],
    outcomes,
    isRun,
  };
}

/** That one or two voters need each of them is a risk. Whoever runs more of them expects to survive a loss. */
function neededNotices(lines: ReadConfiguration['sources'][number]): readonly Notice[] {
  const system = quorumOf(lines);
  const [ids, voters] = [neededIn(system), system.voters.length];
  const line = lines.find((one) => /^(?:group|weight)\./.test(keyOf(one))) ?? null;
  return voters < 3 || ids.length === 0 ? [] : [notice('hazard', line, 'neededServers', { ids, voters })];
}

/** @param open - With those that are listed already, since `--set` replaces the list. */
function waysToVerdict(notices: readonly Notice[], open: readonly Notice[]): readonly Notice[] {
  if (ofKind(notices, 'unread').length > 0) return [notice('way', null, 'passRunningFile')];
  const names = [...new Set(open.flatMap(({ subjects }) => subjects))];
  const isOpen = ofKind(notices, 'doubt', 'unsimulated').length > 0;
  return isOpen ? [notice('way', null, 'listNotSimulated', { names })] : [];
}

/** Runs the ensemble of a story without a fault, and with each common one. */
function runsOf(
  story: Scenario,
  lines: readonly SourcedLine[],
): Pick<JudgedConfiguration, 'account' | 'outcomes'> {
  const { zablab, ensemble, network, disk, bugs, seed } = story;
  const surroundings = { ...(network && { network }), ...(disk && { disk }), ...(bugs && { bugs }) };
  const lost = { zablab, ensemble, ...surroundings, ...(seed !== undefined && { seed }), ...LOST_LEADER };
  const trial = tryCommonFaults(story);
  const { calm, outcomes, isAlone } = trial;
  const { names, fixedInReleases: fixed = [] } = trial.knownBug() ?? {};
  const ofBug = names === undefined ? [] : [notice('failure', null, 'knownBug', { names, fixed })];
  const account = [
    ...runScenario(resolveScenario(lost)).account,
    ...accountOfNotices(ofBug),
    ...(calm === null ? [] : startEntries(story, calm)),
    ...failoverEntries(trial),
    ...outcomes.flatMap((outcome): Account => {
      if (!outcome.losesWrites) return violationsIn(outcome);
      return [lossEntry(outcome, isAlone, lines)];
    }),
    durabilityEntry(outcomes),
  ];
  return { account, outcomes };
}

/** The line that loses the writes may be in a file that the user has not named, such as `java.env`. */
function lossEntry(outcome: FaultOutcome, isAlone: boolean, lines: readonly SourcedLine[]): Entry {
  const { properties: _properties, ...params } = outcome;
  const loss = { id: 'found.fault', params: { ...params, isAlone } } as const;
  const line = lines.find((one) => keyOf(one) === 'forceSync' && valueOf(one) === 'no');
  const cause = line && withPlace(notice('risk', line, 'forceSync'));
  const text = cause ? inEachLanguage((language) => `${say(loss, language)} · ${cause[language]}`) : loss;
  return { kind: 'finding', name: outcome.fault, outcome: 'bad', text };
}

/** @returns The outage at the end of a run, by its cause; null if there is none. */
function lastOutageOf({ outages, endedAtUs }: Measured): 'noQuorum' | 'noLeader' | null {
  const open = outages.find(({ untilUs }) => untilUs === null);
  if (open === undefined) return null;
  return 2 * open.withoutQuorumUs > endedAtUs - open.fromUs ? 'noQuorum' : 'noLeader';
}

const leaderless = (text: Remark['text']): Account => [
  { kind: 'run', name: LEADERLESS, outcome: 'bad', text },
];

/** That one or two servers cannot replace a leader is a risk. A quorum that does not replace it has failed. */
function failoverEntries({ calm, outcomes, loseLeader }: FaultTrial): Account {
  const isSlow = outcomes.some(({ fault, outageUs }) => fault === 'machineLost' && outageUs > REPLACED_US);
  const run = isSlow ? loseLeader() : null;
  if (run === null || lastOutageOf(run) !== 'noLeader') return [];
  if (calm !== null && calm.elections.length > 1) {
    const params = { elections: calm.elections.length, untilUs: calm.endedAtUs };
    return leaderless({ id: 'found.noSteadyLeader', params });
  }
  return leaderless({ id: 'found.noFailover', params: { untilUs: run.endedAtUs } });
}

/** All servers were started, and there was no fault. */
function startEntries(story: Scenario, calm: Measured): Account {
  const { lateServers, endedAtUs } = calm;
  if (lastOutageOf(calm) === 'noQuorum') return leaderless({ id: 'found.noQuorum', params: {} });
  const [address] = addressWarnings(resolveScenario(story));
  if (lastOutageOf(calm) === 'noLeader' && address !== undefined) return leaderless(address.problem);
  const late = lateServers
    .filter(({ untilUs }) => untilUs === endedAtUs)
    .map(
      ({ server }): Entry => ({
        kind: 'finding',
        name: `server ${server}`,
        outcome: 'bad',
        text: { id: 'found.neverServes', params: { server, untilUs: endedAtUs } },
      }),
    );
  // A wrong address may show only with another leader. Each run reports ports that are used twice.
  const isWrong = address !== undefined && address.problem.id !== 'zooCfg.addressTwice';
  return isWrong
    ? [{ kind: 'finding', name: 'addresses', outcome: 'bad', text: address.problem }, ...late]
    : late;
}

const violationsIn = ({ properties }: FaultOutcome): Account =>
  properties
    .filter(({ mood, held }) => mood !== 'sometimes' && !held)
    .map(({ name, found }) =>
      failureEntry({ property: name, event: 0, atUs: found?.atUs ?? 0, message: null }),
    );

/** A power failure shows something only if a write was answered before it. */
function durabilityEntry(outcomes: readonly FaultOutcome[]): Entry {
  const about = { kind: 'finding', name: 'durability' } as const;
  const { properties = [] } = outcomes.find(({ fault }) => fault === 'powerFailure') ?? {};
  return properties.some(({ name, exercised }) => name === 'nothing answered is lost' && exercised > 0)
    ? { ...about, outcome: 'seen' }
    : { ...about, outcome: 'missed', text: { id: 'found.noWrite', params: {} } };
}

/** @returns What keeps a configuration from a pass. A search or a measurement needs evidence of its own besides. */
export function objectionsTo(...given: Parameters<typeof judgeConfiguration>): readonly Remark[] {
  const { account } = judgeConfiguration(...given);
  // What a run of the search sees under the same name must not make up for it.
  const missed = missedIn(account)
    .filter((remark) => account.includes(remark))
    .map((remark): Remark => ({ ...remark, kind: 'finding', name: `configuration: ${remark.name}` }));
  return [...badIn(account), ...missed];
}
