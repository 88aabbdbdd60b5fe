/** Whose a line is: what other programs put around it, and the id in it. */
import { timeIn } from './time.ts';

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
const PREFIX = new RegExp(String.raw`^\ufeff?${COLOURS}(?:${PREFIXES.join('|')})`);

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

/** The threads of a standalone server have the number 0. */
const OWN_ID =
  /(?:myid[=:] ?|[Mm]y id =? *|myId: ?|(?:SyncThread|CommitProcessor):(?!0))(\d{1,9})\b|(\d{1,9}) is accepting connections/;

function ownIdIn(line: string): number | null {
  const found = OWN_ID.exec(unescaped(line));
  return found && Number(found[1] ?? found[2]);
}

/** A line without a time continues the one above it. One without an id is of the last server that any line has named. */
export function writerOf(line: string, prefix: string, above: () => readonly string[]) {
  let [id, at] = [ownIdIn(line), timeIn(line)];
  let hasId = id !== null;
  for (const other of hasId && at !== null ? [] : above().toReversed()) {
    if (prefixOf(other) !== prefix) continue;
    id ??= ownIdIn(other);
    hasId ||= id !== null && at === null;
    at ??= timeIn(other);
    if (id !== null && at !== null) break;
  }
  return { id, at, hasId };
}
