/** The system properties of a recorded JVM that affect ZooKeeper's protocol. The others make no difference here. */
import { propertyRows } from '../../model/configuration/zooCfg/systemProperties.ts';
import type { Path } from '../../scenarios/text/mistakes/scenarioError.ts';
import { CaptureMistake } from './mistake.ts';
import { captureMessage } from './texts.ts';

const rows = {
  commitLogCount: propertyRows.commitLogCount,
  snapCount: propertyRows.snapCount,
  snapshotSizeFactor: propertyRows.snapshotSizeFactor,
  leaderConnectDelayDuringRetryMs: propertyRows.leaderConnectDelayDuringRetryMs,
  minNotificationInterval: propertyRows.minNotificationIntervalMs,
  maxNotificationInterval: propertyRows.maxNotificationIntervalMs,
  cnxTimeout: propertyRows.cnxTimeoutMs,
};

/** @throws ScenarioError if one of these properties has a value that is not a number. */
export function settingsOf(
  java: readonly string[],
  path: Path = [],
): { [Key in keyof typeof rows]?: number } {
  const settings: Record<string, number> = {};
  for (const [index, argument] of java.entries()) {
    const [, name = '', text = ''] = /^-D([^=]+)=(.*)$/s.exec(argument) ?? [];
    const known = Object.entries(rows).find(([, { key }]) => name === `zookeeper.${key}`);
    if (known === undefined) continue;
    const value = known[1].read(text);
    if (value === null)
      throw new CaptureMistake(
        [...path, index],
        captureMessage('capture.badProperty', { name, found: text.slice(0, 40) }),
      );
    settings[known[0]] = value;
  }
  return settings;
}
