/** What a record is about. */

/** `search`: random runs of the model or of a story. `command`: that of `--exec`. `other`: a file that is not checked. */
export type Subject =
  'story' | 'program' | 'invariant' | 'capsule' | 'homework' | 'search' | 'command' | 'other';

export interface About {
  readonly subject: Subject;
  /** The file, the command, or the name of what is built in. */
  readonly shown: string;
  /** The argument in which the file was found, as typed; null: it is not a file. */
  readonly folder: string | null;
  /** The options that change it, as typed. */
  readonly changes?: readonly string[];
}
