/** Finds the stories in a block of code, and makes the links that `zablab view` makes for them. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { storyNamed } from '../api/index.ts';
import { parse } from '../cli/arguments/parse.ts';
import { commands } from '../cli/commands/commandTable.ts';
import { type Changes, settingsOf } from '../cli/files/changes.ts';
import type { PageParameters } from '../cli/files/link.ts';
import { viewTarget } from '../cli/stories/viewTarget.ts';
import { processIo } from '../cli/terminal/io.ts';
import { wordsOf } from '../scenarios/story/intervention/zkCli/parse.ts';

export interface Shown {
  /** The arguments of the command; empty for a story in YAML. */
  readonly typed: string;
  readonly parameters: PageParameters;
}

const io = processIo();
/** Up to a comment, a pipe or a redirection. */
const COMMAND =
  /^(?:\$ )?(?:npx (?:--no-install )?)?zablab (run|view|explain) ((?:"[^"]*"|'[^']*'|[^#|>&;\n])+)/gm;
const STORY = /^zablab: \d/m;

function ofCommands(code: string): readonly Shown[] {
  return [...code.replaceAll(/ *\\\n */g, ' ').matchAll(COMMAND)].flatMap(([, name, typed = '']) => {
    const [story = '', ...rest] = wordsOf(typed);
    const command = commands.find((one) => one.name === name);
    if (command === undefined || storyNamed(story) === undefined) return [];
    const changes = parse(rest, { ...command, argument: { usage: '', max: 0 } }, commands).options as Changes;
    return [
      { typed: typed.trim(), parameters: viewTarget(story, settingsOf(changes), changes.do ?? [], io) },
    ];
  });
}

function ofYaml(story: string): Shown {
  const folder = mkdtempSync(join(tmpdir(), 'zablab-site-'));
  try {
    writeFileSync(join(folder, 'story.yaml'), story);
    return { typed: '', parameters: viewTarget(join(folder, 'story.yaml'), [], [], io) };
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** @throws If zablab refuses a story or a command in the block. */
export function storiesIn(code: string, language: string): readonly Shown[] {
  if (language === 'sh') return ofCommands(code);
  return /^ya?ml$/.test(language) && STORY.test(code) ? [ofYaml(code)] : [];
}
