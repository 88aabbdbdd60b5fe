/** Reports the failure of a program: the faults that it needs, what happened, and how to see it again. */
import { extname } from 'node:path';
import { type Scenario, writeSteps, writeStory } from '../../../scenarios/index.ts';
import type { Context } from '../../terminal/context.ts';
import { keepOutput } from '../../files/files.ts';
import { viewTarget } from '../../files/viewTarget.ts';
import { oneLine, shellWords } from '../../terminal/oneLine.ts';
import { LINK_CHARACTERS_MAX, LOCAL_PAGE, pageAddress, pageLink } from '../../files/link.ts';
import type { Drawn } from '../../../scenarios/search/subject.ts';

interface FailedRun {
  /** As typed. */
  readonly program: string;
  readonly drawn: Drawn;
  readonly short: Drawn;
  /** For the recording of the run. The story gets the same name. */
  readonly file: string;
  /** The command that repeats it with all its faults. */
  readonly whole: readonly string[];
  /** Runs it again, prints what happens, and writes the recording. */
  readonly record: (story: Scenario) => Promise<unknown>;
}

const faultsOf = ({ story, kept }: Drawn): Scenario['steps'] => story.steps.slice(kept);

/** A command or a link, and what it shows. */
type Way = readonly [
  typed: string,
  shows: 'program.again' | 'program.whole' | 'program.view' | 'program.link',
];

export async function reportFailure(
  { program, drawn, short, file, whole, record }: FailedRun,
  context: Context,
): Promise<void> {
  const { io } = context;
  const print = (text: string): void => {
    io.stdout.write(`${text}\n`);
  };
  const [needed, all] = [faultsOf(short), faultsOf(drawn).length];
  print(context.text({ id: 'program.needs', params: { needed: needed.length, all } }));
  if (needed.length > 0)
    print(
      `\n${writeSteps({ steps: needed })
        .map((line) => `  ${oneLine(line)}`)
        .join('\n')}\n`,
    );
  await record(short.story);
  const storyFile = keepOutput(
    `${file.slice(0, file.length - extname(file).length)}.yaml`,
    '--record',
    writeStory(short.story),
    io,
  );
  const link = pageLink(
    pageAddress(undefined, io.env) ?? LOCAL_PAGE,
    viewTarget(file, [], [], { ...io, usedFiles: [] }),
  );
  const ways: readonly Way[] = [
    [shellWords(['zablab', 'run', program, '--story', storyFile]), 'program.again'],
    [shellWords(whole), 'program.whole'],
    [shellWords(['zablab', 'view', file]), 'program.view'],
    ...(link.length > LINK_CHARACTERS_MAX ? [] : ([[link, 'program.link']] as const)),
  ];
  print('');
  for (const [typed, id] of ways) print(`  ${typed}  ${context.text({ id, params: {} })}`);
}
