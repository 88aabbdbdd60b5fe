/** What a file says about the zablab that wrote it. */
import { BUILD } from './generated/build.ts';

/** The release of zablab: that of `package.json`, which a page cannot read. A test compares the two. */
export const VERSION: string = '0.3.0';

/** A hash of the sources that decide the results of runs and searches. Many builds have the same version. */
export { BUILD };

/** @param build - Files of 0.2.0 and earlier have none. @returns `0.3.0 (3f2a9c0b71de)`, for a message. */
export const buildName = (version: string, build: string | undefined): string =>
  build === undefined ? version : `${version} (${build})`;
