/** What a file says about the zablab that wrote it. */

/** `VERSION` is that of `package.json`. `BUILD` is a hash of the sources that decide the results of runs and searches. */
export { BUILD, VERSION } from './generated/build.ts';

/** @param build - Files of 0.2.0 and earlier have none. @returns `0.3.0 (3f2a9c0b71de)`, for a message. */
export const buildName = (version: string, build: string | undefined): string =>
  build === undefined ? version : `${version} (${build})`;
