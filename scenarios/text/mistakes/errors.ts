/** Errors in the form of a story: English. Each says what was found and what was expected. */
import type { Differences } from '../../../model/bugs/differences.ts';
import { alternatives, count } from '../format.ts';

/** The kinds of value a story is made of. */
export type Thing =
  | 'text'
  | 'list'
  | 'object'
  | 'integer'
  | 'number'
  | 'boolean'
  | 'nothing'
  | 'time'
  | 'latency'
  | 'zxid'
  | 'zxids'
  | 'znode'
  | 'occurrence'
  | 'decision';

const things: Readonly<Record<Thing, string>> = {
  text: 'text',
  list: 'a list',
  object: 'an object (key: value)',
  integer: 'an integer',
  number: 'a number',
  boolean: 'true or false',
  nothing: 'nothing',
  time: 'a time (a number and a unit: 500us, 20ms, 1.5s, 2m)',
  latency: 'a latency (a time such as 2ms, a range such as 1ms..3ms, or {exponential: 2ms})',
  zxid: 'a zxid (0x300000007, or epoch.counter in quotes: "3.7")',
  zxids: 'a range of transactions ("1.1-1.5")',
  znode: 'the path of a znode (/x)',
  occurrence: 'an event ("2nd appended by 3")',
  decision: 'a decision ("1→3 PROPOSAL #2: 40ms")',
};

/** What the words of a closed list name. */
export type WordKind =
  | 'key'
  | 'word'
  | 'release'
  | 'variant'
  | 'property'
  | 'event'
  | 'state'
  | 'setting'
  | 'story'
  | 'field'
  | 'mode'
  | 'message'
  | 'messageField';

/** The choices that a story makes by writing one of several keys. */
export type KeyRole = 'moment' | 'verb' | 'expectation' | 'distribution' | 'members' | 'diskPlace' | 'input';

const kinds: Readonly<Record<WordKind, string>> = {
  key: 'key',
  word: 'word',
  release: 'release',
  variant: 'bug',
  property: 'property',
  event: 'event kind',
  state: 'state',
  setting: 'setting',
  story: 'story',
  field: 'field of this event',
  mode: 'mode',
  message: 'message type',
  messageField: 'field of this message',
};

const oneOfThings = (expected: readonly Thing[]): string =>
  alternatives(
    expected.map((thing) => things[thing]),
    'en',
  );

/** Long lists are cut: an error is one line. */
export const known = (words: readonly string[], most = 24): string =>
  words.length <= most
    ? words.join(', ')
    : `${words.slice(0, most).join(', ')}, and ${words.length - most} more`;

export interface UnknownRelease {
  readonly word: string;
  /** The known release to use instead. */
  readonly nearest: string | null;
  readonly known: readonly string[];
}

export const errorsInEnglish = {
  // The file
  'error.fileTooLarge': (p: { bytes: number; bytesMax: number }) =>
    `this story is too large: ${p.bytes} bytes; at most ${p.bytesMax} are read`,
  'error.notText': () => 'this file is not UTF-8 text',
  'error.notYaml': (p: { code: string; reason: string }) =>
    // The parser's own reason is advice for programmers.
    p.code === 'MULTIPLE_DOCS'
      ? 'a second document begins here (---): a file contains one story'
      : `this is neither YAML nor JSON: ${p.reason}`,
  'error.emptyFile': () => 'expected a story, which begins with "zablab: 3", found an empty file',
  'error.duplicateKey': (p: { key: string }) => `duplicate key "${p.key}"`,
  'error.tooManyValues': (p: { valuesMax: number }) =>
    `this story has too many values: at most ${p.valuesMax} are read, and an alias counts as all its values`,
  'error.tooDeep': (p: { depthMax: number }) =>
    `this is nested too deeply: at most ${p.depthMax} levels are read`,
  'error.keyNotText': () => 'a key must be a word or a number',
  'error.integerTooLarge': (p: { text: string }) =>
    `${p.text} is too large: integers go up to 9007199254740991 (2^53 - 1); write larger values as text, in quotes`,
  'error.version': (p: { found: string; known: number }) =>
    `this story has format version ${p.found}; this version of zablab reads versions 1 to ${p.known}`,
  'error.noVersion': (p: { known: number }) =>
    `the format version is missing: begin the file with "zablab: ${p.known}"`,

  // Shapes
  'error.wrongType': (p: { expected: readonly Thing[]; found: Thing }) =>
    `expected ${oneOfThings(p.expected)}, found ${things[p.found]}`,
  'error.missingKey': (p: { key: string }) => `"${p.key}" is missing`,
  'error.unknownWord': (p: {
    kind: WordKind;
    word: string;
    suggestion: string | null;
    known: readonly string[];
  }) =>
    p.suggestion === null
      ? `unknown ${kinds[p.kind]} "${p.word}" (known: ${p.kind === 'setting' ? p.known.join(', ') : known(p.known)})`
      : `unknown ${kinds[p.kind]} "${p.word}": did you mean "${p.suggestion}"?`,
  'error.releaseAsNumber': () => 'a release has three numbers, such as 3.9.5',
  'error.unknownRelease': (p: UnknownRelease) =>
    `unknown release "${p.word}" (known: ${known(p.known)})${p.nearest === null ? '' : `; "~${p.word}" simulates the nearest one, ${p.nearest}`}`,
  'release.differs': (p: Differences & { own: string; modelled: string }) =>
    p.isChecked
      ? `${p.own} has ${known(p.leftOut, 6)}, which zablab does not simulate. Try: zablab list ${p.own}`
      : `${p.own} is simulated ${p.own === p.modelled ? 'with its known bugs' : `as ${p.modelled}`}. What else differs is not known`,
  'error.oneKeyOf': (p: { role: KeyRole; keys: readonly string[] }) =>
    ({
      moment: `this step has no time: add ${alternatives(p.keys, 'en')}`,
      verb: `this step has no action: add one of ${known(p.keys)}`,
      expectation: `this expectation is empty: add ${alternatives(p.keys, 'en')}`,
      distribution: `this latency is empty: add ${alternatives(p.keys, 'en')}`,
      members: `this ensemble has no servers: add ${alternatives(p.keys, 'en')}`,
      diskPlace: `this does not name a part of the disk: add ${alternatives(p.keys, 'en')}`,
      input: `this recorded input is empty: add ${alternatives(p.keys, 'en')}`,
    })[p.role],
  'error.onlyOneKeyOf': (p: { role: KeyRole; first: string; second: string }) =>
    ({
      moment: `this step has two times, "${p.first}" and "${p.second}": keep one`,
      verb: `this step has two actions, "${p.first}" and "${p.second}": write two steps`,
      expectation: `this expectation has both "${p.first}" and "${p.second}": write two expectations`,
      distribution: `this latency has two distributions, "${p.first}" and "${p.second}": keep one`,
      members: `this ensemble has both "${p.first}" and "${p.second}": keep one`,
      diskPlace: `this names two parts of the disk, "${p.first}" and "${p.second}": keep one`,
      input: `this recorded input has both "${p.first}" and "${p.second}": keep one`,
    })[p.role],
  'error.someKeyOf': (p: { keys: readonly string[] }) => `this is empty: add ${alternatives(p.keys, 'en')}`,
  'error.notOfVerb': (p: { verb: string; key: string; takes: readonly string[] }) =>
    `a step with "${p.verb}" has no "${p.key}"; it takes ${p.takes.join(', ')}`,
  'error.strayKey': (p: { key: string; needs: readonly string[] }) =>
    `"${p.key}" can only be used with ${alternatives(
      p.needs.map((key) => `"${key}"`),
      'en',
    )}`,
  'error.incomplete': (p: { key: string; needs: readonly string[] }) =>
    `"${p.key}" also needs ${alternatives(
      p.needs.map((key) => `"${key}"`),
      'en',
    )}`,
  'error.outOfRange': (p: { found: number; min: number; max: number | null }) =>
    p.max === null
      ? `${p.found} is too small: expected at least ${p.min}`
      : `${p.found} is out of range: expected ${p.min} to ${p.max}`,
  'error.length': (p: { found: number; min: number; max: number }) =>
    p.min === p.max
      ? `expected ${count(p.min, 'entry', 'entries')}, found ${p.found}`
      : `expected ${p.min} to ${p.max} entries, found ${p.found}`,
  'error.textLength': (p: { found: number; min: number; max: number }) =>
    `expected ${p.min} to ${count(p.max, 'character')}, found ${p.found}`,
  'error.controlCharacter': () => 'this text contains a control character',
  'error.badName': (p: { found: string }) =>
    `"${p.found}" is not a name: use lower-case letters, digits and hyphens, and begin with a letter`,
  'error.badSeed': (p: { found: string }) =>
    `a seed is text of 1 to 64 characters: write ${p.found} in quotes, "${p.found}"`,
  'error.badTime': (p: { found: string }) =>
    `"${p.found}" is not a time: write a number and a unit, such as 500us, 20ms, 1.5s or 2m`,
  'error.timeWithoutUnit': (p: { found: number }) =>
    `${p.found} has no unit: write ${p.found}s, ${p.found}ms or ${p.found}us`,
  'error.timeTooFine': (p: { found: string }) =>
    `"${p.found}" is too precise: the smallest unit is a microsecond`,
  'error.timeTooLong': (p: { found: string }) => `"${p.found}" is too long: expected at most 1000 hours`,
  'error.negativeTime': (p: { found: string }) => `"${p.found}" is negative: virtual time begins at 0s`,
  'error.zeroTime': () => 'this time must be above zero',
  'error.badLatency': (p: { found: string }) =>
    `"${p.found}" is not a latency: write a time such as 2ms, or a range such as 1ms..3ms`,
  'error.wholeMilliseconds': (p: { found: string }) => `"${p.found}" is not a whole number of milliseconds`,
  'error.emptyRange': (p: { found: string }) => `the range "${p.found}" ends before it begins`,
  'error.badZxid': (p: { found: string }) =>
    `"${p.found}" is not a zxid: write 0x300000007, or epoch.counter as "3.7"`,
  'error.badZxids': (p: { found: string }) =>
    `"${p.found}" is not a range of transactions: write the first and the last zxid of one epoch, as in "1.1-1.5"; counters begin at 1`,
  'error.badZnode': (p: { found: string }) =>
    `"${p.found}" is not the path of a znode: write /x or /x/y (no name is empty, "." or "..", or has a control character or an emoji)`,
  'error.writeTooDeep': (p: { max: number }) =>
    `the path of a write has at most ${p.max} levels: use create for deeper znodes`,
  'error.badAcl': (p: { found: string }) =>
    `"${p.found}" is not an ACL: write SCHEME:ID:PERMISSIONS, such as world:anyone:cdrwa`,
  'error.badSession': (p: { found: string }) =>
    `"${p.found}" is not a session: write all, or an id such as 0x100000000000001`,
  'error.badOccurrence': (p: { found: string }) =>
    `"${p.found}" is not an event: write "leaderEstablished", "2nd appended by 3" or "stateChanged by 3 with to LEADING, leader 3"`,
  'error.badDecision': (p: { found: string }) =>
    `"${p.found}" is not a decision: write "1→3 PROPOSAL #2: 40ms", "disk 2 sync #5: 30ms", "queue 2 commit #3: 1ms", "random 2 #1: 7", "unsynced 2 #1: 3" or "target kill a follower #1: 2"`,
  'error.warning': (p: { text: string }) => `warning: ${p.text}`,
};
