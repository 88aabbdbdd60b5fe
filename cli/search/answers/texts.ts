/** The answers to an operator's questions about a harm. */
import { count, duration, grouped, list } from '../../../scenarios/text/format.ts';
import { whatOf as verbAndServers } from '../../../search/added/answer.ts';
import { whatOf } from '../../../search/text/answer.ts';
import type { Window } from '../../../search/fewest/windows.ts';
import { chinese } from './zh-CN/texts.ts';
import type { HarmAnswer } from '../../../search/answers/answers.ts';
import type { Change, Result } from '../../../search/answers/otherSearches.ts';
import type { Aftermath } from '../../../search/fewest/aftermath.ts';
import { messagesOf } from '../../terminal/language/message.ts';

export type Answered = Exclude<HarmAnswer, { readonly about: 'harm' }>;
type About<Topic> = Extract<HarmAnswer, { readonly about: Topic }>;

function resultText({ found, runs, maxFaults, faults, bugs }: Result): string {
  if (found === null) return 'the same search takes too long to be done here';
  if (!found)
    return `the same search found no such harm in ${grouped(runs)} runs${maxFaults === null ? '' : ` with up to ${count(maxFaults, 'fault')}`}`;
  return `the same search finds this harm${faults === null ? '' : ` with at most ${count(faults, 'fault')}`}${bugs.length === 0 ? '' : ` (${bugs.join(', ')})`}`;
}

const changeText = ({ kind, value }: Change): string =>
  ({
    release: `ZooKeeper ${value}`,
    upgradeTo: `an upgrade to ZooKeeper ${value}`,
    upgradeFrom: `ZooKeeper ${value} as the release before the upgrade`,
    setting: value,
    inRounds: `one server in each round (edit all files, then restart all servers ${value} apart)`,
    oneByOne: `one server in each step, ${value} apart`,
    slower: `${value} to recover between the steps`,
  })[kind];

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
      ? [`the write to ${lost.path} is missing on ${list(lost.servers, 'en')}`]
      : hasDifferentData
        ? ['the servers have different data']
        : []),
    ...(absent.length > 0 ? [`not serving: ${list(absent, 'en')}`] : []),
  ].join('; ');
}

export const english = {
  'answers.replaying': () => 'replaying the story with other times; Ctrl-C keeps what is printed',
  'answers.searching': (p: { done: number; runs: number }) =>
    `searching a changed story: ${p.done} of ${p.runs} runs; Ctrl-C keeps what is printed`,
  'answers.faults': (p: About<'faults'>) =>
    `Which faults does it take? ${p.count === 0 ? 'None besides the steps of the story.' : `The fewest found is ${p.count}.`} ${
      p.seeds === null
        ? `Other times and seeds were not tried${p.budgetRanOut ? ': the story has too many events' : ''}.`
        : `With "until: ${duration(p.untilUs)}", ${p.seeds.harmed} of the seeds 1 to ${p.seeds.of} do this harm.${p.count === 0 ? '' : ' Moved singly, if need be with the added requests, each fault can begin at least here:'}`
    }`,
  'answers.window': ({ number, window: p }: About<'window'>) =>
    `(${number}) ${whatOf(verbAndServers(p.step))}: ${windowText(p)}${p.isEndless ? ' (and later, in a longer story)' : ''}${p.gaps.length === 0 ? '' : `, but not ${list(gapTexts(p), 'en')}`}${p.otherUs === null ? '' : `, and at other times, such as ${duration(p.otherUs)} into the run`}${p.isOpen ? '; perhaps wider, since other runs had too many events' : ''}${p.mayWait ? '; or minutes later, if the others wait' : ''}`,
  'answers.healing': ({ after, isSplit, needsLaterSteps }: About<'healing'>) =>
    `Does it heal when the faults end? ${after === null ? 'Unknown: the run has too many events.' : `${needsLaterSteps ? 'Not by itself, only through your later steps' : after.heals ? (after.absent.length > 0 ? 'Partly' : 'In this story, yes') : 'No'}. ${after.settledUs === null ? 'At' : `After "settle" of all servers at ${duration(after.settledUs)}, at`} ${duration(after.atUs)}, ${stateText(after)}.${isSplit && after.heals ? ' If both leaders take writes, some can be lost, and the data can stay different.' : ''}`}`,
  'answers.procedure': ({ isNone, foundWithout, search }: About<'procedure'>) => {
    if (isNone) return 'Is a procedure to blame? No: the file has none.';
    if (search === null)
      return `Is your procedure to blame? ${foundWithout ? 'No: the same faults do this harm without it.' : 'Yes: it does this harm without any added fault.'}`;
    return `Is your procedure to blame? ${search.found === null ? 'Unknown:' : search.found ? 'This story needs it. But' : 'Probably:'} without it, ${resultText(search)}.`;
  },
  'answers.beyond': ({ fixed, search }: About<'beyond'>) =>
    `What does the procedure add? With ${list(fixed, 'en')} set aside, ${resultText(search)}.${search.needsProcedure ? ' Those faults need the procedure.' : ''}`,
  'answers.precaution': ({ change, tried }: About<'precaution'>) => {
    const p = change && tried.at(-1);
    const partly = tried.find(({ helpsWithoutFaults }) => helpsWithoutFaults);
    if (!p && partly)
      return `What prevents it? With ${changeText(partly)}, your steps alone do this harm with none of the seeds 1 to 10. With added faults, ${resultText(partly.search)}.`;
    return p
      ? `What prevents it? With ${changeText(p)}, ${resultText(p.search)}.${p.instead.length === 0 ? '' : ` The faults above then do another harm: ${p.instead.join(', ')}.`}${p.value.startsWith('db.auto') ? ' An empty server then has no vote, so the ensemble may stay without a leader.' : ''}`
      : `What prevents it? No search has confirmed a precaution.${tried.flatMap((one) => (one.search.found ? ` Even with ${changeText(one)}, ${resultText(one.search)}.` : [])).join('')}${tried.some(({ search }) => search.found === null) ? ' Some searches were left out, because they take too long.' : ''}`;
  },
};

export const answersMessage = messagesOf(english, chinese);

// The topic picks the sentence and its values together, which the compiler cannot follow through the union.
export const answerMessage = (answer: Answered) => answersMessage(`answers.${answer.about}`, answer as never);
