/** What the words of `zablab view` name: one story, capsule or link, or the logs of an ensemble. */
import { oneLine } from '../../terminal/oneLine.ts';
import { logViewOf } from '../../../apps/diagnose/logs/logView.ts';
import { timelineOf } from '../../../apps/diagnose/logs/timeline.ts';
import { STORY_KINDS } from '../../../scenarios/story/syntax/fileKinds.ts';
import { settingsOf, wordsOf } from '../../files/changes.ts';
import { knownSettingsIn } from '../../files/configurationStory.ts';
import type { PageParameters } from '../../files/link.ts';
import { openAll } from '../../stories/operatorFiles.ts';
import { asStory, openInput, storyIn } from '../../stories/storySource.ts';
import { pageParameters } from '../../stories/viewTarget.ts';
import type { Context } from '../../terminal/context.ts';
import { InputError } from '../../terminal/errors.ts';
import type { OptionsOf } from '../../arguments/declaration.ts';
import { viewCommand } from './declaration.ts';
import { viewMessage } from './texts.ts';
import { warnOfReleases } from '../../stories/warnings.ts';
import { withChanges } from '../../stories/prepareRun.ts';

/** @throws InputError if a file is wrong, or the files do not belong together. */
export async function shownFor(
  words: readonly string[],
  options: OptionsOf<typeof viewCommand>,
  context: Context,
): Promise<PageParameters> {
  const { io } = context;
  const { takes } = viewCommand.argument;
  // A configuration may come with logs: they lack the list of servers. With changes, it is a run of `zablab run`.
  const { logs, directories, others } = await openAll(
    words,
    words.length > 1 || wordsOf(options).length > 0 ? [...takes, 'configuration'] : takes,
    io,
  );
  const [log] = logs;
  const files = others.flatMap((input) =>
    log !== undefined && input.kind === 'configuration' ? [input] : [],
  );
  const [input, extra] = [
    ...others.filter((one) => !files.some((file) => file === one)).map((one) => asStory(one)),
    ...directories.map(({ shown }) => openInput(shown, takes, io)),
  ];
  if (input !== undefined && log !== undefined)
    throw new InputError(viewMessage('wrong.notLogs', { one: input.shown, other: log.file }));
  if (extra !== undefined)
    throw new InputError({
      id: 'wrong.tooManyArguments',
      params: { command: 'view', argument: extra.shown, expected: 1 },
    });
  if (input !== undefined) {
    const parameters = pageParameters(input, settingsOf(options), options.do ?? []);
    if (input.kind === 'trace')
      for (const line of storyIn(input).warningsIn?.(context.language) ?? [])
        context.io.stderr.write(`${oneLine(line)}\n`);
    if (STORY_KINDS.some((kind) => kind === input.kind))
      warnOfReleases([withChanges(storyIn(input), options).scenario], input.shown, context);
    return parameters;
  }
  const [option] = wordsOf(options);
  if (option !== undefined) throw new InputError(viewMessage('wrong.optionWithLogs', { option }));
  return logViewOf(timelineOf(logs, knownSettingsIn(files))).map(([key, link]) => [key, link]);
}
