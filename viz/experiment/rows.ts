/** The rows of the workbench as settings. */
import { zxidAsPair } from '../../model/zxid.ts';
import { readTime } from '../../scenarios/story/syntax/time.ts';
import type { Member } from '../trace/protocol.ts';

export type Settings = Readonly<Record<string, string>>;

export const columns = ['start', 'round', 'epoch', 'zxid'] as const;
export type Column = (typeof columns)[number];

export const SERVERS_MAX = 9;
const SECOND_US = 1_000_000;
const OF_SERVER = /^(?:role|zxid|epoch|round|start)\.\d+$/;

/** @returns What was typed into a field, or else what the run has. Start times are in seconds. */
export function fieldText(settings: Settings, member: Member, column: Column): string {
  const typed = settings[`${column}.${member.id}`];
  if (typed !== undefined)
    return typed === 'never' ? '' : column === 'start' ? typed.replace(/^([\d.]+)s$/, '$1') : typed;
  if (column === 'start') return typeof member.start === 'number' ? String(member.start / SECOND_US) : '';
  return column === 'zxid' ? (member.zxid === 0 ? '0' : zxidAsPair(member.zxid)) : String(member[column]);
}

/** An empty field gives the story's own value back. */
export function withField(
  settings: Settings,
  server: number,
  column: Column | 'role',
  typed: string,
): Settings {
  const { [`${column}.${server}`]: _, ...others } = settings;
  const text = typed.trim();
  if (text === '') return others;
  return {
    ...others,
    [`${column}.${server}`]: column === 'start' && /^\d*\.?\d*$/.test(text) ? `${Number(text)}s` : text,
  };
}

/** A zxid that is typed as a bare number is of epoch 1. The other servers get that epoch, too, so that the zxid decides, as it does in tutorials. */
export function inOneEpoch(settings: Settings, members: readonly Member[], typed: string): Settings {
  const isFirst =
    /^[1-9]\d*$/.test(typed.trim()) && members.every(({ epoch, zxid }) => epoch === 0 && zxid === 0);
  return isFirst
    ? { ...Object.fromEntries(members.map(({ id }) => [`zxid.${id}`, '1.0'])), ...settings }
    : settings;
}

/** A server that the workbench has added is just not added; one of the story is removed by a setting. */
export function withoutServer(settings: Settings, server: number, isOfStory: boolean): Settings {
  const others = Object.entries(settings).filter(
    ([key]) => !(OF_SERVER.test(key) && key.endsWith(`.${server}`)),
  );
  return Object.fromEntries(isOfStory ? [...others, [`role.${server}`, 'none']] : others);
}

/** The smallest id that is free. */
export function withNewServer(
  settings: Settings,
  members: readonly Member[],
  role: 'voter' | 'observer',
): Settings {
  let id = 1;
  while (members.some((member) => member.id === id)) id++;
  return { ...settings, [`role.${id}`]: role, [`start.${id}`]: '0s' };
}

const AFTER_LAST_START_S = 3;

const lastStartS = (settings: Settings): number =>
  Math.max(
    0,
    ...Object.entries(settings).flatMap(([key, value]) => {
      const us = key.startsWith('start.') ? readTime(value) : null;
      return typeof us === 'number' ? us / SECOND_US : [];
    }),
  );

const endAfterStarts = (settings: Settings): string =>
  `${Math.ceil(lastStartS(settings)) + AFTER_LAST_START_S}s`;

/**
 * @param before - The settings before the edit. An end that has followed from their starts goes with them.
 * @param untilUs - The end of the story as it was written.
 * @returns The settings with an end that leaves time after the last start.
 */
export function withTimeToElect(edited: Settings, before: Settings, untilUs: number): Settings {
  const { until, ...others } = edited;
  if (until !== undefined && until !== before['until']) return edited;
  const hasFollowed = lastStartS(before) > 0 && until === endAfterStarts(before);
  const endUs = until === undefined || hasFollowed ? untilUs : readTime(until);
  if (typeof endUs === 'number' && (lastStartS(edited) + 1) * SECOND_US > endUs)
    return { ...edited, until: endAfterStarts(edited) };
  return hasFollowed ? others : edited;
}

/** @returns The settings that no row shows, one `key=value` a line. */
export const otherSettingsText = (settings: Settings): string =>
  Object.entries(settings)
    .filter(([key]) => !OF_SERVER.test(key))
    .map(([key, value]) => `${key}=${value}`)
    .join('\n');

export function withOtherSettings(settings: Settings, text: string): Settings {
  const typed = text.split('\n').flatMap((line) => {
    const [key = '', ...value] = line.trim().split('=');
    return key === '' ? [] : [[key.trim(), value.join('=').trim()] as const];
  });
  return Object.fromEntries([...Object.entries(settings).filter(([key]) => OF_SERVER.test(key)), ...typed]);
}
