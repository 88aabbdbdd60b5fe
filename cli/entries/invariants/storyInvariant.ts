/** Searches for a run of a story in which an invariant does not hold, and shrinks it. */
import { fileURLToPath } from 'node:url';
import { setImmediate } from 'node:timers/promises';
import type { ZabProcess } from '../../../model/index.ts';
import {
  capsuleOf,
  capsuleToLink,
  type EventKind,
  moment,
  ownProperty,
  playStory,
  resolveScenario,
  type Scenario,
  shrinkStory,
  tellWarning,
  writeCapsule,
  writeSteps,
  type AuthoredFault,
  type AuthoredStep,
  duration,
} from '../../../scenarios/index.ts';
import { eventKinds } from '../../../scenarios/story/words/events.ts';
import type { Property } from '../../../sim/index.ts';
import type { Context } from '../../terminal/context.ts';
import { findStory } from '../../files/storySource.ts';
import { type FailureFolder, fileWord } from '../../search/failureFolder.ts';
import { ensembleView } from './ensembleView.ts';
import type { Found, StoryInvariant } from './options.ts';
import type { InvariantProgress } from './progress.ts';
import { unseenWarning, withUnseen } from '../../../scenarios/run/ownProperty.ts';
import { RandomChoices } from '../../../scenarios/run/randomChoices.ts';

const SHRINK_ATTEMPTS_MAX = 2_000;

/** @returns Null if it held in all runs. */
export async function searchStory(
  name: string,
  { story: given, always, faults = true }: StoryInvariant,
  { runs, seed, folder }: { readonly runs: number; readonly seed: string; readonly folder: FailureFolder },
  progress: InvariantProgress,
  context: Context,
): Promise<Found | null> {
  const story = storyOf(given, context);
  const { run: description } = resolveScenario(story);
  const servers = description.ensemble.servers.map(({ id }) => id);
  const { watched: property, unseen } = withUnseen(
    typeof always === 'function' ? propertyOf(name, always, servers, context) : always,
  );
  const parts = { properties: [property], isUnchecked: true };
  for (let run = 1; run <= runs; run++) {
    progress.show(run - 1, runs);
    await setImmediate();
    // The first run is the story as it is written.
    const own =
      run === 1 ? story : withFaults(story, `${seed}/${run}`, faults ? servers : [], description.untilUs);
    const { failure } = playStory(resolveScenario(own), { property: property.name, parts });
    if (failure === null) continue;
    const shrunk = shrinkStory(own, failure.property, {
      attemptsMax: SHRINK_ATTEMPTS_MAX,
      properties: [property],
      onProgress: ({ steps }) => progress.shrunkTo(steps),
    });
    return keep(name, { story: shrunk?.story ?? own, run, seed: own.seed ?? '1' }, parts, folder);
  }
  for (const kind of typeof always === 'function' ? [] : unseen)
    context.io.stderr.write(`${tellWarning(unseenWarning(name, kind), context.language)}\n`);
  return null;
}

function storyOf(given: StoryInvariant['story'], { io }: Context): Scenario {
  if (given instanceof URL) return findStory(fileURLToPath(given), io).scenario;
  return typeof given === 'string' ? findStory(given, io).scenario : given;
}

/** Every event may change what an invariant is about. */
function propertyOf(
  name: string,
  holds: Exclude<StoryInvariant['always'], Property<ZabProcess>>,
  servers: readonly number[],
  context: Context,
): Property<ZabProcess> {
  return ownProperty({
    name,
    watches: eventKinds as readonly EventKind[],
    init: () => null,
    copy: () => null,
    observe: (_ghost, { row, atUs }, states) => {
      try {
        const result: unknown = holds(ensembleView(states, servers, atUs));
        if (result instanceof Promise)
          throw new TypeError(context.text({ id: 'invariant.wrongAsync', params: {} }));
        return result === false ? { rows: [row], values: {} } : null;
      } catch (error) {
        // A mistake in the invariant itself must not count as the violation that a canary expects.
        if (error instanceof TypeError || error instanceof ReferenceError) throw error;
        return { rows: [row], values: { message: error instanceof Error ? error.message : String(error) } };
      }
    },
  });
}

function keep(
  name: string,
  { story, run, seed }: { readonly story: Scenario; readonly run: number; readonly seed: string },
  parts: { readonly properties: readonly Property<ZabProcess>[] },
  folder: FailureFolder,
): Found {
  const resolved = resolveScenario(story);
  const { run: played, failure } = playStory(resolved, {
    property: parts.properties[0]?.name ?? name,
    parts,
  });
  if (failure === null) throw new Error('a run that failed once fails again');
  const verdict = played.verdicts().find((one) => one.name === failure.property);
  const message = verdict?.found?.finding.values['message'];
  const capsule = capsuleOf(story, failure, { parts });
  if (capsule === null) throw new Error('a run that failed once fails again');
  return {
    run,
    seed,
    at: moment(failure.atUs),
    message: typeof message === 'string' ? message : null,
    steps: writeSteps(story),
    file: folder.keep(fileWord(name), Buffer.from(writeCapsule(capsule))),
    page: [['run', capsuleToLink(capsule)]],
  };
}

/** @param servers - Those that faults may hit; none: only the delays differ. */
function withFaults(story: Scenario, seed: string, servers: readonly number[], untilUs: number): Scenario {
  const choices = new RandomChoices(seed, 'invariant');
  const count = servers.length === 0 ? 0 : choices.between(1, 5);
  const endMs = Math.max(1, Math.floor(untilUs / 1_000));
  const faults = Array.from({ length: count }, () => drawFault(choices, servers, endMs));
  return { ...story, seed, steps: [...story.steps, ...faults], until: duration(untilUs) };
}

function drawFault(choices: RandomChoices, servers: readonly number[], endMs: number): AuthoredStep {
  const at = `${choices.below(endMs)}ms`;
  if (choices.chance(40)) return { at, restart: 'leader' };
  const server = choices.pick(servers);
  const others = servers.filter((id) => id !== server);
  const fault = choices.pick<AuthoredFault>([
    { kill: server },
    { pause: server },
    ...(others.length === 0 ? [] : [{ partition: [[server], others] }]),
  ]);
  return { at, ...fault, for: `${choices.between(100, 8_000)}ms` };
}
