/** `zablab conform STORY… --real PATH`: plays stories on real servers. */
import { cpSync, existsSync, mkdirSync, mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { releaseNamed } from '../../../model/nearestRelease.ts';
import { scriptOf } from '../../../apps/conform/lockstep/script.ts';
import { resultOf, writeStory } from '../../../api/index.ts';
import { STORY_KINDS } from '../../../scenarios/story/syntax/fileKinds.ts';
import { type Changes, wordsOf } from '../../files/changes.ts';
import { type PreparedRun, prepareRun } from '../../files/prepareRun.ts';
import { type FoundStory, openInput, storyIn } from '../../files/storySource.ts';
import { accountOfAll } from '../../output/report/record.ts';
import { Reports } from '../../output/report/reports.ts';
import { type Installation, openInstallation, withArchive } from '../../real/installation.ts';
import { playStory } from '../../real/playStory.ts';
import { Stuck } from '../../real/stage.ts';
import { type Context, forLines } from '../../terminal/context.ts';
import { EXIT, exitCodeOf, InputError, systemCode } from '../../terminal/errors.ts';
import { joinShown } from '../../terminal/oneLine.ts';
import { Progress } from '../../terminal/progress.ts';
import type { OptionsOf } from '../arguments/declaration.ts';
import type { conformCommand } from './declaration.ts';
import { answerOf, documentOf, type Played, printPlayed, recordOf, wasHelped } from './realReport.ts';
import { playMessage } from './realTexts.ts';

type Options = OptionsOf<typeof conformCommand> & { readonly real: string };

interface Wanted {
  readonly word: string;
  readonly found: FoundStory;
  readonly prepared: PreparedRun;
}

/** @returns The exit code. */
export async function conformStories(
  words: readonly string[],
  options: Options,
  context: Context,
): Promise<number> {
  const { io } = context;
  const stories = words.map((word) => ({ word, found: storyIn(openInput(word, STORY_KINDS, io)) }));
  const reports = new Reports(
    options,
    stories.flatMap(({ found }) => found.path ?? []),
    context,
  );
  const interruption = new AbortController();
  // A second Ctrl-C must not end the process before its folder is removed.
  const stopListening = io.onInterrupt(() => interruption.abort(), 'each');
  let folder: string | null = null;
  try {
    folder = writing(io.env['TMPDIR'] || tmpdir(), (parent) => mkdtempSync(join(parent, 'zablab-real-')));
    const installation = openInstallation(options.real, folder, io);
    const wanted = stories.map((one) => ({
      ...one,
      prepared: prepareRun(one.found, changesFor(one.found, installation, options)),
    }));
    if (options.out !== undefined)
      writing(options.out, (out) => mkdirSync(resolve(io.directory, out), { recursive: true }));
    const lines = forLines(context, options);
    const all = await playAll(wanted, installation, options, interruption.signal, lines);
    const checked = all.map((one) => recordOf(one, context));
    const counts = countsOf(all);
    const summary = context.text(playMessage('real.total', counts));
    if (all.length > 1) lines.io.stdout.write(`${summary}\n`);
    const report = { command: 'conform', checked, summary };
    reports.write(report);
    reports.printJson(report, {
      release: installation.release,
      counts,
      stories: all.map((one) => documentOf(one, context)),
    });
    return exitCodeOf(accountOfAll(checked));
  } catch (error) {
    if (interruption.signal.aborted) return EXIT.interrupted;
    throw error;
  } finally {
    if (folder !== null) rmSync(folder, { recursive: true, force: true });
    reports.abandon();
    stopListening();
  }
}

/** Unless an option says otherwise, the model plays as this release was shipped. A capsule that does so already keeps its run. */
function changesFor(
  { scenario: { ensemble } }: FoundStory,
  { release }: Installation,
  options: Options,
): Changes {
  const named = releaseNamed(`~${release}`);
  if (named === null && options.release === undefined)
    throw new InputError(playMessage('real.unknownRelease', { release }));
  const isSet = (key: string): boolean =>
    options.set?.some((setting) => setting.startsWith(`${key}=`)) === true;
  return {
    ...(named !== null && named !== ensemble.release && !isSet('release') && { release: named }),
    ...(ensemble.bugs !== 'as-released' && !isSet('bugs') && { bugs: 'as-released' }),
    ...options,
  };
}

async function playAll(
  wanted: readonly Wanted[],
  installation: Installation,
  options: Options,
  signal: AbortSignal,
  context: Context,
): Promise<readonly Played[]> {
  const { io } = context;
  const [progress, { release }, all] = [new Progress(io.stderr, false), installation, [] as Played[]];
  const { release: model = release, bugs } = wanted[0]?.prepared.resolved.run.ensemble ?? {};
  const heading = playMessage('real.heading', { release, model, isFixed: bugs !== 'as-released' });
  io.stdout.write(`${context.paint(io.stdout).bold(context.text(heading))}\n`);
  let ready = installation;
  for (const { word, found, prepared } of wanted) {
    progress.show(context.text(playMessage('real.playing', { name: word })));
    const [run, folder] = [prepared.begin(), join(installation.folder, 'story')];
    const script = scriptOf(prepared.resolved, run);
    const { properties } = resultOf(prepared.resolved, run);
    const listed = (isHeld: boolean): readonly string[] =>
      (prepared.scenario.breaks ?? []).filter((name) =>
        properties.some((one) => one.name === name && one.held === isHeld),
      );
    const isPlayable = script.obstacles.length === 0;
    if (isPlayable) ready = withArchive(ready);
    const outcome = isPlayable
      ? await playStory(script, ready, folder, signal)
          .catch((error: unknown) => {
            if (error instanceof Stuck) return playMessage('real.stuck', error);
            throw error;
          })
          .finally(() => progress.clear())
      : playMessage('real.unplayable', script);
    progress.clear();
    if (isPlayable) writeFileSync(join(folder, 'story.yaml'), writeStory(prepared.scenario));
    const played: Played = {
      about: {
        subject: found.kind === 'capsule' ? 'capsule' : 'story',
        shown: word,
        folder: found.path === null ? null : word,
      },
      command: ['conform', word, '--real', options.real, ...wordsOf(options)],
      script,
      unseen: listed(true),
      violated: listed(false),
      release,
      outcome,
      kept:
        isPlayable && options.out !== undefined
          ? keep(folder, options.out, found.fallbackName, io.directory)
          : null,
    };
    rmSync(folder, { recursive: true, force: true });
    printPlayed(played, context);
    all.push(played);
  }
  return all;
}

/** An earlier run of the same story stays. @returns The new folder, as it is shown. */
function keep(folder: string, out: string, name: string, directory: string): string {
  let shown = joinShown(out, name);
  for (let number = 2; existsSync(resolve(directory, shown)); number++)
    shown = joinShown(out, `${name}-${number}`);
  const path = resolve(directory, shown);
  try {
    writing(shown, () => cpSync(folder, `${path}.part`, { recursive: true }));
    renameSync(`${path}.part`, path);
  } finally {
    rmSync(`${path}.part`, { recursive: true, force: true });
  }
  return shown;
}

function writing<Result>(path: string, write: (path: string) => Result): Result {
  try {
    return write(path);
  } catch (error) {
    const code = systemCode(error);
    throw code === null ? error : new InputError(playMessage('real.cannotWrite', { path, code }));
  }
}

function countsOf(all: readonly Played[]) {
  const having = (wanted: string): readonly Played[] => all.filter((one) => answerOf(one)[0] === wanted);
  return {
    stories: all.length,
    agreeing: having('agrees').length,
    helped: having('agrees').filter(wasHelped).length,
    differing: having('differs').length,
    unplayed: having('unplayed').length,
  };
}
