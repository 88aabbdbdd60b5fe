import type { RunRequest } from './protocol.ts';

/** @param keys - Those of settings, and `seed`. */
export const withoutSettings = (request: RunRequest, keys: readonly string[]): RunRequest => ({
  ...request,
  seed: keys.includes('seed') ? null : request.seed,
  settings: Object.fromEntries(Object.entries(request.settings).filter(([key]) => !keys.includes(key))),
});
