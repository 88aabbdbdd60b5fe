/** The simulator, away from the page: runs what is asked for, and reads again what the page wants to see of it. */
import { zabWith } from '../../model/zab.ts';
import type { ScenarioError } from '../../scenarios/text/mistakes/scenarioError.ts';
import { type Judges, recorders, runWith } from '../../scenarios/run/runWith.ts';
import type {
  AnyQuery,
  FromWorker,
  Mistake,
  Query,
  RanRun,
  Reply,
  RunRequest,
  ToWorker,
} from '../trace/protocol.ts';
import { buffersOf } from '../trace/columns.ts';
import { answerers } from './queries.ts';
import { firstRun } from './firstRun.ts';
import { type ExecutedRun, executingWith, firstWindows, type Progress } from './executeWith.ts';

/** The last run that came to its end. */
let executed: ExecutedRun | null = null;
/** The last question for a run: it makes those before it worthless. */
let running = -1;

addEventListener('message', ({ data }: MessageEvent<ToWorker>) => {
  answer(data).catch((error: unknown) => {
    if (isOfStory(error)) refuse(data.id, error);
    else reportError(error); // Ours: the page hears of it by its `error` event.
  });
});

async function answer(question: ToWorker): Promise<void> {
  const { id } = question;
  switch (question.type) {
    case 'digest':
      return say({ type: 'digest', id, digest: (await import('./runStory.ts')).digestOf(question) });
    case 'window': {
      const window = executed?.recording.window(question.number) ?? null;
      if (window !== null) say({ type: 'window', id, window });
      return;
    }
    case 'whatIf':
      return askWhatIf(question);
    case 'query':
      return say({ type: 'answered', id, reply: await replyTo(question.query) });
    case 'search':
      return postMessage(await (await import('./search.ts')).search(question, (state) => postMessage(state)));
    case 'run':
      return run(question);
  }
}

async function replyTo({ kind, asked }: AnyQuery): Promise<Reply<Query>> {
  try {
    // What is asked is of the kind that it says.
    return { answer: await answerers[kind](asked as never, executed) };
  } catch (error) {
    if (isOfStory(error)) return { mistake: mistakeIn(error) };
    reportError(error); // The page gets an `error` event; the reply ends the wait of the caller.
    return { mistake: null };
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

/** How long the worker runs before it handles new messages. */
const SLICE_MS = 40;

async function run(question: Extract<ToWorker, { type: 'run' }>): Promise<void> {
  const { id, at } = question;
  running = id;
  const executing = await loadRun(question);
  if (running !== id) return;
  for (let sliceMs = performance.now(); ;) {
    const next = executing.next();
    if (next.done === true) return ran(id, next.value, at);
    if (performance.now() - sliceMs < SLICE_MS) continue;
    const { atUs, untilUs, events } = next.value;
    say({ type: 'progress', id, share: untilUs === 0 ? 0 : Math.min(1, atUs / untilUs), events });
    await pause();
    if (running !== id) return;
    sliceMs = performance.now();
  }
}

/** The code for it is loaded on the first request. */
async function askWhatIf(question: Extract<ToWorker, { type: 'whatIf' }>): Promise<void> {
  const { id } = question;
  const { findAlternatives } = await import('./whatIf.ts');
  const thinking = findAlternatives(question, question);
  for (let sliceMs = performance.now(); running === id;) {
    const next = thinking.next();
    if (next.done === true) return say({ type: 'whatIf', id, whatIf: next.value });
    if (performance.now() - sliceMs < SLICE_MS) continue;
    await pause();
    sliceMs = performance.now();
  }
}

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

async function ran(id: number, finished: ExecutedRun, at: number | null): Promise<void> {
  executed = finished;
  const { summary, columns, recording } = finished;
  const { stops, firsts } = recording;
  const run: RanRun = { summary, columns, stops, firsts, windows: firstWindows(finished, at) };
  say({ type: 'ran', id, run }, buffersOf(columns));
  if (summary.breach === null) return;
  const { explainBreach } = await import('./explanation.ts');
  await pause();
  if (running === id) say({ type: 'explained', id, explained: explainBreach(finished, summary.breach) });
}

function refuse(id: number, error: ScenarioError): void {
  const isNoLink = ['capsule.badLink', 'error.badLink'].includes(error.problem.id);
  say({ type: 'refused', id, mistake: mistakeIn(error), isNoLink });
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

function say(message: FromWorker, handOver: readonly Transferable[] = []): void {
  postMessage(message, { transfer: [...handOver] });
}
