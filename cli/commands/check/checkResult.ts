/** What `zablab check` checks, and how each came out. */
import type { KnownBug, Position, RunResult } from '../../../scenarios/index.ts';

/** `search`: random runs of the model, or of a story in the folder. */
export type Subject = 'story' | 'program' | 'capsule' | 'search';

interface About {
  readonly subject: Subject;
  /** The file, or the name of a built-in story. */
  readonly shown: string;
  /** The folder that it is in, as typed; null: it is built in. */
  readonly folder: string | null;
  /** The options that change it, as typed. */
  readonly changes?: readonly string[];
}

/** It ran, and did or did not end as expected. */
export interface Ran extends About {
  readonly kind: 'passed' | 'failed';
  /** Why it was not as expected, one line each. */
  readonly failures: readonly string[];
  /** One line each, with the file. */
  readonly warnings: readonly string[];
  /** What is printed if it passed. */
  readonly summary: string;
  /** Seed, digest and size, from which the run can be identified. A story adds a line for each property. */
  readonly details: string;
  /** Virtual time. */
  readonly endedAtUs: number;
  /** Where in the file it failed, if that is known. */
  readonly position: Position | null;
  /** The words of a command that shows the failure. */
  readonly command: readonly string[];
  /** The failure in the page, if it has an address. */
  readonly link: string | null;
  /** Only of a capsule: the bug of the release behind its violation. */
  readonly knownBug?: KnownBug | null;
  /** Only of a story. */
  readonly story: { readonly result: RunResult; readonly warnedAt: readonly (Position | null)[] } | null;
}

/** The file cannot be read, or is not what its name says. */
interface Wrong extends About {
  readonly kind: 'wrong';
  /** One line, with file, line and column. */
  readonly error: string;
  readonly position: Position | null;
}

/** An internal error. */
interface Fault extends About {
  readonly kind: 'fault';
  readonly error: unknown;
}

export type CheckResult = Ran | Wrong | Fault;

/** Something to check. */
export interface Candidate extends About {
  /** @returns Null if it was interrupted. @throws An input error if the file is wrong. */
  readonly run: (isInterrupted: () => boolean) => Promise<Omit<Ran, keyof About> | null>;
}

/** The parts of a result that most subjects do not have. */
export const plain = { warnings: [], position: null, link: null, story: null } as const;

/** @returns The command that continues after an internal error, as typed after `zablab`. */
export const commandOf = ({ subject, shown, changes = [] }: About): readonly string[] =>
  subject === 'search' ? ['fuzz', ...changes] : [subject === 'capsule' ? 'replay' : 'run', shown, ...changes];
