/**
 * The output that the documents show. A comment above a block names its command:
 * `<!-- prints: zablab run fresh-five -->`, for a part `<!-- prints from 2.0 s to 2.2 s: zablab run fresh-five -->`
 * or `<!-- prints its summary: zablab run -->`.
 * `npx tsx tools/generate/docs/shownOutput.ts` writes all of these blocks again.
 */
import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';

/** The documents that show output. */
export const documentsWithOutput: readonly string[] = [
  'README.md',
  ...readdirSync('docs', { recursive: true, encoding: 'utf8' }).map(
    (name) => `docs/${name.replaceAll('\\', '/')}`,
  ),
].filter((page) => page.endsWith('.md') && readFileSync(page, 'utf8').includes('<!-- prints'));

const block =
  /<!-- prints(?: from ([\d.]+) s to ([\d.]+) s|( its summary))?: zablab (.*?) -->\n```text\n[^]*?```/g;

/** @returns What the built program prints in a terminal of 80 columns without colours. */
function outputOf(command: string): string {
  const env = { ...process.env, COLUMNS: '80', NO_COLOR: '1', LC_ALL: 'C' };
  const words = [...command.matchAll(/"(.*?)"|\S+/g)].map(([word, quoted]) => quoted ?? word);
  const run = spawnSync(process.execPath, ['dist/bin/main.js', ...words], {
    encoding: 'utf8',
    env,
  });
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

/** @returns The text of a document with each block as the program prints it today. */
export function withOutput(document: string): string {
  return document.replace(
    block,
    (shown: string, from: string | undefined, to: string, summary: string | undefined, command: string) => {
      const whole = outputOf(command);
      const part = summary === undefined ? whole : (/^leader {2}.*?(?=\ndigest )/ms.exec(whole)?.[0] ?? '');
      const text = from === undefined ? part : linesBetween(whole, Number(from), Number(to));
      return `${shown.slice(0, shown.indexOf('\n'))}\n\`\`\`text\n${text}\n\`\`\``;
    },
  );
}

if (import.meta.url === pathToFileURL(process.argv[1] ?? '').href) {
  for (const name of documentsWithOutput) writeFileSync(name, withOutput(readFileSync(name, 'utf8')));
}
