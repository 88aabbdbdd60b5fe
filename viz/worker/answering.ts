/** The simulator, away from the page: runs what is asked for, and reads again what the page wants to see of it. */
import { zabWith } from '../../model/zab.ts';
import type { ScenarioError } from '../../scenarios/text/mistakes/scenarioError.ts';
import { type Judges, recorders, runWith } from '../../scenarios/run/runWith.ts';
import type { FromWorker, ToWorker } from '../trace/messages.ts';
import type { Mistake, RanRun, RunRequest } from '../trace/protocol.ts';
import type { SearchState } from '../trace/searching.ts';
import { buffersOf } from '../trace/columns.ts';
import { answerers } from './queries.ts';
import { firstRun } from './firstRun.ts';
import { type ExecutedRun, executingWith, firstWindows, type Progress } from './executeWith.ts';

export type Say = (message: FromWorker | SearchState, handOver?: readonly Transferable[]) => void;
type Question<Type> = Extract<ToWorker, { type: Type }>;

/** How long the worker runs before it handles new messages. */
const SLICE_MS = 40;

export class Answering {
  private readonly say: Say;
  /** By their ids, the run that the page shows and the one that it has asked for last; null: not finished. */
  private readonly runs = new Map<number | null, ExecutedRun | null>();

  constructor(say: Say) {
    this.say = say;
  }

  /** Whatever goes wrong, the page hears of it, so that it never waits for good. */
  async hear(question: ToWorker): Promise<void> {
    const { id, type } = question;
    try {
      await this.answer(question);
    } catch (error) {
      if (!isOfStory(error)) return this.say({ type: 'failed', id, message: messageOf(error) });
      const mistake = mistakeIn(error);
      const isNoLink = ['capsule.badLink', 'error.badLink'].includes(error.problem.id);
      this.say(
        type === 'query'
          ? { type: 'answered', id, reply: { mistake } }
          : { type: 'refused', id, mistake, isNoLink },
      );
    }
  }

  private async answer(question: ToWorker): Promise<void> {
    const { id } = question;
    const { say, runs } = this;
    switch (question.type) {
      case 'digest':
        return say({ type: 'digest', id, digest: (await import('./runStory.ts')).digestOf(question) });
      case 'window': {
        const window = runs.get(id)?.recording.window(question.number) ?? null;
        if (window !== null) say({ type: 'window', id, window });
        return;
      }
      case 'whatIf': {
        const { findAlternatives } = await import('./whatIf.ts');
        const whatIf = await this.inSlices(id, findAlternatives(question, question));
        if (whatIf !== null) say({ type: 'whatIf', id, whatIf });
        return;
      }
      case 'query': {
        const { kind, asked } = question.query;
        // What is asked is of the kind that it says.
        const answer = await answerers[kind](asked as never, runs.get(question.shown) ?? null);
        return say({ type: 'answered', id, reply: { answer } });
      }
      case 'search':
        return say(await (await import('./search.ts')).search(question, say));
      case 'run':
        return this.run(question);
    }
  }

  private async run(question: Question<'run'>): Promise<void> {
    const { id, at, shown } = question;
    const { say, runs } = this;
    for (const other of runs.keys()) if (other !== shown) runs.delete(other);
    runs.set(id, null);
    const finished = await this.inSlices(id, await loadRun(question), ({ atUs, untilUs }) =>
      say({ type: 'progress', id, share: untilUs === 0 ? 0 : Math.min(1, atUs / untilUs) }),
    );
    if (finished === null || !runs.has(id)) return;
    runs.set(id, finished);
    const { summary, columns, recording } = finished;
    const { stops, firsts } = recording;
    const run: RanRun = { summary, columns, stops, firsts, windows: firstWindows(finished, at) };
    say({ type: 'ran', id, run }, buffersOf(columns));
    // The reader has changed something, and can still save that if the server of the page stops.
    if (shown !== null) void Promise.allSettled([import('./savedStory.ts'), import('./exports.ts')]);
    if (summary.breach === null) return;
    const { explainBreach } = await import('./explanation.ts');
    await pause();
    if (runs.has(id)) say({ type: 'explained', id, explained: explainBreach(finished, summary.breach) });
  }

  /** @returns Null if the page has meanwhile lost its interest in the run with this id. */
  private async inSlices<Step, Result>(
    id: number,
    work: Generator<Step, Result>,
    report?: (step: Step) => void,
  ): Promise<Result | null> {
    for (let sliceMs = performance.now(); this.runs.has(id);) {
      const next = work.next();
      if (next.done === true) return next.value;
      if (performance.now() - sliceMs < SLICE_MS) continue;
      report?.(next.value);
      await pause();
      sliceMs = performance.now();
    }
    return null;
  }
}

/** Runs the story that the page opens with by the least code; for anything else, more is loaded. */
async function loadRun(request: RunRequest): Promise<Generator<Progress, ExecutedRun>> {
  const { source, seed, settings, interventions } = request;
  const isChanged = seed !== null || Object.keys(settings).length > 0 || interventions.length > 0;
  const isAsWritten = !isChanged && source.defaultRelease === undefined;
  const { scenario, verdicts, met } = firstRun;
  const judge: Judges['judge'] = (_expectation, _world, { judgements }) => met[judgements.length] === true;
  if (source.kind === 'story' && source.name === scenario.name && isAsWritten)
    return executingWith(scenario, {
      begin: () => runWith(recorders, scenario, { protocol: zabWith }, { judge }),
      verdicts,
    });
  const executing = source.kind === 'story' && isAsWritten ? await loadBuiltIn(source.name) : null;
  return executing ?? (await import('./runStory.ts')).executingRequest(request);
}

const loadBuiltIn = async (name: string): Promise<Generator<Progress, ExecutedRun> | null> =>
  (await import('./builtInStory.ts')).executingBuiltIn(name);

/** Lets messages in. */
const pause = (): Promise<void> =>
  new Promise((done) => {
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = () => {
      port1.close();
      done();
    };
    port2.postMessage(null);
  });

/** @returns Null if a file of the page could not be loaded. Browsers say so only in the text of a `TypeError`. */
function messageOf(error: unknown): string | null {
  const message = String(error);
  return error instanceof TypeError && /imported module|module script/.test(message) ? null : message;
}

/** By its name, so that the first load does not need the class. */
const isOfStory = (error: unknown): error is ScenarioError =>
  error instanceof Error && error.name === 'ScenarioError';

const mistakeIn = ({ path, problem, within, position }: ScenarioError): Mistake => ({
  path,
  problem,
  within,
  position,
});
