/** jest gives a test an `Error` of its own, and the errors of Node's modules are not instances of it. */
export const isError = (value: unknown): value is Error =>
  value instanceof Error || Object.prototype.toString.call(value) === '[object Error]';
