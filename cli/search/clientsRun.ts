/** The runs of `zablab fuzz --profile clients`: a recipe or random requests, with random faults, and all that is checked. */
import { type BugMode, type Release } from '../../model/index.ts';
import { RandomChoices } from '../../scenarios/run/randomChoices.ts';
import { applySettings, checkHistory, type Scenario } from '../../scenarios/index.ts';
import { trials } from '../../scenarios/client/recipes/trials/all.ts';
import { workload } from '../../scenarios/client/program/workload.ts';
import { drawFaults } from '../../scenarios/search/programs/drawFaults.ts';
import type { Main } from '../../scenarios/client/program/programRun.ts';
import { type PlayOptions, playProgram } from '../live/programs/playProgram.ts';

export interface ClientsOptions {
  readonly settings?: readonly string[];
  readonly servers?: number;
  readonly release?: Release;
  readonly variants?: readonly string[];
  readonly bugs?: BugMode;
}

/** What went wrong first. */
export type ClientsFailure =
  /** Of the servers. */
  | { readonly kind: 'property'; readonly name: string }
  /** What a client saw is not what ZooKeeper promises. */
  | { readonly kind: 'guarantee'; readonly name: string }
  /** A recipe does not do what it should. */
  | { readonly kind: 'program'; readonly name: string };

export interface ClientsRun {
  readonly program: string;
  readonly failure: ClientsFailure | null;
  readonly requests: number;
  readonly atUs: number;
}

const WORKLOAD = 'random requests';
/** Random requests are more different from each other than the runs of a recipe. */
const names = [...Object.keys(trials), WORKLOAD, WORKLOAD, WORKLOAD, WORKLOAD];

export const programOf = (seed: string): string => new RandomChoices(seed, 'which program').pick(names);

export function storyOf(
  seed: string,
  { servers, release, variants, settings, bugs = 'fixed' }: ClientsOptions,
): Scenario {
  const drawn = drawFaults(seed, servers ?? new RandomChoices(seed, 'servers').pick([3, 3, 3, 5]));
  const ensemble = {
    ...drawn.ensemble,
    ...(release !== undefined && { release }),
    ...(variants !== undefined && { variants }),
  };
  const story = { ...drawn, ensemble, bugs };
  return settings === undefined ? story : applySettings(story, settings);
}

export async function playClients(
  program: string,
  story: Scenario,
  options: PlayOptions = {},
): Promise<ClientsRun> {
  const trial = trials[program];
  const choices = new RandomChoices(story.seed ?? '1', trial === undefined ? 'program: run' : 'trial');
  const main: Main = (client) => (trial ?? workload)(client, choices);
  const { end, broken, history, atUs } = await playProgram(null, main, story, {
    ...options,
    isIncomparable: true,
  });
  const failure = ((): ClientsFailure | null => {
    if (broken !== null) return { kind: 'property', name: broken.property };
    const finding = checkHistory(history.history()).findings.find(
      ({ verdict, isExpected }) => verdict === 'broken' && isExpected,
    );
    if (finding !== undefined) return { kind: 'guarantee', name: finding.guarantee };
    if (end.type === 'finished') return null;
    const what = end.type === 'failed' ? String(end.error) : end.type;
    return { kind: 'program', name: `${program}: ${what}` };
  })();
  return { program, failure, requests: history.length, atUs };
}

export interface ClientsTask {
  readonly options: ClientsOptions;
  /** Seed of the campaign. */
  readonly campaign: string;
  readonly from: number;
  readonly count: number;
}

export interface ClientsChunk {
  readonly from: number;
  readonly requests: number;
  readonly failures: readonly { readonly index: number; readonly failure: ClientsFailure }[];
}

export async function runClients({ options, campaign, from, count }: ClientsTask): Promise<ClientsChunk> {
  const failures: { index: number; failure: ClientsFailure }[] = [];
  let requests = 0;
  for (let index = from; index < from + count; index++) {
    const seed = `${campaign}/${index}`;
    const run = await playClients(programOf(seed), storyOf(seed, options));
    requests += run.requests;
    if (run.failure !== null) failures.push({ index, failure: run.failure });
  }
  return { from, requests, failures };
}
