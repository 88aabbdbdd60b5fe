/**
 * The system properties of a recorded JVM that affect ZooKeeper's protocol. The others make no difference
 * here.
 */
import type { EnsembleConfig } from '../../../model/index.ts';
import { type Path, ScenarioError } from '../../text/mistakes/scenarioError.ts';

type Settings = Partial<
  Pick<
    EnsembleConfig,
    | 'commitLogCount'
    | 'snapCount'
    | 'snapshotSizeFactor'
    | 'leaderConnectDelayDuringRetryMs'
    | 'minNotificationInterval'
    | 'maxNotificationInterval'
    | 'cnxTimeout'
  >
>;

/** The name of a property and the values that it may have. */
const properties: Readonly<Record<string, { readonly setting: keyof Settings; readonly pattern: RegExp }>> = {
  'zookeeper.commitLogCount': { setting: 'commitLogCount', pattern: /^\d{1,9}$/ },
  'zookeeper.snapCount': { setting: 'snapCount', pattern: /^\d{1,9}$/ },
  'zookeeper.snapshotSizeFactor': { setting: 'snapshotSizeFactor', pattern: /^-?\d{1,9}(\.\d{1,9})?$/ },
  'zookeeper.leaderConnectDelayDuringRetryMs': {
    setting: 'leaderConnectDelayDuringRetryMs',
    pattern: /^\d{1,9}$/,
  },
  'zookeeper.fastleader.minNotificationInterval': {
    setting: 'minNotificationInterval',
    pattern: /^[1-9]\d{0,8}$/,
  },
  'zookeeper.fastleader.maxNotificationInterval': {
    setting: 'maxNotificationInterval',
    pattern: /^[1-9]\d{0,8}$/,
  },
  'zookeeper.cnxTimeout': { setting: 'cnxTimeout', pattern: /^[1-9]\d{0,8}$/ },
};

/** @throws ScenarioError if one of these properties has a value that ZooKeeper would refuse. */
export function settingsOf(java: readonly string[], path: Path = []): Settings {
  const settings: Record<string, number> = {};
  for (const [index, argument] of java.entries()) {
    const [, name = '', value = ''] = /^-D([^=]+)=(.*)$/s.exec(argument) ?? [];
    const known = Object.hasOwn(properties, name) ? properties[name] : undefined;
    if (known === undefined) continue;
    if (!known.pattern.test(value))
      throw new ScenarioError([...path, index], {
        id: 'recording.badProperty',
        params: { name, found: value.slice(0, 40) },
      });
    settings[known.setting] = Number(value);
  }
  return settings;
}
