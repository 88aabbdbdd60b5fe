/** Errors in recordings, besides those in any story: English. */

/** What a parser can expect at a place in JSON text. */
export type JsonPart =
  'value' | 'key' | 'keyOrBrace' | 'colon' | 'commaOrBrace' | 'commaOrBracket' | 'character' | 'end';

export const jsonParts: Readonly<Record<JsonPart, string>> = {
  value: 'a value',
  key: 'a key in double quotes',
  keyOrBrace: 'a key in double quotes, or "}"',
  colon: 'a colon',
  commaOrBrace: 'a comma, or "}"',
  commaOrBracket: 'a comma, or "]"',
  character: 'the rest of this text and a closing double quote',
  end: 'the end of the line (one case per line)',
};

export const conformityInEnglish = {
  'recording.notJson': (p: { expected: JsonPart; found: string | null }) =>
    `this is not JSON: expected ${jsonParts[p.expected]}, found ${p.found === null ? 'the end of the line' : `"${p.found}"`}`,
  'recording.empty': () => 'expected a capture with one JSON object per line, found no case',
  'recording.badMembers': () => 'expected lines that ZooKeeper can read as a list of servers',
  'recording.notText': () => 'expected a capture in UTF-8 text, gzipped or not',
  'recording.badZxid': (p: { found: string }) =>
    `"${p.found}" is not a zxid: expected hexadecimal digits, such as 0x100000007`,
  'recording.badPath': (p: { found: string }) =>
    `"${p.found}" is not the path of a node: expected a slash and a name, such as /a0`,
  'recording.tooManySessions': (p: { found: number; max: number }) =>
    `these requests open ${p.found} sessions: expected at most ${p.max}`,
  'recording.badProperty': (p: { name: string; found: string }) =>
    `"${p.found}" is not a value of ${p.name}: expected a number that ZooKeeper accepts`,
};
