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
    setting: value,
    oneByOne: `one server in each step, ${value} apart`,
    slower: `${value} to recover between the steps`,
  })[kind];

function windowText({ event, fromUs, toUs }: Window): string {
  if (event === null)
    return fromUs === toUs ? `at exactly ${duration(toUs)}` : `from ${duration(fromUs)} to ${duration(toUs)}`;
  const [early, late] = [fromUs - event.atUs, duration(toUs - event.atUs)];
  const span =
    early === 0
      ? toUs === fromUs
        ? 'right'
        : `within ${late}`
      : `from ${duration(Math.abs(early))}${early < 0 ? ' before' : ''} to ${late}`;
  return `${span} after "${event.text}" (${duration(event.atUs)})`;
}

const gapText = ({ fromUs, toUs }: Window['gaps'][number]): string =>
  [...new Set([fromUs, toUs])].map(duration).join(' to ');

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
  'answers.harm': (p: About<'harm'>) =>
    `What is the harm? ${list(p.harms, 'en')}${p.bugs.length === 0 ? '' : `, through ${list(p.bugs, 'en')}`}.`,
  'answers.faults': (p: About<'faults'>) =>
    `Which faults does it take? ${p.count === 0 ? 'None besides the steps of the story.' : `The fewest found so far is ${p.count}.`} ${
      p.seeds === null
        ? `Other times and seeds were not tried${p.budgetRanOut ? ': the story has too many events' : ''}.`
        : `With "until: ${duration(p.untilUs)}", the story does this harm with ${p.seeds.harmed} of the seeds 1 to ${p.seeds.of}.${p.count === 0 ? '' : ' With its own seed, and one step moved at a time, the fault can begin:'}`
    }`,
  'answers.window': ({ number, window: p }: About<'window'>) =>
    `(${number}) ${whatOf(verbAndServers(p.step))}: ${windowText(p)}${p.isEndless ? ' (and later, in a longer story)' : ''}${p.gaps.length === 0 ? '' : `, with exceptions such as ${list(p.gaps.map(gapText), 'en')}`}${p.otherUs === null ? '' : `, and at other times such as ${duration(p.otherUs)}`}${p.isOpen ? '; perhaps wider, since other runs had too many events' : ''}${p.mayWait ? '; or minutes later, if the other faults wait for it' : ''}`,
  'answers.healing': ({ after, isSplit, needsLaterSteps }: About<'healing'>) =>
    `Does it heal when the faults end? ${after === null ? 'Unknown: the run has too many events.' : `${needsLaterSteps ? 'Not by itself, only through your later steps' : after.heals ? (after.absent.length > 0 ? 'Partly' : 'In this story, yes') : 'No'}. ${after.settledUs === null ? 'At' : `After "settle" of all servers at ${duration(after.settledUs)}, at`} ${duration(after.atUs)}, ${stateText(after)}.${isSplit && after.heals ? ' If both leaders take writes, some can be lost, and the data can stay different.' : ''}`}`,
  'answers.procedure': ({ isNone, foundWithout, search }: About<'procedure'>) => {
    if (isNone) return 'Is a procedure to blame? No: the file has none.';
    if (search === null)
      return `Is your procedure to blame? ${foundWithout ? 'No: the same faults do this harm without it.' : 'Yes: it does this harm without any added fault.'}`;
    return `Is your procedure to blame? ${search.found === null ? 'Unknown:' : search.found ? 'These faults need it. But' : 'Probably:'} without it, ${resultText(search)}.`;
  },
  'answers.beyond': ({ fixed, search }: About<'beyond'>) =>
    `What does the procedure add? With ${list(fixed, 'en')} set aside, ${resultText(search)}.${search.needsProcedure ? ' Those faults need the procedure; this command says whether others do not.' : ''}`,
  'answers.precaution': ({ change, tried }: About<'precaution'>) => {
    const p = change && tried.at(-1);
    return p
      ? `What prevents it? With ${changeText(p)}, ${resultText(p.search)}.${p.instead.length === 0 ? '' : ` The faults above then do another harm: ${p.instead.join(', ')}.`}${p.value.startsWith('db.auto') ? ' An empty server then has no vote, so the ensemble may stay without a leader.' : ''}`
      : `What prevents it? No search has confirmed a precaution.${tried.flatMap((one) => (one.search.found ? ` Even with ${changeText(one)}, ${resultText(one.search)}.` : [])).join('')}${tried.some(({ search }) => search.found === null) ? ' Some searches were left out, because they take too long.' : ''}`;
  },
};

export const answersMessage = messagesOf(english, chinese);

// The topic picks the sentence and its values together, which the compiler cannot follow through the union.
export const answerMessage = (answer: HarmAnswer) =>
  answersMessage(`answers.${answer.about}`, answer as never);
