/** The kinds of files that zablab reads, and how the commands and the page recognise them. */
import type { FileKind } from '../../text/mistakes/files.ts';
import { shellWords } from '../../text/shellWords.ts';
import { toRecognise } from './codeFence.ts';

/** `command` takes such a file. `extension` decides only for a file whose content is not recognised. */
export const fileKinds = {
  story: { command: 'zablab run FILE', extension: /\.(?:ya?ml|json)$/i },
  configuration: { command: 'zablab diagnose FILE', extension: /\.cfg(?:\.[\w-]+)?$/i },
  log: { command: 'zablab diagnose FILE', extension: /\.(?:log|out)\b/ },
  capsule: { command: 'zablab replay FILE', extension: /\.zsim$/i },
  trace: { command: 'zablab diff FILE STORY', extension: /\.(?:ndjson|jsonl)$/i },
  program: { command: 'zablab run FILE', extension: /\.[cm]?[jt]s$/i },
  recording: { command: 'zablab run FILE', extension: null },
  realRecording: { command: 'npm run captures -- FILE', extension: null },
  history: { command: 'zablab check-history FILE', extension: null },
  results: { command: 'zablab report FILE', extension: null },
  search: { command: 'zablab explore STORY --save FILE', extension: null },
  accepted: { command: 'zablab fuzz --exec COMMAND --accept FILE', extension: null },
  homework: { command: 'zablab check FILE', extension: null },
  link: { command: 'zablab view FILE', extension: null },
} as const satisfies Record<FileKind, object>;

export type { FileKind };

/** What a command takes. A file of no known kind is read as the first, whose reader reports the mistake. */
export type FileKinds = readonly [FileKind, ...FileKind[]];

/** Files that contain a story. */
export const STORY_KINDS = ['story', 'capsule', 'recording'] as const;
/** Files that describe an ensemble. */
export const ENSEMBLE_KINDS = [...STORY_KINDS, 'configuration'] as const;

/** Files that the page shows. */
export const PAGE_KINDS = [...STORY_KINDS, 'trace', 'link', 'log'] as const;

export const commandFor = (kind: FileKind, word: string): string =>
  fileKinds[kind].command.replace('FILE', () => shellWords([word]));

export const kindByName = (name: string, among: FileKinds): FileKind | undefined =>
  among.find((kind) => fileKinds[kind].extension?.test(name));

/** No built-in story has such a name. Several words are a question, unless they have a folder or the short ending of a file, which that of a version is not. */
export const looksLikePath = (word: string): boolean =>
  (/\s/.test(word) ? /[/\\#]|\.(?!(?<=\d\.)\d+$)\w{1,6}$/ : /[/\\.#]/).test(word);

export const isLink = (text: string): boolean =>
  /^(?:https?|file):\/\/[^\s#]*#(?:.*&)?(?:story|file|run)=/.test(text);

/** Keys that the first JSON object of a file has. The first match counts. */
const BY_KEYS: readonly (readonly [FileKind, ...keys: string[]])[] = [
  ['story', 'zablab', 'ensemble'],
  ['configuration', 'apiVersion'],
  ['configuration', 'services'],
  ['capsule', 'capsule'],
  ['accepted', 'accepted', 'failures'],
  ['recording', 'recording'],
  ['trace', 'trace', 'digest'],
  ['results', 'type', 'campaign'],
  ['history', 'history'],
  ['history', 'client', 'op'],
  ['realRecording', 'case', 'config'],
  ['realRecording', 'seq', 'theme'],
  ['realRecording', 'path', 'plain'],
  ['log', 'message'],
  ['log', 'msg'],
  ['log', 'log'],
  ['log', 'MESSAGE'],
];

/** A program may contain a story, and a story a zoo.cfg, so the order matters. */
const BY_TEXT: readonly (readonly [FileKind, RegExp])[] = [
  // The header of V8's serialisation, which is not UTF-8.
  ['search', /^\uFFFD.o".identity/su],
  ['accepted', /^accepted: *\d+\s*(?:#.*)?$/m],
  ['program', /^(?:import\b.*['"{]|export\s+(?:default|const|async|function|\{)|module\.exports\b)/m],
  ['story', /^[ {]*["']?(?:zablab|ensemble)["']? *:/m],
  [
    'log',
    /^[^#\n]{0,200}?(?:\d\d:\d\d:\d\d.{0,200}?\b(?:INFO|WARN|ERROR)\b|\b(?:INFO|WARN|ERROR)\b.{0,40}?\d\d:\d\d:\d\d)/m,
  ],
  // A start script may print a zoo.cfg before it fails.
  [
    'log',
    /^(?:\S+\.sh: line \d+|mkdir|chown|chmod|touch|cp|sed): .*(?:denied|No such file|not permitted|not found|Read-only)/m,
  ],
  ['configuration', /^[ \t]*(?:tickTime|initLimit|syncLimit|dataDir|clientPort|server\.\d+)[ \t]*=/m],
  // Compose files, Kubernetes manifests and Helm values.
  ['configuration', /^(?:services|apiVersion|replicaCount|zookeeper|persistence|fullnameOverride):/m],
  ['configuration', /^\s*image:.*zookeeper|^[ \t]*(?:tickTime|initLimit|syncLimit)[ \t:]+\d+\s*$/m],
  ['history', /\s:invoke[\s,}]/],
  // Lines that were pasted without their times.
  [
    'log',
    /\bat org\.apache\.zookeeper\.|Notification(?::| time out)|Cannot open channel|New election|QuorumPeer|Starting zookeeper \.\.\.|ZooKeeper JMX enabled|Error contacting service|^[\w.]+Exception\b/m,
  ],
];

/** This much of a file decides its kind. */
export const BEGINNING_BYTES = 65_536;

export const isGzip = (bytes: Uint8Array): boolean => bytes[0] === 0x1f && bytes[1] === 0x8b;

/** @param beginning - Unpacked, and as text. @returns A kind that is not among `takes`, if the content is of that kind. */
export const kindOf = (name: string, beginning: string, takes: FileKinds): FileKind =>
  kindByContent(beginning, takes) ?? kindByName(name, takes) ?? takes[0];

const HAND_IN = /\S(?:#|%23)(?:homework(?:=|%3D)|[^\s"#]{0,9999}lesson(?:=|%3D)try-)/i;

/** @param beginning - Of a file, as text. @returns Undefined if it is of no known kind. */
export function kindByContent(beginning: string, takes?: FileKinds): FileKind | undefined {
  const isHandIn = HAND_IN.test(beginning) && !/^zablab *:/m.test(beginning);
  // The link of an exercise can be both viewed and marked.
  if (isLink(beginning.trimStart()) && !(isHandIn && takes?.includes('homework'))) return 'link';
  if (isHandIn) return 'homework';
  const text = toRecognise(beginning);
  if (!/^\s*\{\s*"/.test(text)) return BY_TEXT.find(([, pattern]) => pattern.test(text))?.[0];
  const keys = firstKeys(text);
  return BY_KEYS.find(([, ...wanted]) => wanted.every((key) => keys.has(key)))?.[0];
}

/** The object may be cut off or damaged, so it is not parsed. */
function firstKeys(text: string): ReadonlySet<string> {
  const keys = new Set<string>();
  let depth = 0;
  for (const [token, key = '', colon] of text.matchAll(/"((?:[^"\\]|\\.)*)"?(\s*:)?|[{}]/g)) {
    if (token === '{') depth++;
    else if (token === '}' && --depth === 0) break;
    else if (colon !== undefined && depth === 1) keys.add(key);
  }
  return keys;
}
