/** The kinds of files, and errors in a file of any kind: English. */
import { alternatives } from '../format.ts';

export const fileKindsInEnglish = {
  story: 'a story',
  configuration: 'a zoo.cfg',
  log: 'a log of a server',
  capsule: 'a capsule',
  trace: 'a trace',
  program: 'a client program',
  recording: 'a recording of --record',
  realRecording: 'a recording of a real ZooKeeper',
  history: 'a history',
  results: 'results of a campaign',
  search: 'a saved search',
  accepted: 'a list of accepted failures',
  link: 'a link',
};

export type FileKind = keyof typeof fileKindsInEnglish;

export const filesInEnglish = {
  'file.otherKind': (p: { takes: readonly FileKind[]; kind: FileKind; command: string }) =>
    `expected ${alternatives(
      p.takes.map((kind) => fileKindsInEnglish[kind]),
      'en',
    )}, found ${fileKindsInEnglish[p.kind]}: use "${p.command}"`,
};
