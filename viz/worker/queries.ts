/** What the page asks beside runs: each is answered once, and what it takes beyond a run is loaded when it is first needed. */
import type { AnswerTo, Asked, Query } from '../trace/protocol.ts';
import type { ExecutedRun } from './executeWith.ts';

/** @param performed - The run that is shown, and what made it. */
type Answerers = {
  readonly [Kind in Query]: (
    asked: Asked<Kind>,
    executed: ExecutedRun | null,
  ) => AnswerTo<Kind> | Promise<AnswerTo<Kind>>;
};

/** @throws ScenarioError where what was asked about is wrong. */
export const answerers: Answerers = {
  interventionPlace: async ({ request, us, events }) =>
    (await import('./runStory.ts')).interventionPlace(request, us, events),
  opened: async (asked) =>
    'files' in asked
      ? (await import('./openFiles.ts')).openFiles(asked.files)
      : (await import('./openFile.ts')).openCase(asked.link, asked.name),
  exercise: async ({ name, changes }) =>
    (await import('../../scenarios/run/markExercise.ts')).conditionsMet(name, changes, changes.source),
  differences: async ({ name, changes }) =>
    (await import('../../scenarios/run/differenceCount.ts')).differenceCount(name, changes, changes.source),
  story: async ({ request, shown }) => (await import('./savedStory.ts')).savedStory(request, shown),
  inspected: async (asked, executed) => {
    const { inspect } = await import('./inspect/inspect.ts');
    if (executed?.summary.digest !== asked.digest) return null;
    const run = executed.recording.runAfter(asked.row);
    const ids = executed.summary.cast.servers.map(({ id }) => id);
    return run === null ? null : inspect(run, ids, asked);
  },
  evidence: async ({ digest, row, focus }, executed) => {
    const { evidenceIn } = await import('../../search/damage/evidence.ts');
    if (executed?.summary.digest !== digest) return null;
    const ids = executed.summary.cast.servers.map(({ id }) => id);
    const run = executed.recording.runAfter(row);
    return run === null
      ? null
      : evidenceIn(run, { ...focus, servers: focus.servers.filter((id) => ids.includes(id)) });
  },
  causes: async ({ digest }, executed) =>
    executed?.summary.digest === digest ? (await import('./explanation.ts')).causesOfTrouble(executed) : null,
  subtree: async ({ digest, row, server, path }, executed) => {
    const { subtreeIn } = await import('./inspect/subtree.ts');
    const run = executed?.summary.digest === digest ? executed.recording.runAfter(row) : null;
    return run === null || !run.world.ids.includes(server) ? null : subtreeIn(run, server, path);
  },
  waiting: async (asked, executed) =>
    executed?.summary.digest === asked.digest
      ? (await import('./waiting.ts')).waitingAt(executed, asked)
      : [],
  trace: async ({ request }, executed) =>
    executed === null ? null : (await import('./exports.ts')).traceFile(request, executed),
};
