/** Reports the failure of a program: the faults that it needs, and how to see it again. */
import { extname } from 'node:path';
import { type Scenario, writeSteps, writeStory } from '../../../scenarios/index.ts';
import type { Drawn } from '../../../scenarios/search/subject.ts';
import { keepOutput } from '../../files/files.ts';
import { pageLink, LINK_CHARACTERS_MAX, LOCAL_PAGE, pageAddress } from '../../files/link.ts';
import { viewTarget } from '../../files/viewTarget.ts';
import { savedStory } from '../../live/programs/programStory.ts';
import type { Context } from '../../terminal/context.ts';
import { inputErrorLine } from '../../terminal/errors.ts';
import { oneLine, shellWords } from '../../terminal/oneLine.ts';

const faultsOf = ({ story, kept }: Drawn): Scenario['steps'] =>
  story.steps.filter((step) => !('expect' in step)).slice(kept);

/** @param short - The same as `drawn` if it could not be shrunk. */
export function printNeededFaults(drawn: Drawn, short: Drawn, context: Context): void {
  const [needed, all] = [faultsOf(short), faultsOf(drawn).length];
  const params = { needed: needed.length, all, isShrunk: short !== drawn, isInStory: drawn.kept > 1 };
  const steps =
    needed.length === 0 ? [] : ['', ...writeSteps({ steps: needed }).map((line) => `  ${oneLine(line)}`), ''];
  context.io.stdout.write(`${[context.text({ id: 'program.needs', params }), ...steps].join('\n')}\n`);
}

/** A command or a link, and what it shows. */
type Way = readonly [
  typed: string,
  shows: 'program.again' | 'program.whole' | 'program.view' | 'program.link',
];

interface FailedRun {
  /** The command that runs the program, without its story. */
  readonly again: readonly string[];
  readonly story: Scenario;
  /** The story is saved under this name, with another extension. */
  readonly name: string;
  /** The recording, if there is one. */
  readonly file: string | null;
  /** The command that repeats the run with all its faults. */
  readonly command: string;
}

/** Saves the story. */
export function waysOf({ again, story, name, file, command }: FailedRun, context: Context): readonly Way[] {
  const path = `${name.slice(0, name.length - extname(name).length)}.yaml`;
  const storyFile = keepOutput(path, '--record', writeStory(savedStory(story)), context.io);
  const link = file === null ? null : linkTo(file, context);
  return [
    [shellWords([...again, '--story', storyFile]), 'program.again'],
    [command, 'program.whole'],
    ...(file === null ? [] : ([[shellWords(['zablab', 'view', file]), 'program.view']] as const)),
    ...(link === null ? [] : ([[link, 'program.link']] as const)),
  ];
}

/** @returns Null if the run is too large for a link. */
function linkTo(file: string, { io }: Context): string | null {
  const page = pageAddress(undefined, io.env) ?? LOCAL_PAGE;
  try {
    const link = pageLink(page, viewTarget(file, [], [], { ...io, usedFiles: [] }));
    return link.length > LINK_CHARACTERS_MAX ? null : link;
  } catch (error) {
    if (inputErrorLine(error, 'en') === null) throw error;
    return null;
  }
}

export function printWays(ways: readonly Way[], context: Context): void {
  const lines = ways.map(([typed, id]) => `  ${typed}  ${context.text({ id, params: {} })}\n`);
  context.io.stdout.write(`\n${lines.join('')}`);
}
