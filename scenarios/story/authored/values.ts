/** Values that several parts of a story have. */
import type { targetNames } from '../../../model/index.ts';
import type { LocalText } from '../../text/language.ts';

/** A stretch of virtual time: `500us`, `20ms`, `1.5s`, `2m`, `0s`. */
export type Time = string;

/** One text for both languages, or one each. */
export type Text = string | LocalText;

/** A server by id, or by what it is when the step happens. */
export type AuthoredTarget = number | (typeof targetNames)[number];

/** `2ms` always, `1ms..3ms` evenly, or one of the skewed distributions. */
export type AuthoredLatency =
  | Time
  | { readonly exponential: Time; readonly atLeast?: Time }
  | { readonly heavyTailed: Time }
  | { readonly bimodal: { readonly fast: Time; readonly slow: Time; readonly slowPercent: number } };
