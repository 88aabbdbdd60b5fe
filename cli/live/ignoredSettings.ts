/** Settings that a live ensemble accepts and does not follow. Each gets a warning: a test harness often passes a whole configuration. */
import { releaseMeant } from '../../model/index.ts';
import { serviceRulesOf } from '../../model/znodes/requests/serviceRules.ts';
import { readerOf } from '../../model/configuration/zooCfg/propertyNames.ts';
import { isSettingKey } from '../../model/configuration/zooCfg/settings.ts';
import { say } from '../../api/message.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { settingNamed } from '../../scenarios/story/settings.ts';
import { WHITELIST } from '../../model/server/whitelist.ts';
import { keyAndValue } from '../files/changes.ts';
import type { Context } from '../terminal/context.ts';
import type { CliMessage } from '../terminal/language/message.ts';
import { type Ignored, liveMessage } from './texts.ts';

/** @returns Whether ZooKeeper has the key of `KEY=VALUE`, and the model does not. */
export function isNotSimulated(setting: string): boolean {
  const [word] = keyAndValue(setting);
  const key = word.replace(/^zookeeper\./, '');
  return (
    setting.includes('=') && settingNamed(word) === null && (isSettingKey(key) || readerOf(key) !== 'none')
  );
}

/** @param settings - As they were given; `story` has those that are simulated. */
export function ignoredSettings(settings: readonly string[], story: Scenario): readonly CliMessage[] {
  const keys = settings
    .filter(isNotSimulated)
    .map((setting) => keyAndValue(setting)[0])
    .filter((key) => !key.endsWith(WHITELIST));
  const release = releaseMeant(story.ensemble.release);
  const { localSessions, hardQuotas, unknown } = serviceRulesOf(release);
  const named = settings.flatMap((setting) => settingNamed(keyAndValue(setting)[0]) ?? []);
  const tooNew = named.filter(
    (key) =>
      (key.startsWith('localSessions') && !localSessions) ||
      (key === 'enforceQuota' && !hardQuotas) ||
      (key === 'containerCheckIntervalMs' && unknown.includes('createContainer')),
  );
  const isAlone = 'standalone' in story.ensemble && story.ensemble.standalone === true;
  const ofEnsembles = named.filter(
    (key) => isAlone && /^(?:localSessions|followerLag|readOnlyMode)/.test(key),
  );
  return [
    ...ignored(keys, 'notSimulated'),
    ...ignored(tooNew, { release }),
    ...ignored(ofEnsembles, 'standalone'),
  ];
}

/** @returns The warning about what a story says and a live ensemble replaces. */
export const ignoredInStory = (story: Scenario): readonly CliMessage[] =>
  ignored(
    (['network', 'disk'] as const).filter((key) => story[key] !== undefined),
    'latencies',
  );

const ignored = (keys: readonly string[], why: Ignored): readonly CliMessage[] =>
  keys.length === 0 ? [] : [liveMessage('live.ignored', { keys, why })];

export const warningText = (message: CliMessage, context: Context): string =>
  say({ id: 'error.warning', params: { text: context.text(message) } }, context.language);
