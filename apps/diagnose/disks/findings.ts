/** Something about the files of a server, with its effect on a start. */
import type { Zxid } from '../../../model/index.ts';
import type { LocalText } from '../../../scenarios/text/language.ts';

/**
 * `fatal`: the server refuses to start. `lossy`: it starts without transactions that it once had. `uncertain`: the files do not show
 * what it would do. `survived`: it starts in spite of the damage. `harmless`: no damage, but worth a note.
 */
export type Effect = 'fatal' | 'lossy' | 'uncertain' | 'survived' | 'harmless';

export interface DiskFinding extends Required<LocalText> {
  readonly file: string;
  readonly effect: Effect;
  /** How to repair it. All that is fatal has one. */
  readonly remedy?: Required<LocalText>;
}

export const found = (
  file: string,
  effect: Exclude<Effect, 'fatal'>,
  texts: Required<LocalText>,
): DiskFinding => ({
  file,
  effect,
  ...texts,
});

export const fatal = (
  file: string,
  texts: Required<LocalText>,
  remedy: Required<LocalText>,
): DiskFinding => ({
  file,
  effect: 'fatal',
  ...texts,
  remedy,
});

export const hasEffect = (findings: readonly DiskFinding[], ...effects: readonly Effect[]): boolean =>
  findings.some(({ effect }) => effects.includes(effect));

export const hex = (zxid: Zxid): string => `0x${zxid.toString(16)}`;
