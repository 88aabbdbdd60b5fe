/** The variables around a function of the user, which only its host can read. */

export type Code = (...values: never[]) => unknown;

export interface Closure {
  /** Tells the files of functions apart. */
  readonly script: string;
  /** Whether the function is part of a package, or of the host. It takes some milliseconds for each file. */
  readonly isOfLibrary: () => boolean;
  /** From the innermost to the global one. */
  readonly scopes: readonly object[];
}

type Reader = (code: Code) => Closure | null;

let reader: Reader = () => null;

/** Without a reader, only the source of a claim itself is checked, and not that of its helpers. */
export function readClosuresWith(ofHost: Reader): void {
  reader = ofHost;
}

const STANDARD = { Math, Number, String, Boolean, Array, Object, Set, Map, JSON };

export const closureOf = (code: Code): Closure =>
  reader(code) ?? { script: '', isOfLibrary: () => false, scopes: [STANDARD] };
