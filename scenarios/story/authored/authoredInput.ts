/** What came from outside in a run of `zablab serve --record`. Written by the program, one line of the recording each. */

interface Placed {
  /** Virtual microseconds. */
  readonly t: number;
  /** This many events of that instant were before it. */
  readonly behind?: number;
}

export type AuthoredInput = Placed &
  (
    | { readonly connection: number; readonly server: number; readonly bytes: string }
    | { readonly connection: number; readonly closed: true }
    | { readonly connection: number; readonly server: number; readonly expire: string }
    /** An intervention without its time. */
    | { readonly do: string }
    /** This many microseconds passed at once. */
    | { readonly tick: number }
    /** Microseconds since 1970. */
    | { readonly clocks: number }
  );
