/** For callers to which an error of one kind is an answer, such as "the story does not allow this". Any other error is thrown on. */
type Kind<Thrown extends Error> = new (...parameters: never[]) => Thrown;

/** @returns What `work` returns, or else the error that it has thrown. */
export function caught<Thrown extends Error, Result>(
  kind: Kind<Thrown>,
  work: () => Result,
): Result | Thrown {
  try {
    return work();
  } catch (error) {
    if (error instanceof kind) return error;
    throw error;
  }
}

export const throws = (kind: Kind<Error>, work: () => unknown): boolean => caught(kind, work) instanceof kind;

export function unlessThrown<Result>(kind: Kind<Error>, work: () => Result): Result | null {
  const result = caught(kind, work);
  return result instanceof kind ? null : result;
}

/** @returns Null after an error of any kind. */
export function ifPossible<Result>(work: () => Result): Result | null {
  try {
    return work();
  } catch {
    return null;
  }
}

/** jest gives a test an `Error` of its own, and the errors of Node's modules are not instances of it. */
export const isError = (value: unknown): value is Error =>
  value instanceof Error || Object.prototype.toString.call(value) === '[object Error]';
