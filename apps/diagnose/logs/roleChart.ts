/** The roles that logs show, as plain data for the page and for a link to it. */
import { packed, unpacked } from '../../../scenarios/story/link/packed.ts';
import * as is from '../../../scenarios/story/shape/typed.ts';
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
  return is.fits(CHART, value) ? value : null;
}

const few = <Item>(of: is.Typed<Item>) => is.listOf(of, 0, CHART_ITEMS_MAX);
const time = is.number(-TIME_MAX / 2, TIME_MAX / 2);
const bar = is.object({ role: is.word(...chartRoles), from: time, to: time });
const CHART = is.object(
  {
    fromAt: time,
    lastedMs: time,
    verdict: is.inBothLanguages,
    tracks: few(is.object({ name: is.text, bars: few(bar) })),
    outages: few(is.object({ from: time, to: time })),
    sentences: few(is.inBothLanguages),
  },
  { advice: few(is.inBothLanguages), zeroAt: time },
);
