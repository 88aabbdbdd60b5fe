/** What an ensemble for tests allows its clients, beside the defaults of ZooKeeper. */
import type { ServiceOptions } from '../../../model/index.ts';

export const serviceForTests: ServiceOptions = {
  // The password is `test`.
  superDigest: 'super:D/InIHSb7yEEbrWz8b9l71RjZJU=',
  readOnlyMode: true,
  reconfigEnabled: true,
  clientAddress: '127.0.0.1',
};
