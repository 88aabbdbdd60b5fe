/** The tree as a client without further identities reads it, znode by znode, and who watches what. */
import type { Standalone } from './standalone.ts';
import { type ReplyFields, replyFieldsOf } from './replyFields.ts';

/** The client that reads: its session takes one zxid, and one when it ends. */
const READER = 'dump';

export function dumpOf(server: Standalone): ReplyFields {
  const watches = [...server.watches.data.byPath].map(([path, watchers]) => [path, watchers.keys()]);
  server.open(READER, 30_000);
  const tree = readBelow(server, '/');
  server.serve(READER, { type: 'closeSession' });
  return { tree, watches };
}

/** Depth first, children by name. What lies below a znode that may not be read is not found. A path may have thousands of levels. */
function readBelow(server: Standalone, top: string): readonly ReplyFields[] {
  const found: ReplyFields[] = [];
  const waiting = [top];
  for (let path = waiting.pop(); path !== undefined; path = waiting.pop()) {
    const { reply } = server.serve(READER, { type: 'getData', path, watch: false });
    const list = server.serve(READER, { type: 'getACL', path }).reply;
    const children = server.serve(READER, { type: 'getChildren', path, watch: false }).reply?.body;
    const { data = null, stat = null } = replyFieldsOf(reply?.body ?? null);
    const { acl = null } = replyFieldsOf(list?.body ?? null);
    found.push({ path, err: reply?.error, data, acl, stat });
    const names = children?.type === 'children' ? children.children : [];
    const prefix = path === '/' ? '' : path;
    waiting.push(...names.map((name) => `${prefix}/${name}`).toReversed());
  }
  return found;
}
