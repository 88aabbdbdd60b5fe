/** Values that several parts of a story have. */
import type { targetNames } from '../../../model/index.ts';
import type { expectedRoles, targetSpellings } from '../words/roles.ts';
import type { LocalText } from '../../text/language.ts';

/** A stretch of virtual time: `500us`, `20ms`, `1.5s`, `2m`, `0s`. */
export type Time = string;

/** One text for both languages, or one each. */
export type Text = string | LocalText;

/** A server by id, or by what it is when the step happens. */
export type AuthoredTarget =
  number | (typeof targetNames)[number] | 'the rest' | keyof typeof targetSpellings;

/** In an expectation: all `running` servers, or those with a role at that time. */
export type AuthoredGroup = 'running' | (typeof expectedRoles)[number];

/** `2ms` always, `1ms..3ms` evenly, or one of the skewed distributions. */
export type AuthoredLatency =
  | Time
  | { readonly exponential: Time; readonly atLeast?: Time }
  | { readonly heavyTailed: Time }
  | { readonly bimodal: { readonly fast: Time; readonly slow: Time; readonly slowPercent: number } };

/** One or several. */
export type AuthoredTargets = AuthoredTarget | readonly AuthoredTarget[] | 'all';

/** Something on a disk: a record of the log, counted from its end (0 is the last), an epoch file, or a snapshot. */
export type AuthoredDiskPlace =
  | { readonly record: number }
  | { readonly cell: 'currentEpoch' | 'acceptedEpoch' | 'updatingEpoch' }
  | { readonly file: string };

/** A message on its way: its type, and fields that it must have. */
export interface AuthoredMessage {
  readonly type: string;
  readonly [field: string]: string | number | boolean | null | undefined;
}
