/** What became of a client, or of its last request. */
import { clientStanding, type ClientView } from './clientView.ts';

export type ClientOutcome = 'idle' | 'waits' | 'answered' | 'failed' | 'expired' | 'paused' | 'dead';

export function outcomeOf(client: ClientView): ClientOutcome {
  const { condition, last, waiting } = client;
  if (condition !== 'running') return condition;
  if (clientStanding(client) === 'expired') return 'expired';
  if (waiting.length > 0) return 'waits';
  if (last === null) return 'idle';
  switch (last.outcome.kind) {
    case 'waits':
    case 'answered':
      return last.outcome.kind;
    case 'replied':
      return last.outcome.reply.error === 'OK' ? 'answered' : 'failed';
    default:
      return 'failed';
  }
}
