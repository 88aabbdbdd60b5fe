/** What an ensemble that serves clients outside allows them. */
import type { ServiceOptions } from '../../../model/index.ts';
import type { Configuration } from '../../../model/configuration/configuration.ts';
import { CONNECTIONS_BY_DEFAULT } from '../../../model/server/sessions/limits.ts';

/** Without a `zoo.cfg`, all that a test may need is switched on. */
const serviceForTests: ServiceOptions = {
  // The password is `test`.
  superDigest: 'super:D/InIHSb7yEEbrWz8b9l71RjZJU=',
  readOnlyMode: true,
  reconfigEnabled: true,
  clientAddress: '127.0.0.1',
};

/**
 * The superuser of each hosted story with a `zoo.cfg`. No password has this digest. The host puts it in the place of the right credentials,
 * so the secret of the file reaches no recording. A stored recording without it was made with the defaults for tests, and replays with them.
 */
export const SUPERUSER_OF_FILE = 'super:zoo.cfg';

const serviceOfFile: ServiceOptions = {
  superDigest: SUPERUSER_OF_FILE,
  readOnlyMode: false,
  reconfigEnabled: false,
  clientAddress: '127.0.0.1',
};

export const serviceOf = ({ superDigest }: { readonly superDigest?: string }): ServiceOptions =>
  superDigest === SUPERUSER_OF_FILE ? serviceOfFile : serviceForTests;

export const followsFile = ({ service }: Configuration): boolean => service.superDigest === SUPERUSER_OF_FILE;

/** @returns `maxClientCnxns` for clients outside. Null: nothing sets a limit. */
export const connectionsMaxOf = (config: Configuration): number | null =>
  config.maxClientCnxns ?? (followsFile(config) ? CONNECTIONS_BY_DEFAULT : null);
