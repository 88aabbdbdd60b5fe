/** A client can have a path of the servers for its root: `zk1:2181/kafka`. Source: `ZooKeeper.prependChroot`, `ChrootPaths`. */
import type { ServiceRequest } from '../../model/index.ts';

export class Chroot {
  /** Empty for the root of the servers. */
  private readonly root: string;

  constructor(root: string) {
    this.root = root === '/' ? '' : root;
  }

  /** @returns The path as servers know it. */
  inner(path: string): string {
    return path === '/' && this.root !== '' ? this.root : this.root + path;
  }

  /** @returns The path as the user knows it. */
  outer(path: string): string {
    if (this.root === '' || !`${path}/`.startsWith(`${this.root}/`)) return path;
    return path.slice(this.root.length) || '/';
  }

  request<Asked extends ServiceRequest>(request: Asked): Asked {
    if (this.root === '') return request;
    if ('path' in request) return { ...request, path: this.inner(request.path) };
    if ('prefix' in request) return { ...request, prefix: this.inner(request.prefix ?? '/') };
    if ('parts' in request)
      return { ...request, parts: request.parts.map((part) => ({ ...part, path: this.inner(part.path) })) };
    return request;
  }
}
