/** All commands, in the order of the help page. An action is loaded when its command is run. */
import { type Command, commandOf } from '../arguments/declaration.ts';
import { checkCommand } from './check/declaration.ts';
import { checkHelp } from './check/zh-CN/declaration.ts';
import { checkHistoryCommand } from './checkHistory/declaration.ts';
import { checkHistoryHelp } from './checkHistory/zh-CN/declaration.ts';
import { conformCommand } from './conform/declaration.ts';
import { conformHelp } from './conform/zh-CN/declaration.ts';
import { diagnoseCommand } from './diagnose/declaration.ts';
import { diagnoseHelp } from './diagnose/zh-CN/declaration.ts';
import { diffCommand } from './diff/declaration.ts';
import { diffHelp } from './diff/zh-CN/declaration.ts';
import { explainCommand } from './explain/declaration.ts';
import { explainHelp } from './explain/zh-CN/declaration.ts';
import { exploreCommand } from './explore/declaration.ts';
import { exploreHelp } from './explore/zh-CN/declaration.ts';
import { fuzzCommand } from './fuzz/declaration.ts';
import { fuzzHelp } from './fuzz/zh-CN/declaration.ts';
import { listCommand } from './list/declaration.ts';
import { listHelp } from './list/zh-CN/declaration.ts';
import { measureCommand } from './measure/declaration.ts';
import { measureHelp } from './measure/zh-CN/declaration.ts';
import { replayCommand } from './replay/declaration.ts';
import { replayHelp } from './replay/zh-CN/declaration.ts';
import { reportCommand } from './report/declaration.ts';
import { reportHelp } from './report/zh-CN/declaration.ts';
import { runCommand } from './run/declaration.ts';
import { runHelp } from './run/zh-CN/declaration.ts';
import { serveCommand } from './serve/declaration.ts';
import { serveHelp } from './serve/zh-CN/declaration.ts';
import { shellCommand } from './shell/declaration.ts';
import { shellHelp } from './shell/zh-CN/declaration.ts';
import { shrinkCommand } from './shrink/declaration.ts';
import { shrinkHelp } from './shrink/zh-CN/declaration.ts';
import { viewCommand } from './view/declaration.ts';
import { viewHelp } from './view/zh-CN/declaration.ts';
import { workerCommand } from './worker/declaration.ts';
import { workerHelp } from './worker/zh-CN/declaration.ts';

export const commands: readonly Command[] = [
  commandOf(runCommand, runHelp, async () => (await import('./run/run.ts')).run),
  commandOf(listCommand, listHelp, async () => (await import('./list/list.ts')).list),
  commandOf(viewCommand, viewHelp, async () => (await import('./view/view.ts')).view),
  commandOf(shellCommand, shellHelp, async () => (await import('./shell/shell.ts')).shell),
  commandOf(diffCommand, diffHelp, async () => (await import('./diff/diff.ts')).diff),
  commandOf(serveCommand, serveHelp, async () => (await import('./serve/serve.ts')).serve),
  commandOf(checkCommand, checkHelp, async () => (await import('./check/check.ts')).check),
  commandOf(
    checkHistoryCommand,
    checkHistoryHelp,
    async () => (await import('./checkHistory/checkHistory.ts')).checkHistoryFile,
  ),
  commandOf(diagnoseCommand, diagnoseHelp, async () => (await import('./diagnose/diagnose.ts')).diagnose),
  commandOf(measureCommand, measureHelp, async () => (await import('./measure/measure.ts')).measure),
  commandOf(fuzzCommand, fuzzHelp, async () => (await import('./fuzz/fuzz.ts')).fuzz),
  commandOf(explainCommand, explainHelp, async () => (await import('./explain/explain.ts')).explain),
  commandOf(shrinkCommand, shrinkHelp, async () => (await import('./shrink/shrink.ts')).shrink),
  commandOf(replayCommand, replayHelp, async () => (await import('./replay/replay.ts')).replay),
  commandOf(exploreCommand, exploreHelp, async () => (await import('./explore/explore.ts')).explore),
  commandOf(reportCommand, reportHelp, async () => (await import('./report/report.ts')).report),
  commandOf(workerCommand, workerHelp, async () => (await import('./worker/worker.ts')).worker),
  commandOf(
    conformCommand,
    conformHelp,
    async () => (await import('./conform/realStories.ts')).conformStories,
  ),
];
