/**
 * Changes to a story for one run: `tickTime=500`, `latency=2ms`, `start.4=0.5s`. The result is a story like any other. "What if 4 had been
 * earlier?" is one of these.
 */
import { flagNames } from '../../model/configuration/flags.ts';
import { fileKeyOf, fileValueOf, settingOfFileKey } from '../../model/configuration/zooCfg/index.ts';
import { checkShape } from './shape/checkShape.ts';
import { endEarly } from './resolve/endEarly.ts';
import { resolveScenario } from './resolve/resolve.ts';
import { listServers } from './resolve/listServers.ts';
import type { AuthoredEnsemble, AuthoredServerList } from './authored/authoredEnsemble.ts';
import { asScenario, type PlainStory } from './authored/plainStory.ts';
import type { Scenario } from './authored/scenario.ts';
import { type Path, ScenarioError } from '../text/mistakes/scenarioError.ts';
import { scenarioShape } from './shape/scenarioShape.ts';
import { serverFacts, serverKeyIn, withServerSettings } from './serverSettings.ts';
import { suggest } from '../text/suggest.ts';
import { clip } from './syntax/time.ts';
import { requireField, wrongArgument } from '../text/mistakes/wrongArgument.ts';
import { caught } from '../../sim/data/thrown.ts';
import { writtenPath } from './origin.ts';

/** One change: `KEY=VALUE` as people type it, or a key and a value from an option of its own, such as `--seed`. */
export type Setting = string | { readonly option: string; readonly key: SettingKey; readonly value: string };

/** Changes by their keys: `{ tickTime: 500, 'start.4': '0.5s' }`. */
export type SettingValues = Readonly<Record<string, string | number | boolean>>;

/** Where each scalar of a story stands, and what its text means. */
const places = {
  tickTime: ['ensemble', 'tickTime'],
  initLimit: ['ensemble', 'initLimit'],
  syncLimit: ['ensemble', 'syncLimit'],
  cnxTimeout: ['ensemble', 'cnxTimeout'],
  startup: ['ensemble', 'startup'],
  release: ['ensemble', 'release'],
  variants: ['ensemble', 'variants'],
  fixes: ['ensemble', 'fixes'],
  bugs: ['bugs'],
  servers: ['ensemble', 'servers'],
  standalone: ['ensemble', 'standalone'],
  listening: ['ensemble', 'listening'],
  connectToLearnerMasterLimit: ['ensemble', 'connectToLearnerMasterLimit'],
  leaderConnectDelayDuringRetryMs: ['ensemble', 'leaderConnectDelayDuringRetryMs'],
  minNotificationInterval: ['ensemble', 'minNotificationInterval'],
  maxNotificationInterval: ['ensemble', 'maxNotificationInterval'],
  maxTimeToWaitForEpoch: ['ensemble', 'maxTimeToWaitForEpoch'],
  tcpKeepAlive: ['ensemble', 'tcpKeepAlive'],
  electionPortBindRetry: ['ensemble', 'electionPortBindRetry'],
  quorumListenOnAllIPs: ['ensemble', 'quorumListenOnAllIPs'],
  forceSync: ['ensemble', 'forceSync'],
  snapshotTrustEmpty: ['ensemble', 'snapshotTrustEmpty'],
  dbAutocreate: ['ensemble', 'dbAutocreate'],
  leaderServes: ['ensemble', 'leaderServes'],
  skipACL: ['ensemble', 'skipACL'],
  enforceQuota: ['ensemble', 'enforceQuota'],
  localSessionsEnabled: ['ensemble', 'localSessionsEnabled'],
  localSessionsUpgradingEnabled: ['ensemble', 'localSessionsUpgradingEnabled'],
  reconfigEnabled: ['ensemble', 'reconfigEnabled'],
  standaloneEnabled: ['ensemble', 'standaloneEnabled'],
  spare: ['ensemble', 'spare'],
  groups: ['ensemble', 'groups'],
  minSessionTimeout: ['ensemble', 'minSessionTimeout'],
  maxSessionTimeout: ['ensemble', 'maxSessionTimeout'],
  maxClientCnxns: ['ensemble', 'maxClientCnxns'],
  juteMaxBuffer: ['ensemble', 'juteMaxBuffer'],
  containerCheckIntervalMs: ['ensemble', 'containerCheckIntervalMs'],
  readOnlyMode: ['ensemble', 'readOnlyMode'],
  superDigest: ['ensemble', 'superDigest'],
  extendedTypesEnabled: ['ensemble', 'extendedTypesEnabled'],
  followerLag: ['ensemble', 'followerLag'],
  clientExpiry: ['ensemble', 'clientExpiry'],
  uptimeMs: ['ensemble', 'uptimeMs'],
  commitLogCount: ['ensemble', 'commitLogCount'],
  snapCount: ['ensemble', 'snapCount'],
  snapshotSizeFactor: ['ensemble', 'snapshotSizeFactor'],
  counterMax: ['ensemble', 'counterMax'],
  latency: ['network', 'latency'],
  giveUp: ['network', 'giveUp'],
  partitions: ['network', 'partitions'],
  append: ['disk', 'append'],
  write: ['disk', 'write'],
  save: ['disk', 'save'],
  sync: ['disk', 'sync'],
  handOver: ['handOver'],
  seed: ['seed'],
  expectAt: ['expectAt'],
  until: ['until'],
  notSimulated: ['notSimulated'],
} as const satisfies Readonly<Record<string, Path>>;

export type SettingKey = keyof typeof places;

const integers: readonly SettingKey[] = [
  'tickTime',
  'initLimit',
  'syncLimit',
  'cnxTimeout',
  'servers',
  'connectToLearnerMasterLimit',
  'leaderConnectDelayDuringRetryMs',
  'minNotificationInterval',
  'maxNotificationInterval',
  'maxTimeToWaitForEpoch',
  'electionPortBindRetry',
  'minSessionTimeout',
  'maxSessionTimeout',
  'maxClientCnxns',
  'juteMaxBuffer',
  'containerCheckIntervalMs',
  'uptimeMs',
  'commitLogCount',
  'snapCount',
  'counterMax',
];

/** Properties of the Java process, by their names there. */
const javaNames: ReadonlyMap<string, SettingKey> = new Map([
  ['jute.maxbuffer', 'juteMaxBuffer'],
  ['znode.container.checkIntervalMs', 'containerCheckIntervalMs'],
  ['readonlymode.enabled', 'readOnlyMode'],
  ['DigestAuthenticationProvider.superDigest', 'superDigest'],
  ['extendedTypesEnabled', 'extendedTypesEnabled'],
]);

/** @returns The setting that a word means, also by its name in a `zoo.cfg` or in Java; null if there is none. */
export function settingNamed(word: string): SettingKey | null {
  const name = word.replace(/^zookeeper\./, '');
  const key = javaNames.get(name) ?? settingOfFileKey(name) ?? word;
  return isSettingKey(key) ? key : null;
}

/** @returns Whether a comma in its value separates the items of one list. */
export const isListSetting = (word: string): boolean =>
  ['variants', 'fixes', 'spare', 'groups', 'notSimulated'].includes(settingNamed(word) ?? '') ||
  serverKeyIn(word)?.fact === 'log';

/** What can be set, in the words of `--set`. */
export const settingKeys: readonly string[] = [
  ...serverFacts.map((fact) => `${fact}.N`),
  ...Object.keys(places),
];

/**
 * @param scenario - A story that has been checked.
 * @returns The story with every change made.
 * @throws ScenarioError whose path begins with the option that is to blame.
 */
export function applySettings(given: PlainStory, settings: readonly Setting[] | SettingValues): Scenario {
  requireField('applySettings', 'story', given, 'ensemble');
  const scenario = asScenario(given);
  const parsed = settingsIn(settings).map(parseSetting);
  const changed = withAll(scenario, parsed);
  const error = contradictionOf(() => changed);
  if (error === null) return changed;
  // To blame is the first change without which the story would be all right.
  const culprit = parsed.find(
    (setting) =>
      contradictionOf(() =>
        withAll(
          scenario,
          parsed.filter((other) => other !== setting),
        ),
      ) === null,
  );
  if (culprit === undefined) throw error;
  // Where a start was moved, indices of steps are no longer those of the story.
  const path = serverKeyIn(culprit.key) === null ? writtenPath(changed, error.path) : [];
  throw new ScenarioError([culprit.option, ...path], error.problem);
}

/** @throws ScenarioError if they have neither form. */
export function settingsIn<One extends Setting>(
  settings: readonly One[] | SettingValues,
): readonly (One | string)[] {
  const isSetting = (one: unknown): boolean => typeof one === 'string' || 'option' in Object(one);
  if (Array.isArray(settings) && settings.every(isSetting)) return settings as readonly One[];
  if (Object.prototype.toString.call(settings) === '[object Object]')
    return Object.entries(settings as SettingValues).map(([key, value]) => `${key}=${value}`);
  throw wrongArgument('applySettings', 'settings', "['tickTime=500'] | { tickTime: 500 }", settings);
}

interface ParsedSetting {
  readonly option: string;
  readonly key: string;
  readonly value: string;
}

/** The settings of single servers come last: `servers=7` may have added them. */
function withAll(scenario: Scenario, settings: readonly ParsedSetting[]): Scenario {
  const ofServers = settings.flatMap(({ option, key, value }) => {
    const about = serverKeyIn(key);
    return about === null ? [] : [{ option, value, ...about }];
  });
  const others = settings.filter(({ key }) => serverKeyIn(key) === null);
  return withServerSettings(others.reduce(change, scenario), ofServers);
}

export function parseSetting(setting: Setting): ParsedSetting {
  if (typeof setting !== 'string') return setting;
  const equals = setting.indexOf('=');
  const key = setting.slice(0, equals).trim();
  if (equals < 1 || key === '')
    throw new ScenarioError(['--set'], { id: 'error.settingForm', params: { found: clip(setting) } });
  return { option: `--set ${key}`, key, value: setting.slice(equals + 1).trim() };
}

function contradictionOf(scenario: () => Scenario): ScenarioError | null {
  const resolved = caught(ScenarioError, () => resolveScenario(scenario()));
  return resolved instanceof ScenarioError ? resolved : null;
}

function change(scenario: Scenario, { option, key: word, value }: ParsedSetting): Scenario {
  const key = settingNamed(word);
  if (key === null) {
    const params = {
      kind: 'setting',
      word: clip(word),
      suggestion: suggest(
        word.replace(/^(start|zxid|epoch|round|role|weight)s?\b.*/, '$1.N').replace(/^group\..*/, 'groups'),
        settingKeys,
      ),
      known: settingKeys,
    } as const;
    throw new ScenarioError(['--set'], { id: 'error.unknownWord', params });
  }
  const plain = plainValue(scenario, key, value, [option]);
  const fileKey = fileKeyOf(key);
  const inFiles = fileKey === null ? scenario : withFileValue(scenario, fileKey, fileValueOf(key, plain));
  const isDone = fileKey !== null && scenario.ensemble.zooCfg !== undefined;
  const changed = isDone ? inFiles : withValue(inFiles, places[key], plain);
  try {
    checkShape(scenarioShape, changed, []);
  } catch (error) {
    throw error instanceof ScenarioError ? new ScenarioError([option], error.problem) : error;
  }
  // The shape has just been checked.
  return key === 'until' ? endEarly(changed as Scenario) : (changed as Scenario);
}

const isFlag = (key: string): boolean =>
  ['standalone', 'readOnlyMode', 'clientExpiry', 'extendedTypesEnabled', ...flagNames].includes(key);
const yes: readonly string[] = ['true', 'yes'];
const no: readonly string[] = ['false', 'no'];

const isSettingKey = (key: string): key is SettingKey => Object.hasOwn(places, key);

const idsIn = (text: string): readonly unknown[] =>
  text.split(/[,:]/).map((id) => (/^\s*\d{1,9}\s*$/.test(id) ? Number(id) : id));

function plainValue(scenario: Scenario, key: SettingKey, value: string, path: Path): unknown {
  if (key === 'snapshotSizeFactor') return /^-?\d{1,9}(\.\d{1,9})?$/.test(value) ? Number(value) : value;
  if (isFlag(key)) return yes.includes(value) ? true : no.includes(value) ? false : value;
  if (key === 'variants' || key === 'fixes' || key === 'notSimulated')
    return value === '' ? [] : value.split(',').map((name) => name.trim());
  if (key === 'spare') return idsIn(value);
  if (key === 'groups') return value.split('|').map(idsIn);
  if (!integers.includes(key)) return value;
  const number = /^-?\d{1,15}$/.test(value) ? Number(value) : null;
  if (number === null || (key === 'servers' && number < 1))
    throw new ScenarioError(path, { id: 'error.settingInteger', params: { found: clip(value), min: 1 } });
  return key === 'servers' ? resized(scenario.ensemble, number) : number;
}

/** The first `count` servers of the list, and as many fresh ones after it as it lacks. */
function resized(ensemble: AuthoredEnsemble, count: number): AuthoredServerList['servers'] {
  if (ensemble.servers === undefined || typeof ensemble.servers === 'number') return count;
  const servers = ensemble.servers.slice(0, count);
  const ids = listServers({ servers }).map(({ id }) => id);
  for (let id = 1; servers.length < count; id++) if (!ids.includes(id)) servers.push(id);
  return servers;
}

/** A setting of a `zoo.cfg` is changed in its text, for all servers alike. The file of a step keeps a value that it brings in. */
function withFileValue(scenario: Scenario, key: string, value: string): Scenario {
  const { ensemble } = scenario;
  const { zooCfg } = ensemble;
  const isOfKey = (line: string): boolean => /^\s*([^\s=:#!]+)/.exec(line)?.[1] === key;
  const changed = (text: string): string =>
    [`${key}=${value}`, ...text.split('\n').filter((line) => !isOfKey(line))].join('\n');
  const before = [zooCfg ?? []].flat().flatMap((text) => text.split('\n'));
  const isNew = (line: string): boolean => isOfKey(line) && !before.includes(line);
  const steps = scenario.steps.map((step) =>
    'zooCfg' in step && typeof step.zooCfg === 'string' && !step.zooCfg.split('\n').some(isNew)
      ? { ...step, zooCfg: changed(step.zooCfg) }
      : step,
  );
  if (zooCfg === undefined) return { ...scenario, steps };
  const texts = typeof zooCfg === 'string' ? changed(zooCfg) : zooCfg.map(changed);
  return { ...scenario, ensemble: { ...ensemble, zooCfg: texts }, steps };
}

/** A copy of `scenario` in which `value` stands at `path`. */
function withValue(scenario: unknown, [key, ...rest]: Path, value: unknown): unknown {
  if (key === undefined) return value;
  const fields = (scenario ?? {}) as Readonly<Record<string, unknown>>;
  return { ...fields, [key]: withValue(fields[key], rest, value) };
}
