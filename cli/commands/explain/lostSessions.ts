/** Prints why clients of a recorded run lost their sessions. */
import { moment } from '../../../scenarios/text/format.ts';
import type { LossReason, LostSession } from '../../../search/explain/lostSessions.ts';
import type { Context } from '../../terminal/context.ts';
import { outputLines } from '../../output/outputLine.ts';
import type { Paint } from '../../terminal/paint.ts';
import { unbroken, wrap } from '../../terminal/width.ts';
import { explainMessage } from './texts.ts';

/** The last ones are those that ended a test. */
const SESSIONS_MAX = 5;

export function lostSessionLines(
  lost: readonly LostSession[],
  columns: number,
  context: Context,
  paint: Paint,
): readonly string[] {
  const shown = lost.slice(-SESSIONS_MAX);
  const left = lost.length - shown.length;
  return [
    ...(left === 0 ? [] : [context.text(explainMessage('lost.earlier', { count: left })), '']),
    ...shown.flatMap(({ session, atUs, why, lines, wereAllDown }, index) => [
      ...(index === 0 ? [] : ['']),
      paint.bold(context.text(explainMessage('lost.session', { session, at: unbroken(moment(atUs)) }))),
      ...wrap(reasonText(why, context), columns),
      ...(wereAllDown === true ? wrap(context.text(explainMessage('lost.allDown')), columns) : []),
      ...(lines.length === 0 ? [] : ['']),
      ...lines.flatMap((line) => outputLines(line, columns, context, paint)),
    ]),
  ];
}

function reasonText(why: LossReason, context: Context): string {
  switch (why.kind) {
    case 'expired':
      return context.text(explainMessage('lost.expired'));
    case 'left': {
      const { sinceUs, timeoutMs } = why;
      return context.text(explainMessage('lost.left', { since: unbroken(moment(sinceUs)), timeoutMs }));
    }
    case 'silent': {
      const { sinceUs, timeoutMs, tickedUs } = why;
      const params = { since: unbroken(moment(sinceUs)), timeoutMs, tickedUs };
      return context.text(explainMessage('lost.silent', params));
    }
    case 'unheard': {
      const { leader, server, timeoutMs } = why;
      return context.text(explainMessage('lost.unheard', { leader, server, timeoutMs }));
    }
  }
}
