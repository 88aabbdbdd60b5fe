/** Executes a run that checks the built-in properties. */
import type { ResolvedScenario } from '../../scenarios/story/resolve/resolved.ts';
import { beginRun } from '../../scenarios/run/run.ts';
import { breachOf } from './breach.ts';
import { type About, type ExecutedRun, executingWith, finish, type Progress } from './executeWith.ts';
import { outsidersOf } from './outsiders.ts';

/** As `executingWith`. */
export const executing = (
  scenario: ResolvedScenario,
  about: About | null = null,
  ignoresExpectations = false,
): Generator<Progress, ExecutedRun> =>
  executingWith(scenario, {
    begin: about?.begin ?? (() => beginRun(scenario, { stopsLoops: true })),
    findBreach: breachOf,
    about,
    ignoresExpectations,
    outsiders: outsidersOf(scenario),
  });

/** @returns The run, executed to its end without giving way. */
export const execute = (scenario: ResolvedScenario, about: About | null = null): ExecutedRun =>
  finish(executing(scenario, about));
