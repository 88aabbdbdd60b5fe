/** `zablab diagnose`: what went wrong, why, and what to do; from a story, configuration files, logs or data directories. */
import { resolveScenario } from '../../../api/runs.ts';
import type { Account } from '../../../scenarios/run/account/account.ts';
import type { OptionsOf, Words } from '../../arguments/declaration.ts';
import type { Context } from '../../terminal/context.ts';
import { tuneEngine } from '../../terminal/engineSettings.ts';
import { InputError } from '../../terminal/errors.ts';
import { wordsOf } from '../../files/changes.ts';
import { configurationStory, knownSettingsIn } from '../../files/configurationStory.ts';
import { openAll } from '../../stories/operatorFiles.ts';
import { storyIn } from '../../stories/storySource.ts';
import { tellResult } from '../../stories/early.ts';
import { informed } from '../../output/strict.ts';
import { storyWriter } from '../../search/failureFolder.ts';
import { diagnoseConfiguration } from './configuration.ts';
import { diagnoseCommand } from './declaration.ts';
import { diagnoseDisks } from './disks.ts';
import { diagnoseLogs } from './logs.ts';
import { diagnoseMessage } from './texts.ts';
import { playedStory } from '../../stories/prepareRun.ts';
import { printDiagnosis } from '../../output/printDiagnosis.ts';

export async function diagnose(
  words: Words,
  options: OptionsOf<typeof diagnoseCommand>,
  context: Context,
): Promise<number> {
  const { logs, directories, others } = await openAll(words, diagnoseCommand.argument.takes, context.io);
  const files = others.flatMap((input) => (input.kind === 'configuration' ? [input] : []));
  const [story, ...moreStories] = others.filter(({ kind }) => kind !== 'configuration');
  // A configuration may come with logs or directories: they lack the list of servers.
  const [one, other] = [
    story,
    ...moreStories,
    story && files[0],
    logs[0] && { shown: logs[0].file },
    directories[0],
  ].filter((input) => input !== undefined);
  if (one !== undefined && other !== undefined)
    throw new InputError(diagnoseMessage('wrong.mixed', { one: one.shown, other: other.shown }));
  const [option] = wordsOf(directories.length > 0 ? { ...options, release: undefined } : options);
  if (story === undefined && one !== undefined && option !== undefined)
    throw new InputError(diagnoseMessage('wrong.optionFor', { option, input: one.shown }));
  const out =
    options.out === undefined ? null : { path: options.out, write: storyWriter(options.out, context.io) };
  const ended = (account: Account): number => informed(options, () => account, context);
  if (logs.length > 0) return ended(diagnoseLogs(logs, knownSettingsIn(files), { ...options, out }, context));
  if (directories.length > 0) {
    const ensemble =
      files.length === 0 ? null : resolveScenario(configurationStory(files).scenario).run.ensemble;
    return ended(await diagnoseDisks(directories, ensemble, { ...options, out }, context));
  }
  context.progress.show(context.text({ id: 'progress.trying', params: {} }));
  await tuneEngine('longRun');
  const played = story && playedStory(storyIn(story), options);
  if (played !== undefined) tellResult(words.join(' '), played.result, context);
  const { remedied, accountOf } =
    played === undefined
      ? diagnoseConfiguration(files, options, context)
      : printDiagnosis(words, played, options, context);
  if (remedied !== null) out?.write(remedied);
  return informed(options, accountOf, context);
}
