/**
 * The output that the documents show. A comment above a block names its command:
 * `<!-- prints: zablab run fresh-five -->`, for a part `<!-- prints from 2.0 s to 2.2 s: zablab run fresh-five -->`
 * or, with a name from `PARTS`, `<!-- prints its summary: zablab run -->`.
 * `node tools/generate/docs/shownOutput.ts` writes all of these blocks again.
 */
import { spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';

/** The documents that show output. */
export const documentsWithOutput: readonly string[] = [
  'README.md',
  ...readdirSync('docs', { recursive: true, encoding: 'utf8' }).map(
    (name) => `docs/${name.replaceAll('\\', '/')}`,
  ),
].filter((page) => page.endsWith('.md') && readFileSync(page, 'utf8').includes('<!-- prints'));

const block =
  /<!-- prints(?: from ([\d.]+) s to ([\d.]+) s| its (\w+))?: zablab (.*?) -->\n```text\n[^]*?```/g;

const EXAMPLE = 'docs/examples/zoo.cfg';

/** @returns What the built program prints in a terminal without colours. */
function outputOf(command: string, columns: number): string {
  const env = { ...process.env, COLUMNS: String(columns), NO_COLOR: '1', LC_ALL: 'C' };
  const words = [...command.matchAll(/"(.*?)"|\S+/g)].map(([word, quoted]) => quoted ?? word);
  // A search saves its failure in the working folder.
  const cwd = mkdtempSync(join(tmpdir(), 'zablab-shown-'));
  cpSync(EXAMPLE, join(cwd, EXAMPLE));
  const run = spawnSync(process.execPath, [resolve('dist/bin/main.cjs'), ...words], {
    encoding: 'utf8',
    env,
    cwd,
  });
  rmSync(cwd, { recursive: true });
  return run.stdout.trimEnd();
}

/** @returns The lines between two times of a story; a line without a time belongs to the one above it. */
function linesBetween(output: string, from: number, to: number): string {
  let time = -1;
  return output
    .split('\n')
    .filter((line) => {
      if (line === '') time = -1;
      else time = Number(/^ +([\d.]+) s {2}/.exec(line)?.[1] ?? time);
      return time >= from && time <= to;
    })
    .join('\n');
}

const PARTS: Readonly<Record<string, (output: string) => string | undefined>> = {
  summary: (output) => /^leader {2}.*?(?=\ndigest )/ms.exec(output)?.[0],
  /** The first harm of a report. */
  harm: (output) => /^✗ .*(?:\n {2}.*)*/m.exec(output)?.[0],
  /** The table of guarantees down to the rows of clients, without the commands that explain its rows. */
  table: (output) => /^ {2}\S.*\n[✓✗] .*(?:\n[^·\n].*)*/m.exec(output)?.[0].replaceAll(/\n +zablab .*/g, ''),
};

/**
 * @param isTyped - The blocks of other commands stay as they are.
 * @returns The text of a document with each block as the program prints it today.
 */
export function withOutput(document: string, isTyped: (command: string) => boolean = () => true): string {
  return document.replace(block, (shown: string, ...groups: readonly (string | undefined)[]) => {
    const [from, to, name, command = ''] = groups;
    if (!isTyped(command)) return shown;
    const whole = outputOf(command, name === 'table' ? 100 : 80);
    const part = name === undefined ? whole : PARTS[name]?.(whole);
    if (part === undefined) throw new Error(`zablab ${command} prints no ${name}`);
    const text = from === undefined ? part : linesBetween(part, Number(from), Number(to));
    return `${shown.slice(0, shown.indexOf('\n'))}\n\`\`\`text\n${text}\n\`\`\``;
  });
}

if (import.meta.url === pathToFileURL(process.argv[1] ?? '').href) {
  for (const name of documentsWithOutput) writeFileSync(name, withOutput(readFileSync(name, 'utf8')));
}
