/** Reports the failure of a program: the faults that it needs, what happened, and how to see it again. */
import { extname } from 'node:path';
import { type Scenario, writeSteps, writeStory } from '../../scenarios/index.ts';
import type { Context } from '../terminal/context.ts';
import { writeText } from '../files/files.ts';
import { viewTarget } from '../files/viewTarget.ts';
import { oneLine, shellWords } from '../terminal/oneLine.ts';
import { LINK_CHARACTERS_MAX, LOCAL_PAGE, pageAddress, pageLink } from '../files/link.ts';
import { faultsOf, fewestFaults } from '../../scenarios/search/programs/fewestFaults.ts';

interface FailedRun {
  readonly story: Scenario;
  /** For the recording of the run. The story gets the same name. */
  readonly file: string;
  /** Whether it fails in the same way with another story. */
  readonly failsWith: (story: Scenario) => Promise<boolean>;
  /** Runs it again, prints what happens, and writes the recording. */
  readonly record: (story: Scenario) => Promise<unknown>;
  /** Commands that repeat it. @param storyFile - Has the faults that it needs. */
  readonly commands: (storyFile: string) => readonly Way[];
}

/** A command or a link, and what it shows. */
type Way = readonly [
  typed: string,
  shows: 'program.again' | 'program.whole' | 'program.view' | 'program.link',
];

export async function reportFailure(
  { story, file, failsWith, record, commands }: FailedRun,
  context: Context,
): Promise<void> {
  const { io } = context;
  const print = (text: string): void => {
    io.stdout.write(`${text}\n`);
  };
  const short = await fewestFaults(story, failsWith);
  const [needed, all] = [faultsOf(short), faultsOf(story).length];
  print(context.text({ id: 'program.needs', params: { needed: needed.length, all } }));
  if (needed.length > 0)
    print(
      `\n${writeSteps({ steps: needed })
        .map((line) => `  ${oneLine(line)}`)
        .join('\n')}\n`,
    );
  await record(short);
  const storyFile = `${file.slice(0, file.length - extname(file).length)}.yaml`;
  writeText(storyFile, '--record', writeStory(short), io);
  const link = pageLink(pageAddress(undefined, io.env) ?? LOCAL_PAGE, viewTarget(file, [], [], io));
  const ways: readonly Way[] = [
    ...commands(storyFile),
    [shellWords(['zablab', 'view', file]), 'program.view'],
    ...(link.length > LINK_CHARACTERS_MAX ? [] : ([[link, 'program.link']] as const)),
  ];
  print('');
  for (const [typed, id] of ways) print(`  ${typed}  ${context.text({ id, params: {} })}`);
}
