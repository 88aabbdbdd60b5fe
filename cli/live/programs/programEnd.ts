/** Says how a run of a program ended. */
import { moment } from '../../../scenarios/index.ts';
import type { Context } from '../../terminal/context.ts';
import { lineIn } from './outsideWaits.ts';
import type { Program } from './loadProgram.ts';
import type { Played, ProgramEnd } from './playProgram.ts';
import { errorText } from './readProgram.ts';
import { oneLine } from '../../terminal/oneLine.ts';

export function endText(program: Program, { end, atUs }: Played<ProgramEnd>, context: Context): string {
  const at = moment(atUs);
  switch (end.type) {
    case 'finished':
      return context.text({ id: 'program.finished', params: { at } });
    case 'endless':
      return context.text({ id: 'program.endless', params: { at } });
    case 'failed': {
      const params = {
        at,
        why: oneLine(errorText(end.error, context.language)),
        place: placeOf(program, end.error),
      };
      return context.text({ id: 'program.failed', params });
    }
  }
}

/** @returns Line and column in the program from which an error comes, such as `12:3`; null if it comes from elsewhere. */
export const placeOf = ({ path }: Program, error: unknown): string | null =>
  error instanceof Error ? lineIn(path, (error.stack ?? '').replaceAll('at async ', 'at ')) : null;
