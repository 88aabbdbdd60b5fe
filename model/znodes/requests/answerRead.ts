/**
 * Answers from the tree of the server that the client is connected to.
 *
 * Source: `FinalRequestProcessor.processRequest`.
 */
import { type DataTree, znodeAt } from '../tree/dataTree.ts';
import { countBelow } from '../tree/subtree.ts';
import { type SessionId, statOf, type Znode } from '../tree/znode.ts';
import { hasWatch, rearm, unwatch, watch, watchLastingly } from '../watches/registration.ts';
import type { WatchEvent, Watches } from '../watches/watches.ts';
import type { ConnectionName } from '../watches/watchTable.ts';
import { isAllowed, permissions, withoutDigests } from './accessControl.ts';
import { childrenInOrder, ephemeralsInOrder } from './hashOrder.ts';
import { type Identity, userOf } from './identity.ts';
import type { ErrorCode } from './errorCode.ts';
import { type Answer, answer, type PartResult, refusal } from './reply.ts';
import type { PartRead, ReadRequest } from './request.ts';
import type { ServiceSettings } from './serviceRules.ts';

export interface Reader {
  readonly connection: ConnectionName;
  readonly session: SessionId;
  readonly ids: readonly Identity[];
}

export interface ReadAnswer extends Answer {
  readonly watches: Watches;
  /** What the client is sent before the reply: events that it missed between two connections. */
  readonly events: readonly WatchEvent[];
}

export function answerRead(
  tree: DataTree,
  watches: Watches,
  reader: Reader,
  request: ReadRequest,
  settings: ServiceSettings,
): ReadAnswer {
  return new Answering(tree, watches, reader, settings).answer(request);
}

class Answering {
  private readonly tree: DataTree;
  private readonly watches: Watches;
  private readonly reader: Reader;
  private readonly settings: ServiceSettings;

  constructor(tree: DataTree, watches: Watches, reader: Reader, settings: ServiceSettings) {
    this.tree = tree;
    this.watches = watches;
    this.reader = reader;
    this.settings = settings;
  }

  answer(request: ReadRequest): ReadAnswer {
    const { tree, watches, reader, settings } = this;
    const { connection } = reader;
    const { rules } = settings;
    const zxid = tree.lastZxid;
    switch (request.type) {
      case 'exists':
        return this.exists(request.path, request.watch);
      case 'getData':
      case 'getChildren':
      case 'getChildren2': {
        const { type, path } = request;
        const node = this.readable(path, permissions.read);
        if (typeof node === 'string') return this.plain(refusal(zxid, node));
        const table = type === 'getData' ? 'data' : 'child';
        const after = request.watch ? watch(watches, table, path, connection, 'standard', rules) : watches;
        const stat = type === 'getChildren' ? null : statOf(node);
        const body =
          type === 'getData'
            ? ({ type: 'data', data: node.data, stat: statOf(node) } as const)
            : ({ type: 'children', children: childrenInOrder(tree, path, node), stat } as const);
        return this.plain(answer(zxid, body), after);
      }
      case 'getACL':
        return this.plain(this.acl(request.path));
      case 'getAllChildrenNumber': {
        const node = this.readable(request.path, permissions.read);
        if (typeof node === 'string') return this.plain(refusal(zxid, node));
        return this.plain(answer(zxid, { type: 'number', number: countBelow(tree, request.path) }));
      }
      case 'getEphemerals':
        return this.plain(answer(zxid, { type: 'ephemerals', paths: this.ephemerals(request.prefix) }));
      case 'multiRead': {
        if (request.parts.length > (rules.multiReadPartsMax ?? Infinity))
          return this.plain(refusal(zxid, 'BADARGUMENTS'));
        const results = request.parts.map((part) => this.part(part));
        return this.plain(answer(zxid, { type: 'results', results }));
      }
      case 'addWatch': {
        const mode = (['persistent', 'recursive'] as const)[request.mode];
        if (mode === undefined) return this.plain(refusal(zxid, 'MARSHALLINGERROR'));
        const after = watchLastingly(watches, request.path, connection, mode, rules);
        return this.plain(answer(zxid, { type: 'watching' }), after);
      }
      case 'checkWatches': {
        const has = hasWatch(watches, request.path, connection, request.kind, rules);
        if (has === null) return this.plain(refusal(zxid, 'MARSHALLINGERROR'));
        return this.plain(has ? answer(zxid) : refusal(zxid, 'NOWATCHER'));
      }
      case 'removeWatches': {
        const after = unwatch(watches, request.path, connection, request.kind, rules);
        if (after === null) return this.plain(refusal(zxid, 'MARSHALLINGERROR'));
        return this.plain(after === watches ? refusal(zxid, 'NOWATCHER') : answer(zxid), after);
      }
      case 'setWatches':
      case 'setWatches2': {
        const armed = rearm(watches, tree, connection, request, rules);
        return { ...answer(zxid), ...armed, events: armed.events.filter(({ path }) => this.hearsOf(path)) };
      }
      case 'whoAmI': {
        const users = reader.ids.map((identity) => ({ scheme: identity.scheme, user: userOf(identity) }));
        return this.plain(answer(zxid, { type: 'who', users }));
      }
      case 'sync':
        return this.plain(answer(zxid, { type: 'path', path: request.path }));
      case 'ping':
        return this.plain(answer(zxid));
    }
  }

  private plain({ reply, closes }: Answer, watches = this.watches): ReadAnswer {
    return { reply, closes, watches, events: [] };
  }

  /** @param wanted - Permissions of which one is enough. */
  private readable(path: string, wanted: number): Znode | ErrorCode {
    const node = znodeAt(this.tree, path);
    if (node === undefined) return 'NONODE';
    return isAllowed(node.acl, wanted, this.reader.ids, this.settings) ? node : 'NOAUTH';
  }

  /** Whether the client is sent an event that it has missed. A deleted znode has no ACL to ask. */
  private hearsOf(path: string): boolean {
    return (
      this.settings.rules.missedEventsNeedRead !== true || this.readable(path, permissions.read) !== 'NOAUTH'
    );
  }

  /** The watch is set whether there is a znode or not: it may wait for the creation. */
  private exists(path: string, watched: boolean): ReadAnswer {
    const { tree, watches, reader, settings } = this;
    const zxid = tree.lastZxid;
    if (path.includes('\0')) return this.plain(refusal(zxid, 'BADARGUMENTS'));
    const node = znodeAt(tree, path);
    const needsRead = node !== undefined && settings.rules.existsNeedsRead;
    if (needsRead && !isAllowed(node.acl, permissions.read, reader.ids, settings))
      return this.plain(refusal(zxid, 'NOAUTH'));
    const after = watched
      ? watch(watches, 'data', path, reader.connection, 'standard', settings.rules)
      : watches;
    if (node === undefined) return this.plain(refusal(zxid, 'NONODE'), after);
    return this.plain(answer(zxid, { type: 'stat', stat: statOf(node) }), after);
  }

  private acl(path: string): Answer {
    const { tree, reader, settings } = this;
    const isOpen = !settings.rules.listsAreProtected;
    const node = isOpen
      ? (znodeAt(tree, path) ?? 'NONODE')
      : this.readable(path, permissions.read | permissions.admin);
    if (typeof node === 'string') return refusal(tree.lastZxid, node);
    const isAdmin = isOpen || isAllowed(node.acl, permissions.admin, reader.ids, settings);
    const acl = isAdmin ? node.acl : withoutDigests(node.acl);
    return answer(tree.lastZxid, { type: 'acl', acl, stat: statOf(node) });
  }

  private ephemerals(prefix: string | null): readonly string[] {
    const paths = ephemeralsInOrder(this.tree, this.reader.session);
    // Blank, for Java: nothing but spaces and control characters.
    const isAll = prefix === null || /^[\0-\x20]*\/?[\0-\x20]*$/.test(prefix);
    return isAll ? paths : paths.filter((path) => path.startsWith(prefix));
  }

  private part({ type, path }: PartRead): PartResult {
    const node = this.readable(path, permissions.read);
    if (typeof node === 'string') return { type: 'error', error: node };
    if (type === 'getData') return { type, data: node.data, stat: statOf(node) };
    return { type, children: childrenInOrder(this.tree, path, node) };
  }
}
