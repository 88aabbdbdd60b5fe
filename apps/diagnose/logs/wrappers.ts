/** What other programs put around the lines of a server. */

const COLOURS = String.raw`(?:\u001b\[[\d;]*m)*`;
/** Each has one group: the name of the writer. */
const PREFIXES: readonly string[] = [
  // Compose, and not a layout that begins with the level.
  String.raw`(?!(?:INFO|WARN|ERROR|DEBUG)\b)([\w.@-]+) *${COLOURS}\|`,
  String.raw`([\w.@-]+) (?=exited with code)`,
  // kubectl logs --prefix
  String.raw`\[(pod/[^\]]+)\]`,
  // The journal and syslog.
  String.raw`(?:[A-Z][a-z]{2} +\d+ [\d:.]+|\d{4}-[\d-]+T\S+) (?!(?:INFO|WARN|ERROR|DEBUG|Caused)\b)([\w.-]+) [\w.-]+(?:\[\d+\])?: `,
  // grep over several files.
  String.raw`([\w./-]+\.(?:log|out|txt)(?:\.[\d.-]+)?(?:\.gz)?):`,
  // stern: pod and container.
  String.raw`([a-z][a-z\d-]*-\d+)${COLOURS} ${COLOURS}[a-z][a-z\d-]*${COLOURS} `,
];
const PREFIX = new RegExp(String.raw`^(?:\ufeff|\xef\xbb\xbf)?${COLOURS}(?:${PREFIXES.join('|')})`);

/** @returns The name of its writer; empty if it has no prefix. */
export function prefixOf(line: string): string {
  const found = PREFIX.exec(line);
  return found === null ? '' : found.slice(1).join('');
}

/** Encoders of JSON write `=`, `<` and `>` as escapes. */
export const unescaped = (line: string): string =>
  line.includes('\\u003')
    ? line.replaceAll(/\\u00(3[c-e])/gi, (_, code: string) => String.fromCodePoint(Number.parseInt(code, 16)))
    : line;
