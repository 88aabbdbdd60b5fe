/** `zablab fuzz --profile clients`: recipes and random requests under faults, with all that zablab can check. */
import { performance } from 'node:perf_hooks';
import type { Scenario } from '../../../scenarios/index.ts';
import type { OptionsOf } from '../arguments/declaration.ts';
import { type Context, forLines, printJson } from '../../terminal/context.ts';
import { EXIT, InputError } from '../../terminal/errors.ts';
import { type FuzzSetting, fuzzSetting } from '../../search/fuzzOptions.ts';
import { recorderOf } from '../../live/liveStory.ts';
import { shellWords } from '../../terminal/oneLine.ts';
import { newsLine } from '../../live/programs/programNews.ts';
import { fullName } from '../../output/propertyText.ts';
import { type ClientsFailure, playClients, programOf, storyOf } from '../../search/clientsRun.ts';
import { reportFailure } from '../../search/reportFailure.ts';
import { DEFAULT_FOLDER, FailureFolder } from '../../search/failureFolder.ts';
import { startPool, type WorkerPool } from '../../search/pool.ts';
import type { fuzzCommand } from './declaration.ts';
import { FuzzProgress } from '../../search/fuzzProgress.ts';

/** The profile is not one of `profileNames`: its runs are programs, not stories. */
const CLIENTS = 'clients';

const CHUNK_RUNS = 20;

interface Found {
  readonly index: number;
  readonly failure: ClientsFailure;
  runs: number;
}

interface Summary {
  runs: number;
  requests: number;
  /** The first of each kind, by what it is. */
  readonly found: Map<string, Found>;
}

/** @returns The exit code: 1 if something broke. */
export async function fuzzClients(typed: OptionsOf<typeof fuzzCommand>, context: Context): Promise<number> {
  const { io } = context;
  const { profile: _profile, ...others } = typed;
  for (const option of ['queue', 'results', 'search'] as const)
    if (typed[option] !== undefined)
      throw new InputError({
        id: 'wrong.together',
        params: { one: '--profile clients', other: `--${option}` },
      });
  const setting = fuzzSetting(others);
  const folder = new FailureFolder(typed.out ?? DEFAULT_FOLDER, io);
  let isInterrupted = false;
  const stopListening = io.onInterrupt(() => {
    isInterrupted = true;
  });
  const pool = startPool(setting.workers);
  try {
    const summary = await search(setting, pool, () => isInterrupted, context);
    const found = [...summary.found.values()].toSorted((a, b) => a.index - b.index);
    const printing = forLines(context, typed);
    for (const one of found) await report(one, setting, folder, printing);
    const { runs, requests } = summary;
    printing.io.stdout.write(
      `${context.text({ id: 'clients.summary', params: { runs, requests, broken: found.length } })}\n`,
    );
    if (typed.json === true) {
      const failures = found.map(({ index, failure, runs: times }) => ({
        run: index,
        ...failure,
        runs: times,
      }));
      printJson({ profile: CLIENTS, seed: setting.seed, runs, requests, failures }, context);
    }
    if (isInterrupted) return EXIT.interrupted;
    return found.length === 0 ? EXIT.ok : EXIT.broken;
  } finally {
    stopListening();
    await pool.stop();
  }
}

/** Each thread takes the next runs when it has done its own. */
async function search(
  setting: FuzzSetting,
  pool: WorkerPool,
  isInterrupted: () => boolean,
  context: Context,
): Promise<Summary> {
  const { options, seed: campaign, first, runs, forMs, workers } = setting;
  const progress = new FuzzProgress(setting, context);
  const summary: Summary = { runs: 0, requests: 0, found: new Map() };
  const beganMs = performance.now();
  const endMs = beganMs + forMs;
  let next = first;
  const work = async (): Promise<void> => {
    while (next < first + runs && performance.now() < endMs && !isInterrupted()) {
      const count = Math.min(CHUNK_RUNS, first + runs - next);
      const from = next;
      next += count;
      const chunk = await pool.runClients({ options, campaign, from, count });
      summary.runs += count;
      summary.requests += chunk.requests;
      for (const { index, failure } of chunk.failures) {
        const key = JSON.stringify(failure);
        const known = summary.found.get(key);
        const isFirst = known === undefined || index < known.index;
        summary.found.set(key, { ...(isFirst ? { index, failure } : known), runs: (known?.runs ?? 0) + 1 });
      }
      const line = context.text({ id: 'clients.progress', params: { runs: summary.runs } });
      progress.showLine(line, performance.now() - beganMs);
    }
  };
  await Promise.all(Array.from({ length: workers }, work));
  progress.clear();
  return summary;
}

async function report(
  { index, failure, runs }: Found,
  { options, seed: campaign, drawOptions }: FuzzSetting,
  folder: FailureFolder,
  context: Context,
): Promise<void> {
  const { stdout } = context.io;
  const seed = `${campaign}/${index}`;
  const program = programOf(seed);
  const what = failure.kind === 'property' ? fullName(failure.name, context) : failure.name;
  const params = { kind: failure.kind, what, program, index, runs };
  stdout.write(`\n${context.text({ id: 'clients.found', params })}\n`);
  const file = folder.pathOf(`${CLIENTS}-${campaign.replace(/[^A-Za-z0-9]+/g, '-')}-${index}.ndjson`);
  // The first two name another profile.
  const drawn = ['--profile', CLIENTS, ...drawOptions.slice(2)];
  const again = shellWords(['zablab', 'fuzz', ...drawn, '--only', String(index)]);
  await reportFailure(
    {
      story: storyOf(seed, options),
      file,
      failsWith: async (other) =>
        JSON.stringify((await playClients(program, other)).failure) === JSON.stringify(failure),
      record: (story: Scenario) =>
        playClients(program, story, {
          recorder: recorderOf(file, context),
          onNews: (atUs, news) => stdout.write(`${newsLine(atUs, news, context)}\n`),
        }),
      commands: () => [[again, 'program.whole']],
    },
    context,
  );
}
