/** The watches of a server, and what fires them. Source: the calls of `triggerWatch` in `DataTree`, `ServerCnxn.process`. */
import { isAllowed, permissions } from '../requests/accessControl.ts';
import type { Identity } from '../requests/identity.ts';
import type { ServiceSettings } from '../requests/serviceRules.ts';
import type { Application, Change } from '../tree/applyTransaction.ts';
import { parentOf } from '../tree/dataTree.ts';
import type { Acl } from '../tree/znode.ts';
import type { Zxid } from '../../zxid.ts';
import {
  type ConnectionName,
  emptyTable,
  trigger,
  type WatchTable,
  withoutConnection,
} from './watchTable.ts';

export interface Watches {
  readonly data: WatchTable;
  readonly child: WatchTable;
}

export interface WatchEvent {
  readonly type: 'NodeCreated' | 'NodeDeleted' | 'NodeDataChanged' | 'NodeChildrenChanged';
  readonly path: string;
  /** In the header: of the transaction, or −1 for `NO_ZXID`. */
  readonly zxid: Zxid;
}

/** The header of an event that has no transaction, and of every event before 3.9.0. */
export const NO_ZXID: Zxid = -1;

export interface Delivery {
  readonly connection: ConnectionName;
  readonly event: WatchEvent;
}

/** The connections: releases that check whether a connection may read the znode of an event need its identities. */
export interface Audience {
  readonly settings: ServiceSettings;
  readonly idsOf: (connection: ConnectionName) => readonly Identity[];
}

export const noWatches: Watches = { data: emptyTable, child: emptyTable };

export const withoutWatcher = ({ data, child }: Watches, connection: ConnectionName): Watches => ({
  data: withoutConnection(data, connection),
  child: withoutConnection(child, connection),
});

/** @returns What to send, in this order and before the reply to the write; and the watches that are left. A watch whose event may not be sent is removed too. */
export function fire(
  watches: Watches,
  { changes, tree }: Application,
  audience: Audience,
): { readonly watches: Watches; readonly deliveries: readonly Delivery[] } {
  const firing = new Firing(watches, tree.lastZxid, audience);
  for (const change of changes) firing.fire(change);
  return { watches: firing.watches, deliveries: firing.deliveries };
}

class Firing {
  readonly deliveries: Delivery[] = [];
  watches: Watches;
  private readonly zxid: Zxid;
  private readonly audience: Audience;

  constructor(watches: Watches, zxid: Zxid, audience: Audience) {
    this.watches = watches;
    this.zxid = audience.settings.rules.eventsHaveZxid ? zxid : NO_ZXID;
    this.audience = audience;
  }

  fire(change: Change): void {
    const { type, path, acl } = change;
    const triggered = this.trigger('data', path, 'itself');
    if (type === 'dataChanged') return this.tell(triggered, 'NodeDataChanged', path, acl);
    this.tell(triggered, type === 'created' ? 'NodeCreated' : 'NodeDeleted', path, acl);
    if (type === 'deleted') {
      const others = this.trigger('child', path, 'itself').filter((one) => !triggered.includes(one));
      this.tell(others, 'NodeDeleted', path, acl);
    }
    const parentPath = parentOf(path) || '/';
    this.tell(
      this.trigger('child', parentPath, 'children'),
      'NodeChildrenChanged',
      parentPath,
      change.parentAcl,
    );
  }

  private trigger(
    name: keyof Watches,
    path: string,
    changed: 'itself' | 'children',
  ): readonly ConnectionName[] {
    const { table, watchers } = trigger(this.watches[name], path, changed);
    if (table !== this.watches[name]) this.watches = { ...this.watches, [name]: table };
    return watchers;
  }

  private tell(
    connections: readonly ConnectionName[],
    type: WatchEvent['type'],
    path: string,
    acl: readonly Acl[],
  ): void {
    const { settings, idsOf } = this.audience;
    for (const connection of connections) {
      const mayHear =
        !settings.rules.eventsNeedRead || isAllowed(acl, permissions.read, idsOf(connection), settings);
      if (mayHear) this.deliveries.push({ connection, event: { type, path, zxid: this.zxid } });
    }
  }
}
