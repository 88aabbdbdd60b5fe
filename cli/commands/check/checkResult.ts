/** What `zablab check` checks, and how each came out. */
import type { KnownBug, Position, RunResult } from '../../../scenarios/index.ts';

/** `search`: random runs of the model, or of a story in the folder. `other`: a file that is not checked. */
export type Subject = 'story' | 'program' | 'invariant' | 'capsule' | 'search' | 'other';

interface About {
  readonly subject: Subject;
  /** The file, or the name of a built-in story. */
  readonly shown: string;
  /** The folder that it is in, as typed; null: it is built in. */
  readonly folder: string | null;
  /** The options that change it, as typed. */
  readonly changes?: readonly string[];
}

export interface Problem {
  readonly text: string;
  /** Where in the file, if that is known. */
  readonly position: Position | null;
  /** If it is in a file that a program imports. */
  readonly file?: string;
}

/** It ran, and did or did not end as expected. */
interface Ran extends About {
  /** `unchecked`: nothing failed, because nothing was judged. */
  readonly kind: 'passed' | 'failed' | 'unchecked';
  /** Why it was not as expected, one line each. */
  readonly failures: readonly Problem[];
  /** One line each, with the file. */
  readonly warnings: readonly string[];
  /** What is printed if it passed. */
  readonly summary: string;
  /** Seed, digest and size, from which the run can be identified. A story adds a line for each property. */
  readonly details: string;
  /** Virtual time. */
  readonly endedAtUs: number;
  /** The words of a command that repeats it. */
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

interface Skipped extends About {
  readonly kind: 'skipped';
  readonly why: string;
}

export type CheckResult = Ran | Wrong | Fault | Skipped;

/** A module says what it is when it has been loaded. */
export type Outcome = (Omit<Ran, keyof About> | Omit<Skipped, keyof About>) & { readonly subject?: Subject };

/** Something to check. */
export interface Candidate extends About {
  /** @returns Null if it was interrupted. @throws An input error if the file is wrong. */
  readonly run: (isInterrupted: () => boolean) => Promise<Outcome | null>;
}

/** The parts of a result that most subjects do not have. */
export const plain = { warnings: [], link: null, story: null } as const;

/** @returns The command that continues after an internal error, as typed after `zablab`. */
export const commandOf = ({ subject, shown, changes = [] }: About): readonly string[] =>
  subject === 'search' ? ['fuzz', ...changes] : [subject === 'capsule' ? 'replay' : 'run', shown, ...changes];

export const skippedCandidate = ({ subject, shown, folder }: About, why: string): Candidate => ({
  subject,
  shown,
  folder,
  run: () => Promise.resolve({ kind: 'skipped', why }),
});

export const unplaced = (text: string): Problem => ({ text, position: null });

export const isRed = ({ kind }: CheckResult): boolean => kind !== 'passed' && kind !== 'skipped';

export const countOf = (done: readonly CheckResult[], ...kinds: readonly CheckResult['kind'][]): number =>
  done.filter(({ kind }) => kinds.includes(kind)).length;

/** A built-in story that has passed is only counted, so that the user's files stand out. */
export const isRoutine = ({ kind, folder, subject }: CheckResult): boolean =>
  kind === 'passed' && folder === null && subject === 'story';

/** False if nothing has run, or if all files of the user turned out to be other scripts. */
export function hasCheckedEnough(done: readonly CheckResult[]): boolean {
  const own = done.filter(({ folder }) => folder !== null);
  const loaded = own.filter((one) => 'changes' in one);
  const isAllSkipped = loaded.length > 0 && own.every(({ kind }) => kind === 'skipped');
  return !isAllSkipped && done.some(({ kind }) => kind !== 'skipped');
}
