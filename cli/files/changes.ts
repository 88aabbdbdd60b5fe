/** The options that change a story: as settings to apply, and as words for the commands that are printed. */
import { InputError } from '../terminal/errors.ts';
import { ScenarioError } from '../../scenarios/text/mistakes/scenarioError.ts';
import type { Setting } from '../../scenarios/story/settings.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { applyChanges } from '../../scenarios/story/intervention/applyChanges.ts';

/** Settings with an option of their own. They come before `--set`, whose `start.7=1s` may name a server that `--servers` adds. */
const OWN_OPTIONS = ['servers', 'release', 'seed', 'until', 'bugs'] as const;

export type Changes = { readonly [Key in (typeof OWN_OPTIONS)[number]]?: string | undefined } & {
  readonly set?: readonly string[];
  readonly do?: readonly string[];
};

/**
 * Messages grow with the square of the ensemble: 99 servers take seconds, the 255 that ZooKeeper allows
 * minutes. A story file may have more than 99.
 */
export const SERVERS_MAX = 99;

/** @returns All changes except `--do`. @throws ScenarioError if there are too many servers. */
export function settingsOf(changes: Changes): readonly Setting[] {
  const found = Number(changes.servers);
  if (Number.isSafeInteger(found) && found > SERVERS_MAX)
    throw new ScenarioError(['--servers'], {
      id: 'error.outOfRange',
      params: { found, min: 1, max: SERVERS_MAX },
    });
  const own = OWN_OPTIONS.flatMap((key) => {
    const value = changes[key];
    return value === undefined ? [] : [{ option: `--${key}`, key, value }];
  });
  return [...own, ...(changes.set ?? [])];
}

/** @returns The story to which a search adds its faults. @throws ScenarioError about a change. */
export const searchedStory = (story: Scenario, changes: Changes): Scenario =>
  applyChanges(story, settingsOf(changes), changes.do ?? []);

/** @returns The changes as they are typed; empty if there are none. */
export const wordsOf = (changes: Changes): readonly string[] =>
  ([...OWN_OPTIONS, 'set', 'do'] as const).flatMap((key) =>
    [changes[key] ?? []].flat().flatMap((value) => [`--${key}`, value]),
  );

export function keyAndValue(setting: Setting): [key: string, value: string] {
  if (typeof setting !== 'string') return [setting.key, setting.value];
  const [key = '', value = ''] = setting.split(/=(.*)/s);
  return [key.trim(), value.trim()];
}

/**
 * For commands that generate their story, and so need its size and seed first.
 *
 * @returns The options with `--set servers=5` as `--servers 5`, and so on.
 * @throws InputError for `until`: such a command decides itself when its run ends.
 */
export function forGeneratedStory<Typed extends Changes>(typed: Typed): Typed {
  const { set = [] } = typed;
  const isOwn = (setting: string): boolean => OWN_OPTIONS.some((key) => key === keyAndValue(setting)[0]);
  const own = Object.fromEntries(set.filter(isOwn).map(keyAndValue));
  if ('until' in own) throw new InputError({ id: 'wrong.storySetting', params: { key: 'until' } });
  return { ...typed, ...own, set: set.filter((setting) => !isOwn(setting)) };
}

/** @throws InputError if there is a change, because the run in this file can only be used as it was recorded. */
export function refuseChanges(changes: Changes, path: string): void {
  const [option] = wordsOf(changes);
  if (option !== undefined) throw new InputError({ id: 'wrong.changedRecord', params: { option, path } });
}

/** @returns Null if the option is not given. @throws InputError if its value is not such an integer. */
export function numberOf(option: string, word: string | undefined, min: number, max: number): number | null {
  if (word === undefined) return null;
  const number = /^\d{1,15}$/.test(word) ? Number(word) : Number.NaN;
  if (number >= min && number <= max) return number;
  throw new InputError({ id: 'wrong.number', params: { option, word, min, max } });
}
