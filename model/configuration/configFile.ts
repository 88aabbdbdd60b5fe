/** A configuration on the disk: see `files.ts`. */
import type { OwnZooCfg } from './configuration.ts';
import type { Membership } from './membership.ts';

/** What one of the files contains. A deleted one is the number 0. */
export interface ConfigFile {
  readonly type: 'configFile';
  readonly membership: Membership;
  /** The `zoo.cfg` that the story had given the server. When it gives another, that one names no dynamic file. */
  readonly source: OwnZooCfg | null;
}
