/** Words the answers about a harm, puts them into the record, and gives their searches threads and files. */
import { setImmediate } from 'node:timers/promises';
import { answersTo } from '../../../search/answers/answers.ts';
import type { OtherSearch, Searching } from '../../../search/answers/otherSearches.ts';
import type { Found, SearchPlan } from '../../../search/driver.ts';
import { changed } from '../../../scenarios/story/parts.ts';
import { storyLines } from '../../../search/shrink/storyToPaste.ts';
import type { Answers, InMs, Replays } from '../../output/report/record.ts';
import type { Context } from '../../terminal/context.ts';
import { oneLine, shellWords } from '../../terminal/oneLine.ts';
import { type Campaign, campaign } from '../campaign.ts';
import { fileWord } from '../failureFolder.ts';
import type { Origin } from '../failureReport.ts';
import { errorOf } from '../fuzzTask.ts';
import type { WorkerPool } from '../pool.ts';
import { subjectOf } from '../subjects.ts';
import { type Answered, answerMessage, answersMessage } from './texts.ts';

export interface Asking {
  readonly plan: SearchPlan & Partial<Campaign>;
  readonly origin: Origin | null;
  readonly pool: WorkerPool;
  readonly isInterrupted: () => boolean;
  /** Adds how each answer was found, and works out the windows. Without it, the record gets no answers. */
  readonly isExact: boolean;
  /** Gets all that is known so far, after each answer. */
  readonly onAnswer: (replays: Replays) => void;
}

export async function answersFor(found: Found, asking: Asking, context: Context): Promise<Answers> {
  const { isInterrupted, isExact, onAnswer } = asking;
  const all = answersTo(found, searchingOf(asking, context), isExact ? 'exact' : 'brief');
  let answers: Answers = {};
  let replays: Replays = { blame: [], faults: [], heals: [] };
  for await (const answer of isInterrupted() ? [] : all) {
    // A search that was interrupted has shown nothing.
    if (isInterrupted()) break;
    // The headlines have said the harm.
    if (answer.about === 'harm') continue;
    const text = oneLine(context.text(answerMessage(answer, isExact)));
    const label = context.text(answersMessage('answers.label', answer));
    replays = withAnswer(replays, answer, text);
    onAnswer(replays);
    const whole =
      answer.about === 'window' ? text : context.text(answersMessage('answers.row', { label, text }));
    if (isExact) answers = { ...answers, ...fieldsOf(answer, whole, answers) };
    context.progress.show(context.text(answersMessage('answers.replaying')));
    // Signals are delivered between two turns of the event loop.
    await setImmediate();
    if (isInterrupted()) break;
  }
  return answers;
}

function withAnswer(replays: Replays, answer: Answered, text: string): Replays {
  switch (answer.about) {
    case 'faults':
    case 'timing':
    case 'window':
      return { ...replays, faults: [...replays.faults, text] };
    case 'healing':
      return { ...replays, heals: [text] };
    case 'procedure':
    case 'beyond':
      // A file without steps has no procedure to blame or to clear.
      return 'isNone' in answer && answer.isNone ? replays : { ...replays, blame: [...replays.blame, text] };
    case 'precaution': {
      const command = answer.search?.command ?? null;
      return { ...replays, precaution: { text, helps: answer.change !== null, command } };
    }
  }
}

function searchingOf({ plan, origin, pool, isInterrupted }: Asking, context: Context): Searching {
  const { seed, savesThreads = false } = plan;
  const commandOf = ({ name, options: { story, find, verbs, maxFaults, accept }, runs }: OtherSearch) => {
    const saved = origin?.folder.keep(
      [...origin.words, name].map(fileWord).join('-'),
      `${storyLines(changed(story, { name: undefined, group: undefined })).join('\n')}\n`,
      '.yaml',
    );
    const typed = {
      find,
      seed,
      faults: verbs?.join(),
      'max-faults': maxFaults,
      accept: accept?.join(),
      runs,
    };
    const words = Object.entries(typed).flatMap(([key, value = '']) =>
      value === '' ? [] : [`--${key}`, `${value}`],
    );
    return saved ? shellWords(['zablab', 'fuzz', saved, ...words]) : null;
  };
  async function play({ options, runs }: OtherSearch) {
    const { spanFrom, listed } = await subjectOf(options);
    const setting = { seed, first: 0, runs, forMs: Infinity, options, spanFrom, listed, savesThreads };
    const tally = await campaign(setting, pool, {
      isInterrupted,
      onProgress: ({ runs: done }) =>
        context.progress.show(context.text(answersMessage('answers.searching', { done, runs }))),
    });
    if (tally.fault !== null) throw errorOf(tally.fault);
    return isInterrupted() ? null : tally;
  }
  return { plan, options: plan.options ?? {}, commandOf, play };
}

/** @returns The field of `report.answers` that this answer fills or extends. */
function fieldsOf(answer: Answered, text: string, { faults, procedure }: Answers): Answers {
  switch (answer.about) {
    case 'faults': {
      const { count, seeds, untilUs, budgetRanOut } = answer;
      return { faults: { ...inMs({ count, seeds, untilUs, budgetRanOut }), windows: [], text } };
    }
    case 'timing':
      return {};
    case 'window': {
      const { event, gaps, ownSteps } = answer.window;
      const nested = { event: event && inMs(event), gaps: gaps.map(inMs), ownSteps: ownSteps.map(inMs) };
      const window = { ...inMs(answer.window), ...nested, text };
      return faults ? { faults: { ...faults, windows: [...faults.windows, window] } } : {};
    }
    case 'healing': {
      const { after, needsLaterSteps } = answer;
      return { healing: { needsLaterSteps, ...(after ? inMs(after) : { heals: null }), text } };
    }
    case 'procedure': {
      const { isNone, foundWithout, search } = answer;
      return { procedure: { isNone, foundWithout, search, text, beyond: null } };
    }
    case 'beyond':
      return procedure
        ? { procedure: { ...procedure, beyond: { fixed: answer.fixed, search: answer.search, text } } }
        : {};
    case 'precaution':
      return { precaution: { change: answer.change, tried: answer.tried, text } };
  }
}

const inMs = <Fields extends object>(fields: Fields): InMs<Fields> =>
  Object.fromEntries(
    Object.entries(fields).map(([key, value]: [string, unknown]) =>
      key.endsWith('Us')
        ? [key.replace(/Us$/, 'Ms'), value === null ? null : Number(value) / 1_000]
        : [key, value],
    ),
  ) as InMs<Fields>;
