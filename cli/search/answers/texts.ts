/** The answers to an operator's questions about a harm. */
import { count, duration, grouped, list } from '../../../scenarios/text/format.ts';
import { whatOf as verbAndServers } from '../../../search/added/answer.ts';
import { whatOf } from '../../../search/text/answer.ts';
import type { Window } from '../../../search/fewest/windows.ts';
import type { Timing } from '../../../search/fewest/timing.ts';
import { chinese } from './zh-CN/texts.ts';
import type { HarmAnswer } from '../../../search/answers/answers.ts';
import type { Change, Result } from '../../../search/answers/otherSearches.ts';
import type { Aftermath } from '../../../search/fewest/aftermath.ts';
import { messagesOf } from '../../terminal/language/message.ts';

export type Answered = Exclude<HarmAnswer, { readonly about: 'harm' }>;
export type About<Topic> = Extract<HarmAnswer, { readonly about: Topic }> & Exactness;

/** With `isExact`, a text also says how its answer was found. */
type Exactness = { readonly isExact: boolean };

function resultText({ found, runs, maxFaults, faults, bugs }: Result): string {
  if (found === null) return 'not tried, as it takes too long';
  if (!found)
    return `no such harm found in ${grouped(runs)} runs${maxFaults === null ? '' : ` (up to ${count(maxFaults, 'fault')})`}`;
  return `the same harm${faults === null ? '' : ` with at most ${count(faults, 'fault')}`}${bugs.length === 0 ? '' : ` (${bugs.join(', ')})`}`;
}

const EVENTS: Readonly<Record<string, string>> = {
  appended: 'the logging of',
  logSynced: 'the fsync of',
  committed: 'the commit of',
  configurationActivated: 'the activation of',
  epochEstablished: 'the choice of',
  ackEpochSent: 'the promise for',
  newLeaderAckSent: 'the ACK of NEWLEADER for',
  leaderEstablished: 'the start of',
  learnerReady: 'the end of synchronisation in',
};

/** "3 restarts" would read as a count. */
const ONE_SERVER = /^\d+ (?!and |to )/;

function timingText({ when, isOfReconfig, atUs }: Timing, withinUs: number): string {
  const byTime = ` at ${duration(atUs)}; no such harm ${duration(withinUs)} ${atUs < withinUs ? '' : 'earlier or '}later`;
  if (when === null) return byTime;
  const { event: kind, by, nth = 1, zxid, version, epoch } = when;
  const noun = zxid
    ? `transaction ${zxid}`
    : version
      ? `configuration ${version}`
      : epoch && `epoch ${epoch}`;
  if (!noun || nth !== 1 || EVENTS[kind] === undefined) return byTime;
  return ` within ${duration(withinUs)} of ${EVENTS[kind]} ${isOfReconfig ? 'the reconfig' : noun}${by === undefined ? '' : ` at ${by}`}`;
}

const changeText = ({ kind, value }: Change): string =>
  ({
    release: `ZooKeeper ${value}`,
    upgradeTo: `an upgrade to ZooKeeper ${value}`,
    upgradeFrom: `ZooKeeper ${value} as the release before the upgrade`,
    setting: value,
    inRounds: `one server in each round (edit all files, then restart all servers ${value} apart)`,
    leaderLast: `one server in each round (edit all files, then restart all servers ${value} apart, the leader last)`,
    oneByOne: `one server in each step, ${value} apart`,
    slower: `${value} to recover between the steps`,
  })[kind];

const priceText = ({ instead, value }: About<'precaution'>['tried'][number]): string =>
  `${instead.length === 0 ? '' : `. The faults above then do another harm: ${instead.join(', ')}`}${value.startsWith('db.auto') ? '. An empty server then has no vote, so the ensemble may stay without a leader' : ''}`;

/** @returns The step of the user from which all times of a window count, if there is one. */
const originOf = ({ ownSteps: [first, last] }: Window) =>
  first?.number === last?.number ? first : undefined;

function windowText(window: Window): string {
  const { event, fromUs, toUs, ownSteps } = window;
  const span = (from: string, to: string) => (fromUs === toUs ? `at exactly ${to}` : `${from} to ${to}`);
  const [from = '', to] = ownSteps.map(({ number, verb, atUs }, at) => {
    const name = number === ownSteps[at + 1]?.number ? '' : ` after your step ${number} (${verb})`;
    return duration((at === 0 ? fromUs : toUs) - atUs) + name;
  });
  const times = span(duration(fromUs), duration(toUs));
  if (to !== undefined) return span(from, to) + (originOf(window) ? '' : `, which is ${times}`);
  return times + (event === null ? '' : `, at most ${duration(toUs - event.atUs)} after "${event.text}"`);
}

const gapTexts = (window: Window): readonly string[] =>
  window.gaps.map(({ fromUs, toUs }) =>
    [...new Set([fromUs, toUs])].map((us) => duration(us - (originOf(window)?.atUs ?? 0))).join(' to '),
  );

function stateText({ leaders, lost, hasDifferentData, absent }: Aftermath): string {
  return [
    leaders.length === 0
      ? 'no leader can commit a write'
      : leaders.length === 1
        ? `${leaders[0]} is the only leader`
        : `${list(leaders, 'en')} still lead`,
    ...(lost
      ? [`${list(lost.servers, 'en')} lack${lost.servers.length === 1 ? 's' : ''} the write to ${lost.path}`]
      : hasDifferentData
        ? ['the servers have different data']
        : []),
    ...(absent.length > 0 ? [`not serving: ${list(absent, 'en')}`] : []),
  ].join('; ');
}

const healedText = ({ absent, settledUs }: Aftermath): string =>
  `${absent.length > 0 ? 'partly' : 'in this story, yes'}${settledUs === null ? '' : ', once all servers run and reach each other'}`;

export const english = {
  'answers.replaying': () => 'replaying the story with other times; Ctrl-C keeps what is printed',
  'answers.searching': (p: { done: number; runs: number }) =>
    `searching a changed story: ${p.done} of ${p.runs} runs; Ctrl-C keeps what is printed`,
  'answers.label': ({ about }: { about: string }) =>
    ({ healing: 'heals', procedure: 'blame', beyond: 'besides', precaution: 'remedy' })[about] ?? 'faults',
  'answers.row': (p: { label: string; text: string }) => `${p.label}: ${p.text}`,
  'answers.faults': (p: About<'faults'>) =>
    `${p.count === 0 ? 'none besides the steps of the story' : `the fewest found is ${p.count}`}${
      p.seeds !== null
        ? `. With "until: ${duration(p.untilUs)}", ${p.seeds.harmed} of the seeds 1 to ${p.seeds.of} do this harm.${p.count === 0 ? '' : ' If the others stay, each fault does it at least at these times:'}`
        : p.isExact
          ? `. Other times and seeds were not tried${p.budgetRanOut ? ': the story has too many events' : ''}.`
          : p.count === 0
            ? ''
            : '; whether timing matters is unknown'
    }`,
  'answers.timing': (p: About<'timing'>) =>
    `${whatOf(verbAndServers(p.step)).replace(ONE_SERVER, 'server $&')}${p.withinUs === 'any' ? '; timing matters little' : p.withinUs === 'unknown' ? '; whether timing matters is unknown' : timingText(p, p.withinUs)}`,
  'answers.window': ({ number, window: p }: About<'window'>) =>
    `(${number}) ${whatOf(verbAndServers(p.step))}: ${windowText(p)}${p.isEndless ? ' (and later, in a longer story)' : ''}${p.gaps.length === 0 ? '' : `, but not ${list(gapTexts(p), 'en')}`}${p.otherUs === null ? '' : `, and at other times, such as ${duration(p.otherUs)} into the run`}${p.isOpen ? '; perhaps wider, since other runs had too many events' : ''}${p.mayWait ? '; or minutes later, if the others wait' : ''}`,
  'answers.healing': ({ after, isSplit, needsLaterSteps, isExact }: About<'healing'>) =>
    after === null
      ? 'unknown: the run has too many events'
      : `${needsLaterSteps ? 'only through your later steps' : after.heals ? healedText(after) : 'no'}: ${isExact && after.settledUs !== null ? `after "settle" of all servers at ${duration(after.settledUs)}, ` : ''}at ${duration(after.atUs)}, ${stateText(after)}${isSplit && after.heals ? '. If both leaders take writes, some can be lost, and the data can stay different' : ''}`,
  'answers.procedure': (p: About<'procedure'>) => {
    const { isNone, foundWithout, search } = p;
    if (isNone) return 'no procedure: the file has none';
    if (foundWithout === null && p.isOfItsVoters)
      return 'your steps: without them, the same faults do no such harm';
    if (foundWithout === null)
      return p.withoutIt === 'gone'
        ? `this story needs your steps, but others may not${p.isExact ? '' : ': --detail searches for one'}`
        : 'unknown: the run has too many events';
    if (search === null)
      return foundWithout
        ? 'not your procedure: the same faults do this harm without it'
        : 'your procedure: it does this harm without any added fault';
    return `${search.found ? 'not only your steps: another story without them has' : 'probably your steps; without them,'} ${resultText(search)}`;
  },
  'answers.beyond': (p: About<'beyond'>) =>
    `with ${list(p.fixed, 'en')} fixed: ${resultText(p.search)}${p.search.needsProcedure ? ', but only together with your steps' : ''}`,
  'answers.precaution': ({ change, tried, isExact }: About<'precaution'>) => {
    const p = change && tried.at(-1);
    if (!isExact) {
      if (p)
        return `${changeText(p)}: no such harm in this story${priceText(p)}. Other faults were not tried.`;
      return tried[0]
        ? `${changeText(tried[0])}: unknown, as this story cannot be played to its end with it.`
        : 'none found';
    }
    const partly = tried.find(({ helpsWithoutFaults }) => helpsWithoutFaults);
    if (!p && partly)
      return `${changeText(partly)}: no such harm found with your steps alone (seeds 1 to 10); with added faults, ${resultText(partly.search)}`;
    return p
      ? `${changeText(p)}: ${resultText(p.search)}${priceText(p)}`
      : `none found${tried.map((one) => `; ${changeText(one)}: ${resultText(one.search)}`).join('')}`;
  },
};

export const answersMessage = messagesOf(english, chinese);

// The topic picks the sentence and its values together, which the compiler cannot follow through the union.
export function answerMessage(answer: Answered, isExact = true) {
  const values: object = { ...answer, isExact };
  return answersMessage(`answers.${answer.about}`, values as never);
}
