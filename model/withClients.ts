/** The whole protocol: servers, and clients. It is apart from `zab.ts`, because the page plays its first election without the code of clients. */
import type { Actor } from '../sim/index.ts';
import type { EnsembleConfig } from './configuration/configuration.ts';
import type { ZabProcess } from './server/server.ts';
import type { ZabVocabulary } from './server/vocabulary.ts';
import { zabWith } from './zab.ts';
import { handleAsClient } from './client/client.ts';
import { onOwnRequest, onSubmitted } from './protocol/processors/prepProcessor.ts';

/** @throws RangeError when the configuration names an unknown variant. */
export const zab = (config: EnsembleConfig): Actor<ZabProcess, ZabVocabulary> =>
  zabWith(config, { handleAsClient, onSubmitted, onOwnRequest });
