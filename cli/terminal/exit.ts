/** The exit codes. The main thread needs them without the texts of errors. */
export const EXIT = {
  ok: 0,
  /** An expectation was not met, a property broke unexpectedly, or two runs differ. */
  broken: 1,
  wrongInput: 2,
  /** No verdict: something that was asked for never happened, nothing was judged, or a search has reached its limit. */
  incomplete: 3,
  internalError: 70,
  interrupted: 130,
} as const;
