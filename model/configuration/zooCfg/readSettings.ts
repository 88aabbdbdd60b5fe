/**
 * From the properties of `zoo.cfg` to settings: every value by its type, every key that the parser does not know to the properties of
 * the Java process.
 *
 * Source: `QuorumPeerConfig.parseProperties`.
 */
import { DEFAULT_RELEASE, type Release } from '../../release.ts';
import { HOUR_MS, parseDecimal, parseInterval, trim } from './javaText.ts';
import { isMembershipKey } from './members.ts';
import { checksPaths, hasOldElections, isStrictFlag, laterReaderOf, takesUnits } from './parserRules.ts';
import type { Property } from './properties.ts';
import { Findings, type Place } from './problem.ts';
import { isSettingKey, type SettingKey, settingRows } from './settings.ts';

/** Where the key and the value of a setting are. */
export interface Located {
  readonly value: string;
  readonly keyAt: Place;
  readonly valueAt: Place;
}

export interface ReadSettings {
  /** Of the keys that are there and whose value is right. */
  readonly values: ReadonlyMap<SettingKey, number | boolean | string>;
  /** Of all keys that are there, trimmed, except those of later releases. */
  readonly places: ReadonlyMap<string, Located>;
  /** What becomes `zookeeper.` + key. */
  readonly properties: ReadonlyMap<string, Located>;
  /** The keys that only later releases know, whatever their values. */
  readonly later: ReadonlyMap<SettingKey, Located>;
}

export function readSettings(list: readonly Property[], release: Release, findings: Findings): ReadSettings {
  const values = new Map<SettingKey, number | boolean | string>();
  const places = new Map<string, Located>();
  const properties = new Map<string, Located>();
  const later = new Map<SettingKey, Located>();
  const hasDynamicFile =
    list.some(({ key }) => key === 'dynamicConfigFile') &&
    laterReaderOf('dynamicConfigFile', release) === null;
  for (const property of list) {
    const key = trim(property.key);
    const located: Located = {
      value: trim(property.value),
      keyAt: { file: 'zooCfg', ...property.keyAt },
      valueAt: { file: 'zooCfg', ...property.valueAt },
    };
    const since = isSettingKey(key) ? laterReaderOf(key, release) : null;
    if (isSettingKey(key) && since !== null) {
      findings.warning(located.keyAt, 'zooCfg.keyOfLaterRelease', { key, since });
      later.set(key, located);
      continue;
    }
    places.set(key, located);
    if (isSettingKey(key)) {
      const value = readValue(key, located, release, findings);
      if (value !== null) values.set(key, value);
    } else if (isMembershipKey(key)) {
      if (hasDynamicFile) findings.error(located.keyAt, 'zooCfg.belongsInDynamicFile', { key });
    } else if (key !== 'version' && !key.startsWith('metricsProvider.')) properties.set(key, located);
  }
  return { values, places, properties, later };
}

/** The model itself asks the release of each server before it heeds these, so they begin to count when a story upgrades the server. */
const KEPT_FOR_UPGRADE: readonly SettingKey[] = [
  'connectToLearnerMasterLimit',
  'localSessionsEnabled',
  'localSessionsUpgradingEnabled',
  'reconfigEnabled',
];

/** @returns The values of the release's own keys, and those that wait for an upgrade. */
export function valuesWithLater({ values, later }: ReadSettings): ReadSettings['values'] {
  const all = new Map(values);
  for (const [key, located] of later) {
    const value = KEPT_FOR_UPGRADE.includes(key)
      ? readValue(key, located, DEFAULT_RELEASE, new Findings())
      : null;
    if (value !== null) all.set(key, value);
  }
  return all;
}

/** @returns null where the value is wrong, which has been said then. */
function readValue(
  key: SettingKey,
  at: Located,
  release: Release,
  findings: Findings,
): number | boolean | string | null {
  const { value, valueAt } = at;
  const { type } = settingRows[key];
  switch (type) {
    case 'int32':
    case 'int64':
      return readNumber(key, type, at, findings);
    case 'hours':
      return takesUnits(release) ? readHours(key, at, findings) : readNumber(key, 'int32', at, findings);
    case 'boolean':
      return readFlag(key, at, release, findings);
    case 'electionAlg':
      return readElectionAlgorithm(key, at, release, findings);
    case 'peerType': {
      const word = value.toLowerCase();
      if (word === 'observer' || word === 'participant') return word;
      findings.error(valueAt, 'zooCfg.unknownPeerType', { value });
      return null;
    }
    case 'path':
      if (checksPaths(release)) warnOfRelativePath(key, value, valueAt, findings);
      return value;
    case 'text':
      return value;
  }
}

function readHours(key: SettingKey, { value, valueAt }: Located, findings: Findings): number | null {
  const intervalMs = parseInterval(value);
  if (intervalMs === null) findings.error(valueAt, 'zooCfg.notAnInterval', { key, value });
  return intervalMs === null ? null : intervalMs / HOUR_MS;
}

function readFlag(
  key: SettingKey,
  { value, valueAt }: Located,
  release: Release,
  findings: Findings,
): boolean | null {
  const word = value.toLowerCase();
  if (word === 'true' || word === 'false') return word === 'true';
  if (isStrictFlag(key, release)) {
    findings.error(valueAt, 'zooCfg.notABoolean', { key, value });
    return null;
  }
  findings.warning(valueAt, 'zooCfg.valueReplaced', { key, value, used: false });
  return false;
}

function readElectionAlgorithm(
  key: SettingKey,
  at: Located,
  release: Release,
  findings: Findings,
): number | null {
  const value = readNumber(key, 'int32', at, findings);
  if (value === null || value === 3) return value;
  if (hasOldElections(release) && value >= 0 && value < 3)
    findings.error(at.valueAt, 'zooCfg.outsideModel', { key, value, min: 3, max: 3 });
  else findings.error(at.valueAt, 'zooCfg.electionAlg', { value });
  return value;
}

function readNumber(
  key: string,
  type: 'int32' | 'int64',
  { value, valueAt }: Located,
  findings: Findings,
): number | null {
  const number = parseDecimal(value, type);
  if (number === null) findings.error(valueAt, 'zooCfg.notANumber', { key, value });
  return number;
}

/**
 * A relative path must begin with `./`. One of a single character is too short to be asked, and ends the process.
 *
 * Source: `VerifyingFileFactory`; `java.io.File`, which drops slashes that do nothing.
 */
export function warnOfRelativePath(key: string, path: string, at: Place, findings: Findings): void {
  // On Windows, C:/data and C:\\data are absolute, and so is \\\\host\\share.
  if (/^(?:[a-zA-Z]:[\\/]|\\\\)/.test(path)) return;
  if (/^[a-zA-Z]:/.test(path)) return findings.warning(at, 'zooCfg.backslashDropped', { path });
  const normal = path.replace(/\/+/g, '/').replace(/(?<=.)\/$/, '');
  if (normal.startsWith('/')) return;
  if (normal.length < 2) {
    const exception = 'StringIndexOutOfBoundsException';
    findings.error(at, 'zooCfg.javaException', { exception, key, value: path });
    return;
  }
  if (!normal.startsWith('./')) findings.warning(at, 'zooCfg.relativePath', { path: normal });
}
