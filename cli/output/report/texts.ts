/** Texts of the reports. */
import { LAST_CHECKED } from '../../../model/bugs/affected.ts';
import { count, grouped, moment } from '../../../scenarios/text/format.ts';
import type { Wait } from '../../../scenarios/run/account/account.ts';
import type { HarmName } from '../../../scenarios/run/harm/harm.ts';
import { messagesOf } from '../../terminal/language/message.ts';
import { chinese } from './zh-CN/texts.ts';

const runs = (amount: number): string => `${grouped(amount)} ${amount === 1 ? 'run' : 'runs'}`;

const harmWords = (harm: HarmName): string => harm.replace('-', ' ');

/** A story can have an outage without this harm. */
const soughtWords = (harm: HarmName): string =>
  harm === 'outage' ? 'loss of the leader that outlasts its faults' : harmWords(harm);

const theBugs = (bugs: number): string => (bugs === 1 ? 'this bug' : 'these bugs');

/** The labels of the rows of a report, and of its commands. */
export type RowName =
  | 'rule'
  | 'place'
  | 'harm'
  | 'why'
  | 'servers'
  | 'cause'
  | 'needs'
  | 'approximate'
  | 'faults'
  | 'heals'
  | 'remedy'
  | 'accept'
  | 'try'
  | 'shortest'
  | 'repeat'
  | 'findHarm'
  | 'explain'
  | 'real'
  | 'view'
  | 'shrink'
  | 'replay'
  | 'output'
  | 'link';

export const english = {
  'record.subject.story': () => 'story',
  'record.subject.program': () => 'client program',
  'record.subject.capsule': () => 'recorded failure',
  'record.subject.homework': () => 'homework',
  'record.subject.search': () => 'search',
  'record.subject.invariant': () => 'invariant',
  'record.subject.command': () => 'command',
  'record.subject.other': () => 'file',
  'record.search': () => 'random runs',
  'record.builtIn': () => 'built-in stories',
  'record.builtInPassed': (p: { passed: number }) =>
    `${p.passed} passed, each on the release and with the bugs that --detail names`,
  'record.toRepeat': (p: { command: string }) => `To repeat it: ${p.command}`,
  'record.missed': () => 'no verdict: something that you asked for was not checked',
  'record.sarifRule': (p: { name: string }) => `An error or a warning from a check with zablab (${p.name}).`,
  'record.sarifHelp': () => 'The message says what was found. An error ends with a command that repeats it.',
  'record.noVerdict': (p: { text: string }) => `no verdict: ${p.text}`,
  'record.noVerdictHeading': () =>
    'No verdict: nothing failed, but something that you asked for was not checked.',
  'record.missedHeading': () => 'Also, something that you asked for was not checked.',
  'record.noRuns': () => 'nothing was checked: no run was done',
  'record.interrupted': () => 'it was interrupted before its end',
  'record.story': (p: { events: number; ended: string; results: string }) =>
    `${grouped(p.events)} ${p.events === 1 ? 'event' : 'events'}, ${p.ended}; ${p.results}`,
  'record.violated': (p: { held: string; violated: number }) => `${p.held}, ${p.violated} violated`,
  'record.program': (p: { runs: number; faults: number; ended: string }) =>
    `${runs(p.runs)}, ${p.ended}; ${count(p.faults, 'fault')} happened`,
  'record.searched': (p: { runs: number; events: number }) => `${runs(p.runs)}, ${grouped(p.events)} events`,
  'record.judged': () => 'checked',
  'record.claimRuns': (p: { name: string | null; runs: number; isReached: boolean }) =>
    `${p.name === null ? '' : `"${p.name}" `}${p.isReached ? 'reached' : 'checked'} in ${runs(p.runs)}`,
  'record.wait': (p: Wait & { text: string }) =>
    `${p.text}: longest wait ${moment(p.us)}, ${p.excusedUs === 0 ? 'none of it excused' : `${moment(p.excusedUs)} of it excused; at most ${moment(p.countedUs)} of any wait counted`}`,
  'record.accepted': (p: {
    all: readonly { bugs: readonly string[]; runs: number }[];
    claim: 'violated' | 'held' | null;
  }) =>
    `accepted${p.claim === null ? '' : p.claim === 'held' ? ', and your claim held' : ', although your claim was violated'}: ${p.all.map((one) => `${one.bugs.includes('all') ? 'known bugs' : one.bugs.join(' + ')} in ${runs(one.runs)}`).join(', ')}`,
  'record.claim.held': () => 'Your claim held to the end of this run, but a built-in property is violated.',
  'record.claim.violated': () =>
    'Your claim is violated when this story, with its added steps, runs to the end. So is a built-in property.',
  'record.claim.unknown': () =>
    'Your claim could not be checked to the end of this run, in which a built-in property is violated.',
  'record.fix': (p: { release: string | null; bugs: number }) =>
    p.release === null
      ? `No release up to ZooKeeper ${LAST_CHECKED} fixes ${p.bugs === 1 ? 'this bug' : 'all of these bugs'}.`
      : `Upgrade: ${theBugs(p.bugs)} ${p.bugs === 1 ? 'is' : 'are'} fixed in ZooKeeper ${p.release}.`,
  'record.accept': () => 'accept',
  'record.toAccept': (p: { option: string; bugs: number }) =>
    `To pass despite ${theBugs(p.bugs)}, use ${p.option}`,
  'record.toAcceptOwn': (p: { option: string; bugs: number }) =>
    `This failure needs no added fault, so expect it on real servers: change the steps or the settings. To only hide it, use ${p.option}`,
  'record.toAcceptAll': (p: { option: string }) => `To pass despite all of these bugs, use ${p.option}`,
  'record.passesWithout': (p: {
    bug: string | null;
    settings: readonly (readonly [given: string, tried: string | null])[];
    odd: string | null;
    remedy: string | null;
    steps: readonly string[];
    from: string | null;
  }) =>
    `The failure goes away ${[
      ...(p.bug === null ? [] : [`with the fix of ${p.bug}`]),
      ...p.settings.map(([one, tried]) =>
        one.includes(':observer')
          ? `with a voter in place of ${one}`
          : `with ${tried ?? 'the default'} in place of ${one}`,
      ),
      ...(p.odd === null ? [] : [`with what the other files have in place of ${p.odd}`]),
      ...(p.remedy === null ? [] : [`with ${p.remedy}`]),
      ...p.steps.map((one) => `without the step ${one}`),
      ...(p.from === null ? [] : [`without the faults from ${p.from} on`]),
    ].join('; or ')}`,
  'record.quorum': (p: {
    at: string;
    voters: readonly number[];
    needed: number;
    others: readonly number[];
    down: readonly number[];
    changes: readonly string[];
  }) =>
    `A quorum was ${p.needed} of ${count(p.voters.length, 'voter')} (${p.voters.join(', ')})${p.changes.length === 0 ? '' : ` after ${p.changes.join(', ')}`}${p.others.length === 0 ? '' : `; running without a vote: ${p.others.join(', ')}`}${p.down.length === 0 ? '' : `; down, paused or starting at ${p.at}: ${p.down.join(', ')}`}`,
  'record.weights': (p: { groups: readonly string[] }) =>
    `A quorum needed ${p.groups.length > 1 ? 'a majority of these groups, and in each of those ' : ''}more than half of the weight: ${p.groups.join(' | ')}`,
  'record.expired': (p: { at: string; timeout: string }) =>
    `A session expires at ${p.at}, with a negotiated timeout of ${p.timeout}`,
  'record.otherRun': (p: { bug: string }) => `Behind another failure: ${p.bug}`,
  'record.expectationRuns': (p: { count: number; texts: readonly string[]; runs: number }) =>
    `${p.texts.length === 0 ? count(p.count, 'expectation') : p.texts.map((text) => `"${text}"`).join(', ')} checked in ${runs(p.runs)} without added faults`,
  'record.allRuns': (p: { count: number; runs: number }) =>
    `${p.count} claims and expectations, each in at least ${runs(p.runs)}`,
  'record.notRecovered': (p: { runs: number }) => `${runs(p.runs)} did not recover`,
  'record.identity': (p: { seed: string; digest: string; events: number }) =>
    `seed ${p.seed}, digest ${p.digest}, ${grouped(p.events)} events`,
  'record.place': () => 'place',
  'record.rule': () => 'property',
  'record.violatedAt': (p: { property: string; at: string; isExpected: boolean }) =>
    `"${p.property}" is violated at ${p.at}${p.isExpected ? ', as this story expects' : ''}`,
  'record.guard': () => 'the violated rule has no name of its own, and is reported under this one',
  'record.otherCause': (p: { bugs: readonly string[] }) =>
    p.bugs.length === 0
      ? 'this is violated even with the fix'
      : `this has another cause than the harm: ${p.bugs.join(', ')}`,
  'record.alsoViolated': (p: { names: string }) => `other violated properties: ${p.names}`,
  'record.sameCause': (p: { names: string; isOfSearch: boolean }) =>
    `${p.isOfSearch ? 'Other runs violate' : 'The run also violates'} ${p.names} for a cause above; --detail has their reports.`,
  'record.causeAbove': (p: { name: string }) => `The cause is that of ${p.name}, above.`,
  'record.harm': () => 'harm',
  'record.harmless': (p: { sought: HarmName | null }) =>
    p.sought === null
      ? 'unknown: this story ends before clients are harmed, but another run with this violation may harm them'
      : `this story shows no ${soughtWords(p.sought)}, but another run with this violation may`,
  'record.notReached': (p: { continuations: number }) =>
    `the search tried ${count(p.continuations, 'continuation')} of this run`,
  'record.outage': (p: { text: string }) => `no write can succeed ${p.text}`,
  'record.why': () => 'why',
  'record.cause': () => 'cause',
  'record.at': (p: { at: string; text: string }) => `${p.at}: ${p.text}`,
  'record.bug': (p: { text: string }) => `bug ${p.text}`,
  'record.bugActs': (p: { at: string; text: string }) => `The bug acts at ${p.at}: ${p.text}`,
  'record.faults': () => 'faults',
  'record.faultsOfStory': (p: { faults: number; named: readonly string[] }) =>
    `${p.faults} in the story: ${p.named.join('; ')}${p.faults > p.named.length ? `; and ${p.faults - p.named.length} more` : ''}`,
  'record.heals': () => 'heals',
  'record.remedy': () => 'remedy',
  'record.price': (p: { text: string }) => `Price: ${p.text}`,
  'record.repair': (p: { text: string }) => `Repair: ${p.text}`,
  'record.try': () => 'try',
  'record.findHarm': () => 'find harm',
  'record.withPrice': (p: { text: string; price: readonly string[] }) =>
    `${p.text}.${p.price.map((one, at) => ` ${at === 0 ? 'Price: ' : ''}${one}.`).join('')}`,
  'record.inRounds': (p: { isLeaderLast: boolean }) =>
    `Add or remove one server in each round, and restart all servers with that list${p.isLeaderLast ? ', the leader last,' : ''} before the next round`,
  'record.needs': () => 'needs',
  'record.shrink': () => 'shrink',
  'record.servers': () => 'servers',
  'record.repeat': () => 'repeat',
  'record.shortest': () => 'shortest',
  'record.replay': () => 'replay',
  'record.view': () => 'view',
  'record.real': () => 'real',
  'record.approximate': () => 'doubt',
  'record.explain': () => 'explain',
  'record.output': () => 'output',
  'record.link': () => 'link',
  'record.linkTooLong': (p: { characters: number }) =>
    `none: it would be too long (${grouped(p.characters)} characters)`,
};

export const recordMessage = messagesOf(english, chinese);
