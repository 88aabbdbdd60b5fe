/** The kinds of files, and errors in a file of any kind: English. */
import { alternatives } from '../format.ts';
import { characterName } from '../hiddenCharacters.ts';

export const fileKindsInEnglish = {
  story: 'a story',
  configuration: 'a zoo.cfg',
  log: 'a log of a server',
  capsule: 'a capsule',
  trace: 'a trace',
  program: 'a client program',
  recording: 'a recording of --record',
  realRecording: 'a capture of a real ZooKeeper',
  history: 'a client history',
  results: 'results of a search',
  search: 'a saved search',
  accepted: 'a list of accepted failures',
  homework: 'a text file with homework links',
  link: 'a link',
};

export type FileKind = keyof typeof fileKindsInEnglish;

export const filesInEnglish = {
  'file.otherKind': (p: { takes: readonly FileKind[]; kind: FileKind; command: string }) =>
    `expected ${alternatives(
      p.takes.map((kind) => fileKindsInEnglish[kind]),
      'en',
    )}, found ${fileKindsInEnglish[p.kind]}: use "${p.command}"${p.kind === 'realRecording' ? " in a clone of zablab's repository" : ''}`,
  'file.unknownKind': ({ takes }: { takes: readonly FileKind[] }) =>
    `this kind of file is not known. The command takes ${alternatives(
      takes.map((kind) => fileKindsInEnglish[kind]),
      'en',
    )}${takes.includes('log') ? '. To look up a symptom, use "zablab list WORDS"' : ''}`,
  'file.character': (p: { character: string }) =>
    `the character ${characterName(p.character)} is not syntax of YAML: type it again in ASCII, or put the whole text in straight quotes`,
  'file.fence': () => 'this code fence is not around the whole file: remove it, and all text outside of it',
  'file.gzip': () => 'this gzip file is damaged or incomplete',
  'file.archive': () => 'this is a tar archive: unpack it, and open the logs of one ensemble',
  'file.mixedLog': () =>
    'the lines of several servers are mixed here, and do not say whose they are: pass the log of each server, or one with prefixes',
  'file.reversedLog': () => 'this log has its newest line first: export it with the oldest first',
  'file.foreignLog': () =>
    'this log has no message of a ZooKeeper server: pass the log of a server, at level INFO, or search for its words with "zablab list"',
  'file.otherTrace': (p: { by: string; known: string; digest: string; found: string }) =>
    `zablab ${p.by} wrote this trace, and zablab ${p.known} runs its story differently: the digest is ${p.found} instead of ${p.digest}. This is the new run; "zablab diff" reads the entries of the old one`,
};
