/** The roles that logs show, as plain data for the page and for a link to it. */
import { packed, unpacked } from '../../../scenarios/story/link/packed.ts';
import type { Texts } from './statement.ts';

export const chartRoles = ['looking', 'leading', 'following', 'observing'] as const;

/** Times are milliseconds since the beginning of the chart. */
export interface RoleBar {
  readonly role: (typeof chartRoles)[number];
  readonly from: number;
  readonly to: number;
}

export interface RoleChart {
  /** By the clock of the logs, as if that were UTC. */
  readonly fromAt: number;
  readonly lastedMs: number;
  readonly verdict: Texts;
  /** The name is the server's id, or its file. */
  readonly tracks: readonly { readonly name: string; readonly bars: readonly RoleBar[] }[];
  readonly outages: readonly { readonly from: number; readonly to: number }[];
  /** The statements of the report, each with its lines. In links of 0.2.0 they end with the advice. */
  readonly sentences: readonly Texts[];
  readonly advice?: readonly Texts[];
  /** The time at which the story that was derived from the logs begins, if the link has one. */
  readonly zeroAt?: number;
}

export const CHART_ITEMS_MAX = 200;

/** The last time that a `Date` can hold. */
const TIME_MAX = 8.64e15;

export const chartToLink = (chart: RoleChart): string => packed(chart);

/** @returns Null if `chartToLink` did not write it. */
export function chartFromLink(link: string): RoleChart | null {
  const value = unpacked(link);
  // Each field has just been checked.
  return isChart(value) ? (value as RoleChart) : null;
}

type Check = (value: unknown) => boolean;

const isText: Check = (value) => typeof value === 'string';
const isTime: Check = (value) => typeof value === 'number' && Math.abs(value) <= TIME_MAX / 2;
const listOf =
  (check: Check): Check =>
  (value) =>
    Array.isArray(value) && value.length <= CHART_ITEMS_MAX && value.every(check);
const objectOf =
  (fields: Readonly<Record<string, Check>>): Check =>
  (value) =>
    typeof value === 'object' &&
    value !== null &&
    Object.entries(fields).every(([key, check]) => check(Reflect.get(value, key)));

const isTexts = objectOf({ en: isText, 'zh-CN': isText });
const span = { from: isTime, to: isTime };
const isBar = objectOf({ ...span, role: (value) => chartRoles.some((role) => role === value) });
const isChart = objectOf({
  fromAt: isTime,
  lastedMs: isTime,
  verdict: isTexts,
  tracks: listOf(objectOf({ name: isText, bars: listOf(isBar) })),
  outages: listOf(objectOf(span)),
  sentences: listOf(isTexts),
  advice: (value) => value === undefined || listOf(isTexts)(value),
  zeroAt: (value) => value === undefined || isTime(value),
});
