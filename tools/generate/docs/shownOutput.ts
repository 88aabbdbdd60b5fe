/**
 * The output that the documents show. A comment above a block names its command:
 * `<!-- prints: zablab run fresh-five -->`, for a part `<!-- prints from 2.0 s to 2.2 s: zablab run fresh-five -->`
 * or `<!-- prints its summary: zablab run -->`. `<!-- prints without blame, view: zablab fuzz grow-at-once -->` puts `…` in place of
 * the rows that begin with these words.
 * `node tools/generate/docs/shownOutput.ts` writes all of these blocks again.
 */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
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
  /<!-- prints(?: from ([\d.]+) s to ([\d.]+) s|( its summary)| without (.*?))?: zablab (.*?) -->\n```text\n[^]*?```/g;

/** @returns What the built program prints in a terminal of 80 columns without colours. */
function outputOf(command: string): string {
  const env = { ...process.env, COLUMNS: '80', NO_COLOR: '1', LC_ALL: 'C' };
  const words = [...command.matchAll(/"(.*?)"|\S+/g)].map(([word, quoted]) => quoted ?? word);
  // A search saves its failure in the working folder.
  const cwd = mkdtempSync(join(tmpdir(), 'zablab-shown-'));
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

/** The label of a row ends at two spaces or a colon, that of a heading at its first dot, and an arrow is a label by itself. */
const AFTER_LABEL = / {2}| ·|[:：]|(?<=^←) /;

/** A row is a line with all lines below it that are indented further. */
export function withoutRows(output: string, labels: readonly string[]): string {
  let depth = Infinity;
  const lines = output.split('\n').flatMap((line) => {
    const indent = line.search(/\S/);
    if (indent > depth) return [];
    depth = labels.includes(line.trim().split(AFTER_LABEL)[0] ?? '') ? indent : Infinity;
    return depth === Infinity ? line : '…';
  });
  return lines.filter((line, at) => line !== '…' || lines[at - 1] !== '…').join('\n');
}

/**
 * @param isTyped - The blocks of other commands stay as they are.
 * @returns The text of a document with each block as the program prints it today.
 */
export function withOutput(document: string, isTyped: (command: string) => boolean = () => true): string {
  return document.replace(block, (shown: string, ...groups: readonly (string | undefined)[]) => {
    const [from, to, summary, without, command = ''] = groups;
    if (!isTyped(command)) return shown;
    const whole = outputOf(command);
    const part = summary === undefined ? whole : (/^leader {2}.*?(?=\ndigest )/ms.exec(whole)?.[0] ?? '');
    const timed = from === undefined ? part : linesBetween(whole, Number(from), Number(to));
    const text = without === undefined ? timed : withoutRows(whole, without.split(', '));
    return `${shown.slice(0, shown.indexOf('\n'))}\n\`\`\`text\n${text}\n\`\`\``;
  });
}

if (import.meta.url === pathToFileURL(process.argv[1] ?? '').href) {
  for (const name of documentsWithOutput) writeFileSync(name, withOutput(readFileSync(name, 'utf8')));
}
