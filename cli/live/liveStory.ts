/** The ensemble of `zablab serve` and `zablab shell`, and its recording, as their options describe them. */
import { applySettings, resolveScenario, type Scenario, tellWarning } from '../../scenarios/index.ts';
import type { Context } from '../terminal/context.ts';
import { oneLine } from '../terminal/oneLine.ts';
import { ignoredInStory, ignoredSettings, isNotSimulated } from './ignoredSettings.ts';
import { Recorder } from './serve/recorder.ts';
import { fastSurroundings, servingStory } from '../../scenarios/live/servingStory.ts';
import { type Changes, forGeneratedStory, numberOf, settingsOf } from '../files/changes.ts';
import { ENSEMBLE_KINDS, looksLikePath } from '../files/fileKinds.ts';
import { openOutput } from '../files/files.ts';

const SERVERS_MAX = 51;

interface Judged {
  /** The command judges the expectations of the story. */
  readonly strict?: boolean;
}

/**
 * @param word - A story or a zoo.cfg.
 * @param warn - Takes each warning. A command that may still refuse an option prints them afterwards.
 * @throws An input error about it, or about a change.
 */
export async function liveStory(
  word: string | undefined,
  typed: Changes & Judged,
  context: Context,
  warn = (line: string): void => printWarning(line, context),
): Promise<Scenario> {
  const changes = forGeneratedStory(typed);
  const servers = numberOf('--servers', changes.servers, 1, SERVERS_MAX) ?? 3;
  const story = word === undefined ? servingStory({ servers }) : await storyNamed(word, typed, context, warn);
  const { set = [] } = changes;
  const settings = settingsOf({ ...changes, set: set.filter((setting) => !isNotSimulated(setting)) });
  const changed = settings.length === 0 ? story : applySettings(story, settings);
  for (const warning of ignoredSettings(set, changed)) warn(context.text(warning));
  return changed;
}

export const printWarning = (line: string, { io }: Context): void => io.stderr.write(`${oneLine(line)}\n`);

async function storyNamed(
  word: string,
  judged: Judged,
  context: Context,
  warn: (line: string) => void,
): Promise<Scenario> {
  const { io, language } = context;
  // Each reader is loaded when it is needed, because a test waits for this start.
  const input = looksLikePath(word)
    ? (await import('../files/inputFile.ts')).openFile(word, ENSEMBLE_KINDS, io)
    : (await import('../files/storySource.ts')).openInput(word, ENSEMBLE_KINDS, io);
  if (input.kind !== 'configuration') {
    const { storyIn } = await import('../files/storySource.ts');
    const { scenario } = storyIn(input);
    for (const warning of resolveScenario(scenario).warnings)
      warn(tellWarning(warning, language, word, null));
    for (const warning of ignoredInStory(scenario, judged)) warn(context.text(warning));
    return { ...scenario, ...fastSurroundings, until: '1000h' };
  }
  const { configurationStory } = await import('../files/configurationStory.ts');
  const { scenario, warningsIn } = configurationStory(input);
  for (const line of warningsIn(language, 'all')) warn(line);
  return { ...servingStory({}), ensemble: scenario.ensemble };
}

/** @throws InputError if the file cannot be written. */
export function recorderOf(shown: string, context: Context): Recorder {
  const { io } = context;
  return new Recorder(openOutput(shown, '--record', io, 'append'), (why) =>
    io.stderr.write(`${context.text({ id: 'serve.recordingStopped', params: { path: shown, why } })}\n`),
  );
}
