/** What a `zoo.cfg` allows clients, where the model of a story does not read it. */
import { readProperties } from '../../../model/configuration/zooCfg/properties.ts';
import { WHITELIST } from '../../../model/server/whitelist.ts';
import type { AuthoredEnsemble } from '../authored/authoredEnsemble.ts';
import { SUPERUSER_OF_FILE } from './serviceForTests.ts';

const SUPER_DIGEST = 'DigestAuthenticationProvider.superDigest';
const EXTENDED_TYPES = 'extendedTypesEnabled';

/** A host follows these keys, although a run does not. */
export const ACCESS_KEYS: readonly string[] = [WHITELIST, SUPER_DIGEST, EXTENDED_TYPES];

/** A story keeps no secret, and has no setting for the whitelist, so a host is given these beside it. */
export interface ClientAccess {
  readonly superDigest?: string | undefined;
  /** The four-letter words, as they are written. */
  readonly whitelist?: string | undefined;
}

const valueIn = (text: string, wanted: string): string | undefined =>
  readProperties(text)
    .list.find(({ key }) => key.trim() === wanted)
    ?.value.trim();

/** @param zooCfg - As it was written. @param settings - `KEY=VALUE`, as for `--set`. */
export function accessIn(zooCfg: string, settings: readonly string[]): ClientAccess {
  const changes = settings.map((setting) => setting.replace(/^zookeeper\./, '')).join('\n');
  return {
    superDigest: valueIn(zooCfg, SUPER_DIGEST),
    whitelist: valueIn(changes, WHITELIST) ?? valueIn(zooCfg, WHITELIST),
  };
}

/** @returns An ensemble with a `zoo.cfg` allows only what that file, or the story, switches on. */
export function withAccessOfFile(ensemble: AuthoredEnsemble): AuthoredEnsemble {
  const [zooCfg] = [ensemble.zooCfg ?? []].flat();
  if (zooCfg === undefined) return ensemble;
  const { extendedTypesEnabled = valueIn(zooCfg, EXTENDED_TYPES)?.toLowerCase() === 'true' } = ensemble;
  return { ...ensemble, extendedTypesEnabled, superDigest: SUPERUSER_OF_FILE };
}
