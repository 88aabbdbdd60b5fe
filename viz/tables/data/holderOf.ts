/** Whose a session is: the client may have lost it, or may be dead, while the session lives on. */
import type { ProcessId } from '../../../sim/index.ts';
import type { ClientView } from '../../trace/clientView.ts';

interface Holder {
  readonly id: ProcessId;
  /** As the story calls it; null: it has only a number. */
  readonly name: string | null;
}

export function holderOf(clients: readonly ClientView[], session: string): Holder | null {
  const client = clients.find(({ sessionIds }) => sessionIds.includes(session));
  if (client === undefined) return null;
  const { id, label } = client;
  return { id, name: typeof label === 'string' ? label : null };
}
