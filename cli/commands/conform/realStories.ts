/** `zablab conform STORY… --real PATH`: plays stories on real servers. */
import { setMaxListeners } from 'node:events';
import { cpSync, existsSync, mkdirSync, mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { releaseNamed } from '../../../model/nearestRelease.ts';
import { raceBehind } from '../../../apps/conform/lockstep/otherOrders.ts';
import { scriptOf } from '../../../apps/conform/lockstep/script.ts';
import { remarkText } from '../../../api/message.ts';
import { writeStory } from '../../../scenarios/story/syntax/writeStory.ts';
import { missedIn } from '../../../scenarios/run/account/account.ts';
import { withoutFixes } from '../../../scenarios/run/real/fidelity.ts';
import { beginRun, resultOf } from '../../../scenarios/run/run.ts';
import { STORY_KINDS } from '../../../scenarios/story/syntax/fileKinds.ts';
import { type Changes, wordsOf } from '../../files/changes.ts';
import { type PreparedRun, prepareRun, prepareStory } from '../../stories/prepareRun.ts';
import { type FoundStory, openInput, storyIn } from '../../stories/storySource.ts';
import { accountOfAll, INTERRUPTED, judged } from '../../output/report/record.ts';
import { Reports } from '../../output/report/reports.ts';
import {
  findZooKeeper,
  type Installation,
  install,
  withArchive,
  type ZooKeeper,
} from '../../real/installation.ts';
import { playStory, withEarlierHarms } from '../../real/playStory.ts';
import { Stuck } from '../../real/stage.ts';
import { type Context, forLines } from '../../terminal/context.ts';
import { EXIT, exitCodeOf, InputError, Interruption, systemCode } from '../../terminal/errors.ts';
import { joinShown } from '../../terminal/oneLine.ts';
import type { OptionsOf } from '../../arguments/declaration.ts';
import { bugReport } from './bugReport.ts';
import type { conformCommand } from './declaration.ts';
import { documentOf, type Played, printPlayed, recordOf, totalOf } from './realReport.ts';
import { playMessage } from './realTexts.ts';
import { warnOfReleases } from '../../stories/warnings.ts';
import { withPendingSteps } from '../../../scenarios/run/steadyEnd.ts';

type Options = OptionsOf<typeof conformCommand> & { readonly real: string };

interface Wanted extends Pick<Played, 'about' | 'command'> {
  readonly name: string;
  readonly prepared: PreparedRun;
}

/** @returns The exit code. */
export async function conformStories(
  words: readonly string[],
  typed: OptionsOf<typeof conformCommand>,
  context: Context,
): Promise<number> {
  const { io } = context;
  const stories = words.map((word) => ({ word, found: storyIn(openInput(word, STORY_KINDS, io)) }));
  if (typed.real === undefined) throw new InputError(playMessage('real.missing'));
  const options = { ...typed, real: typed.real };
  const zooKeeper = findZooKeeper(options.real, options.java ?? [], io);
  const wanted = stories.map(({ word, found }): Wanted => {
    const subject = found.kind === 'capsule' ? 'capsule' : 'story';
    const scenario = options.bugs === 'fixed' ? found.scenario : withoutFixes(found.scenario);
    const asked = prepareRun({ ...found, scenario }, changesFor(found, zooKeeper.release, options));
    // The model goes on with the pending steps after the end, so real servers must get them, too.
    const whole = found.recorded === undefined ? withPendingSteps(asked.scenario) : asked.scenario;
    const prepared = withPatchesOf(zooKeeper, whole === asked.scenario ? asked : prepareStory(whole, found));
    warnOfReleases([prepared.scenario], word, context);
    const about = { subject, shown: word, folder: found.path && word } as const;
    return { name: found.fallbackName, about, command: commandOf(word, options), prepared };
  });
  const inputs = stories.flatMap(({ found }) => found.path ?? []);
  const reports = new Reports(options, inputs, context);
  const interruption = new AbortController();
  const { signal } = interruption;
  // Each server listens to it.
  setMaxListeners(0, signal);
  // A second Ctrl-C must not end the process before its folder is removed.
  const stopListening = io.onInterrupt(() => interruption.abort(), 'each');
  const [lines, all] = [forLines(context, options), [] as Played[]];
  let [folder, written]: [string | null, string] = [null, options.out ?? ''];
  try {
    try {
      if (options.out !== undefined) mkdirSync(resolve(io.directory, options.out), { recursive: true });
      written = io.env['TMPDIR'] || tmpdir();
      folder = mkdtempSync(join(written, 'zablab-real-'));
      const installation = await install(zooKeeper, { cwd: folder, env: io.env, signal });
      for await (const played of playAll(wanted, installation, options, signal, lines)) all.push(played);
    } catch (error) {
      if (!signal.aborted && !(error instanceof Interruption)) throw unwritable(written, error);
    }
    const isInterrupted = all.length < wanted.length;
    const stopped = { account: [INTERRUPTED], summary: remarkText(INTERRUPTED, context.language) };
    const rest = wanted.slice(all.length).map((one) => judged(one.about, { ...one, ...stopped }, context));
    const checked = [...all.map((one) => recordOf(one, context)), ...rest];
    const { counts, notes } = totalOf(all, context);
    const summary = context.text(playMessage('real.total', counts));
    if (wanted.length > 1) lines.io.stdout.write(`${summary}\n`);
    const report = { command: 'conform', checked, summary, notes };
    reports.write(report);
    reports.printJson(report, {
      release: zooKeeper.release,
      counts,
      interrupted: isInterrupted,
      stories: all.map((one) => documentOf(one, context)),
    });
    return isInterrupted ? EXIT.interrupted : exitCodeOf(accountOfAll(checked));
  } finally {
    if (folder !== null) rmSync(folder, { recursive: true, force: true });
    stopListening();
  }
}

const commandOf = (word: string, { real, java = [], ...changes }: Options): readonly string[] => [
  'conform',
  word,
  '--real',
  real,
  ...java.map((option) => `--java=${option}`),
  ...wordsOf(changes),
];

/** Unless an option says otherwise, the model plays as this release was shipped. A capsule that does so already keeps its run. */
function changesFor({ scenario: { ensemble } }: FoundStory, release: string, options: Options): Changes {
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

/** The model of the servers' own release gets the patch that their distribution has added. */
function withPatchesOf({ release, eventsNeedRead }: ZooKeeper, prepared: PreparedRun): PreparedRun {
  const { run } = prepared.resolved;
  if (!eventsNeedRead || run.ensemble.release !== releaseNamed(`~${release}`)) return prepared;
  const ensemble = { ...run.ensemble, eventsNeedRead };
  const resolved = { ...prepared.resolved, run: { ...run, ensemble } };
  return { ...prepared, resolved, begin: (parts) => beginRun(resolved, parts) };
}

async function* playAll(
  wanted: readonly Wanted[],
  installation: Installation,
  options: Options,
  signal: AbortSignal,
  context: Context,
): AsyncGenerator<Played> {
  const { io } = context;
  const [progress, { release }] = [context.progress, installation];
  const { release: model = release, bugs } = wanted[0]?.prepared.resolved.run.ensemble ?? {};
  const heading = playMessage('real.heading', { release, model, isFixed: bugs !== 'as-released' });
  io.stdout.write(`${context.paint(io.stdout).bold(context.text(heading))}\n`);
  let ready = installation;
  for (const { name, about, command, prepared } of wanted) {
    progress.show(context.text(playMessage('real.playing', { name: about.shown })));
    const [run, folder] = [prepared.begin(), join(installation.folder, 'story')];
    const script = scriptOf(prepared.resolved, run);
    const { properties, account } = resultOf(prepared.resolved, run);
    const listed = (isHeld: boolean): readonly string[] =>
      (prepared.scenario.breaks ?? []).filter((name) =>
        properties.some((one) => one.name === name && one.held === isHeld),
      );
    const isPlayable = script.obstacles.length === 0;
    if (isPlayable) ready = await withArchive(ready, signal);
    const playUntil = async (untilUs: number) => {
      const part = scriptOf(
        { ...prepared.resolved, run: { ...prepared.resolved.run, untilUs } },
        prepared.begin(),
      );
      return await playStory(part, ready, `${folder}-part`, signal).finally(() =>
        rmSync(`${folder}-part`, { recursive: true, force: true }),
      );
    };
    const outcome = isPlayable
      ? await playStory(script, ready, folder, signal)
          .then((whole) => withEarlierHarms(whole, script, playUntil))
          .catch((error: unknown) => {
            if (error instanceof Stuck) return playMessage('real.stuck', error);
            throw error;
          })
          .finally(() => progress.clear())
      : playMessage('real.unplayable', script);
    progress.clear();
    // Its servers were killed, so the story has no result.
    signal.throwIfAborted();
    const difference = 'difference' in outcome ? outcome.difference : null;
    let played: Played = {
      about,
      command,
      script,
      unseen: listed(true),
      violated: listed(false),
      hasMissedStep: missedIn(account).some(({ kind }) => kind === 'step'),
      release,
      outcome,
      race: difference && raceBehind(difference, prepared.resolved.run, script),
      kept: null,
    };
    if (isPlayable && options.out !== undefined) {
      const real = options.real.replaceAll(/[^:]+/g, (entry) => resolve(io.directory, entry));
      const model = { release: script.ensemble.release, bugs: script.ensemble.bugs ?? 'fixed' };
      const again = commandOf('story.yaml', { real, java: installation.ownOptions, ...model });
      writeFileSync(join(folder, 'story.yaml'), writeStory(prepared.scenario));
      writeFileSync(join(folder, 'README.md'), bugReport(played, installation, again, context));
      played = { ...played, kept: keep(folder, options.out, name, io.directory) };
    }
    rmSync(folder, { recursive: true, force: true });
    printPlayed(played, context);
    yield played;
  }
}

/** An earlier run of the same story stays. @returns The new folder, as it is shown. */
function keep(folder: string, out: string, name: string, directory: string): string {
  let shown = joinShown(out, name);
  const isTaken = (): boolean => ['', '.part'].some((end) => existsSync(resolve(directory, shown + end)));
  for (let number = 2; isTaken(); number++) shown = joinShown(out, `${name}-${number}`);
  const path = resolve(directory, shown);
  try {
    cpSync(folder, `${path}.part`, { recursive: true });
    renameSync(`${path}.part`, path);
  } catch (error) {
    throw unwritable(shown, error);
  } finally {
    rmSync(`${path}.part`, { recursive: true, force: true });
  }
  return shown;
}

/** An error of a socket has no path. */
function unwritable(path: string, error: unknown): unknown {
  const code = systemCode(error);
  return code === null || 'address' in (error as object)
    ? error
    : new InputError(playMessage('real.cannotWrite', { path, code }));
}
