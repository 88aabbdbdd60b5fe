/**
 * The hash of a data tree: the sum of the hashes of all its entries, so that a write costs what its own entries cost, and the order of
 * writes leaves no trace. Servers with equal trees have equal hashes.
 *
 * Source: `DigestCalculator`, which leaves out everything below `/zookeeper/quota`.
 */
import { Digest } from '../../../sim/index.ts';
import type { HashWords } from './hashWords.ts';
import { isQuotaStats } from './quotaPaths.ts';
import type { Znode } from './znode.ts';

/** @returns The part of a znode's hash that its children do not change: there may be a megabyte of data. */
export function contentHashOf(
  path: string,
  { data, acl, lifetime }: Pick<Znode, 'data' | 'acl' | 'lifetime'>,
): HashWords {
  const digest = new Digest();
  digest.text(path);
  // Each server counts by itself what is below a quota, and counts again when it loads a snapshot.
  digest.value(isQuotaStats(path) ? null : data);
  digest.word(acl.length);
  for (const { perms, scheme, id } of acl) {
    digest.word(perms);
    digest.text(scheme);
    digest.text(id);
  }
  digest.value(lifetime);
  return digest.lanes();
}

export function znodeHash(node: Znode): HashWords {
  const digest = new Digest(node.contentHash[0], node.contentHash[1]);
  digest.integer(node.czxid);
  digest.integer(node.mzxid);
  digest.integer(node.pzxid);
  digest.integer(node.ctimeMs);
  digest.integer(node.mtimeMs);
  digest.word(node.version);
  digest.word(node.aversion);
  digest.word(node.creations);
  digest.word(node.children.size);
  return digest.lanes();
}

export function sessionHash(session: string, timeoutMs: number): HashWords {
  const digest = new Digest();
  digest.text(session);
  digest.integer(timeoutMs);
  return digest.lanes();
}
