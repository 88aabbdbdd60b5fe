/**
 * Decides whether an output may replace a file, or append to it. A forgotten value (`--trace my.yaml`) or a pattern of the shell
 * (`--junit *.yaml`) names a file of the user, so only an empty file or an earlier output of the same kind is given up.
 */
import { hash } from 'node:crypto';
import { statSync } from 'node:fs';
import { resolve } from 'node:path';
import { kindByContent } from '../../scenarios/story/syntax/fileKinds.ts';
import { ifPossible } from '../../sim/data/thrown.ts';
import { InputError } from '../terminal/errors.ts';
import { chunksOf, unpackedContent, joined } from './inputFile.ts';
import { asText, isUtf16 } from '../../scenarios/story/syntax/decode.ts';

/** Stands at the end of the page of `zablab report`. */
export const REPORT_MARK = '<!-- written by zablab report -->\n';

const RESULTS_BEGINNING = '{"type":"campaign"';

/** Stories and pages are far smaller, and the other kinds are told by their beginning. */
const BYTES_READ = 16_000_000;

const COMMENTS = { yaml: ['#', ''], markup: ['<!--', ' -->'] } as const;
const MARK = /^(?:#|<!--) written by zablab: [\da-f]{8}\b/m;

const hashOf = (text: string): string => hash('sha256', text.replaceAll('\r\n', '\n')).slice(0, 8);

/** People edit an output, or merge it with others. So one that can have a comment ends with a hash of its text. */
export function marked(text: string, syntax: keyof typeof COMMENTS): string {
  const [open, close] = COMMENTS[syntax];
  return `${text}${open} written by zablab: ${hashOf(text)}${close}\n`;
}

const isUnchanged = (text: string): boolean => {
  const body = text.slice(0, text.lastIndexOf('\n', text.length - 2) + 1);
  return text === marked(body, 'yaml') || text === marked(body, 'markup');
};

/** JSON has no comments, so the last line of a written story spells its hash in spaces and tabs. */
export function markedJson(story: unknown): string {
  const text = JSON.stringify(story, null, 2);
  const bits = Number.parseInt(hashOf(text), 16).toString(2);
  return `${text}\n${bits.replaceAll('0', ' ').replaceAll('1', '\t')}\n`;
}

/** People write stories, too, so zablab takes only a marked one for its own. */
const isWrittenStory = (text: string): boolean =>
  kindByContent(text) === 'story' &&
  (MARK.test(text) || text === ifPossible(() => markedJson(JSON.parse(text))));

function isOwnSarif(text: string): boolean {
  const tools = ifPossible(() =>
    (JSON.parse(text) as { runs: { tool: { driver: { name: string } } }[] }).runs.map(
      ({ tool }) => tool.driver.name,
    ),
  );
  return tools?.join() === 'zablab';
}

const matches = (pattern: RegExp) => (text: string) => pattern.test(text);

/** A file with one JSON object in each line, to which nobody has added a note. */
const linesAfter = (header: RegExp) => (text: string) => header.test(text) && !/\n[^{\n]/.test(text);

/** What only zablab writes into each kind of output. The JUnit report of another tool is a file of the user. */
const signs = {
  story: isWrittenStory,
  capsule: matches(/^\{\s*"capsule": ?\d+,\s*"zablab":/),
  trace: linesAfter(/^\{"version":.*"digest":"\w+",.*"trace":\d+,/),
  history: linesAfter(/^\{"history":\d+,"(?:zablab|story)":/),
  recording: linesAfter(/^\{"recording":\d+,"zablab":/),
  // The first line may be damaged, or be all that a killed process has left.
  results: (text) => /^\{"type":"\w+","campaign":"/m.test(text) || RESULTS_BEGINNING.startsWith(text.trim()),
  search: (text) => kindByContent(text) === 'search',
  junit: matches(/^<\?xml [^>]*>\s*<testsuites name="zablab"/),
  sarif: isOwnSarif,
  summary: matches(/^### zablab [a-z]+\n\n[✅❌❓]/u),
  page: matches(/^<!doctype html>[^]*?<meta name="zablab-address"/),
  report: (text) => text.includes(REPORT_MARK),
  picture: matches(/^<svg xmlns="[^"]*" viewBox="[^"]*" role="img" color="#333">\n<style>/),
} satisfies Record<string, (text: string) => boolean>;

export type OutputKind = keyof typeof signs;

/** @returns False also for a file that cannot be read. */
export function holdsOutput(path: string, kinds: readonly OutputKind[]): boolean {
  const bytes = ifPossible(() => {
    if (!statSync(path).isFile()) return null;
    // Results are appended, which would damage a packed file, and one in UTF-16.
    const unpacked = kinds.includes('results') ? null : unpackedContent(path, path);
    return joined(unpacked === null ? chunksOf(path, path) : [unpacked], path, BYTES_READ);
  });
  if (bytes === null || (kinds.includes('results') && isUtf16(bytes))) return false;
  // Git on Windows changes the line ends of an output that was committed.
  const text = asText(bytes).replaceAll('\r\n', '\n');
  return (!MARK.test(text) || isUnchanged(text)) && kinds.some((kind) => signs[kind](text));
}

/**
 * @param shown - The output, as typed.
 * @param kinds - What the option writes.
 * @throws InputError if the file holds something else. `openOutput` refuses folders and devices.
 */
export function requireNoOtherContent(
  shown: string,
  option: string,
  kinds: readonly OutputKind[],
  directory: string,
): void {
  const path = resolve(directory, shown);
  const stats = ifPossible(() => statSync(path));
  if (stats?.isFile() !== true || stats.size === 0 || holdsOutput(path, kinds)) return;
  throw new InputError({ id: 'wrong.otherContent', params: { option, path: shown } });
}
