/** `maxClientCnxns` for connections from outside. Without that setting or a `zoo.cfg`, each is accepted, as tests with many clients in one process need. */
import { CONNECTIONS_BY_DEFAULT, isOneTooMany } from '../../model/server/sessions/limits.ts';

export type ConnectionNews =
  | {
      readonly kind: 'limit';
      readonly server: number;
      readonly what: 'connection';
      readonly size: number;
      readonly max: number;
    }
  /** Once: ZooKeeper's default would have refused this connection. */
  | { readonly kind: 'manyConnections'; readonly server: number; readonly max: number };

export class ConnectionLimit {
  /** The server and address of each connection that may still be open. */
  private readonly origins = new Map<number, string>();
  private readonly isOpen: (connection: number) => boolean;
  private readonly onNews: (news: ConnectionNews) => void;
  private hasWarned = false;

  constructor(isOpen: (connection: number) => boolean, onNews: (news: ConnectionNews) => void) {
    this.isOpen = isOpen;
    this.onNews = onNews;
  }

  /** @param max - Null: not set. */
  accepts(connection: number, server: number, address: string, max: number | null): boolean {
    if (max === null ? this.hasWarned : max <= 0) return true;
    const origin = `${server} ${address}`;
    let open = 0;
    for (const [other, from] of this.origins) {
      if (!this.isOpen(other)) this.origins.delete(other);
      else if (from === origin) open++;
    }
    this.origins.set(connection, origin);
    if (!isOneTooMany(open, max ?? CONNECTIONS_BY_DEFAULT)) return true;
    this.hasWarned = true;
    this.onNews(
      max === null
        ? { kind: 'manyConnections', server, max: CONNECTIONS_BY_DEFAULT }
        : { kind: 'limit', server, what: 'connection', size: open + 1, max },
    );
    return max === null;
  }
}
