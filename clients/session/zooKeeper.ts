/** The operations of a client, each with its answer or a `KeeperError`. Source: `org.apache.zookeeper.ZooKeeper`. */
import {
  type Acl,
  type Bytes,
  type PartRequest,
  pathMistake,
  type Reply,
  type ReplyBody,
  sequentialPathMistake,
  type Stat,
} from '../../model/index.ts';
import { Chroot } from './chroot.ts';
import { type ClientError, Session, type SessionEvent, type SessionOptions } from './session.ts';
import type { Surroundings } from '../host/surroundings.ts';

/** What a server refused, or what prevented an answer. */
export class KeeperError extends Error {
  override readonly name = 'KeeperError';
  readonly code: ClientError;
  readonly path: string | null;

  constructor(code: ClientError, path: string | null) {
    super(code);
    this.code = code;
    this.path = path;
  }
}

/** No client sends such a path. */
export class PathError extends Error {
  override readonly name = 'PathError';
}

type Asked = Parameters<Session['ask']>[0];
type BodyOf<Type extends ReplyBody['type']> = Extract<ReplyBody, { readonly type: Type }>;

/** How a znode is created, as its number on the wire. Source: `CreateMode`. */
const createModes = {
  persistent: 0,
  ephemeral: 1,
  sequential: 2,
  ephemeralSequential: 3,
  container: 4,
  ttl: 5,
  ttlSequential: 6,
} as const;

export interface Creation {
  readonly path: string;
  readonly data: Bytes | null;
  readonly acl: readonly Acl[];
  readonly mode: keyof typeof createModes;
  readonly ttlMs: number;
}

export interface ZooKeeperOptions extends SessionOptions {
  /** What the client has for its root; `/` for all. */
  readonly root: string;
}

export class ZooKeeper {
  readonly session: Session;
  private readonly chroot: Chroot;

  constructor(surroundings: Surroundings, { root, onEvent, ...options }: ZooKeeperOptions) {
    const chroot = new Chroot(root);
    const hear = (event: SessionEvent): void =>
      onEvent('path' in event ? { ...event, path: chroot.outer(event.path) } : event);
    this.chroot = chroot;
    this.session = new Session(surroundings, { ...options, onEvent: hear });
  }

  /** @returns The path of the new znode, with its number if it has one. */
  async create({ path, data, acl, mode, ttlMs }: Creation): Promise<string> {
    const isSequential = mode.toLowerCase().endsWith('sequential');
    const mistake = isSequential ? sequentialPathMistake(path) : pathMistake(path);
    if (mistake !== null) throw new PathError(mistake);
    refuseEmpty(acl, path);
    const common = { path, data, acl, flags: createModes[mode] };
    const request: Asked =
      mode === 'ttl' || mode === 'ttlSequential'
        ? { type: 'createTTL', ...common, ttlMs }
        : { type: mode === 'container' ? 'createContainer' : 'create', ...common };
    const body = await this.answer(request, path);
    return body !== null && 'path' in body ? this.chroot.outer(body.path) : path;
  }

  async delete(path: string, version: number): Promise<void> {
    await this.answer({ type: 'delete', path: valid(path), version }, path);
  }

  /**
   * Does all of them in one transaction, or none.
   *
   * @returns For each, the path of a new znode, the stat after new data, or null.
   * @throws KeeperError about the one that failed.
   */
  async multi(parts: readonly PartRequest[]): Promise<readonly (string | Stat | null)[]> {
    for (const part of parts) {
      const isSequential =
        'flags' in part &&
        (part.flags === createModes.sequential || part.flags === createModes.ephemeralSequential);
      valid(isSequential ? `${part.path}0` : part.path);
    }
    const { results } = await this.expect('results', { type: 'multi', parts }, null);
    for (const [index, result] of results.entries()) {
      // Those before the one that failed have no error, those after it have this one.
      if (result.type !== 'error' || result.error === 'OK' || result.error === 'RUNTIMEINCONSISTENCY')
        continue;
      throw new KeeperError(result.error, parts[index]?.path ?? null);
    }
    return results.map((result) => {
      if ('path' in result) return this.chroot.outer(result.path);
      return 'stat' in result ? result.stat : null;
    });
  }

  async getData(path: string, watch = false): Promise<Omit<BodyOf<'data'>, 'type'>> {
    return await this.expect('data', { type: 'getData', path: valid(path), watch }, path);
  }

  /** @returns The configuration of the ensemble, whatever the root of this client. */
  async getConfig(watch: boolean): Promise<Omit<BodyOf<'data'>, 'type'>> {
    const path = '/zookeeper/config';
    const outcome = await this.session.ask({ type: 'getData', path, watch });
    return bodyOf('data', outcome, path);
  }

  /** Changes the members of the ensemble. @returns The new configuration. */
  async reconfigure(
    change: Omit<Extract<Asked, { type: 'reconfig' }>, 'type'>,
  ): Promise<Omit<BodyOf<'data'>, 'type'>> {
    return await this.expect('data', { type: 'reconfig', ...change }, null);
  }

  async setData(path: string, data: Bytes | null, version: number): Promise<Stat> {
    const { stat } = await this.expect('stat', { type: 'setData', path: valid(path), data, version }, path);
    return stat;
  }

  /** @returns Null where there is no such znode. */
  async exists(path: string, watch = false): Promise<Stat | null> {
    try {
      const { stat } = await this.expect('stat', { type: 'exists', path: valid(path), watch }, path);
      return stat;
    } catch (error) {
      if (error instanceof KeeperError && error.code === 'NONODE') return null;
      throw error;
    }
  }

  /** @returns Their names, sorted as zkCli does. */
  async getChildren(path: string, watch = false): ReturnType<ZooKeeper['getUnsortedChildren']> {
    const { names, stat } = await this.getUnsortedChildren(path, watch);
    return { names: names.toSorted(byUnit), stat };
  }

  async getUnsortedChildren(
    path: string,
    watch = false,
  ): Promise<{ readonly names: readonly string[]; readonly stat: Stat | null }> {
    const { children, stat } = await this.expect(
      'children',
      { type: 'getChildren2', path: valid(path), watch },
      path,
    );
    return { names: children, stat };
  }

  async getAcl(path: string): Promise<Omit<BodyOf<'acl'>, 'type'>> {
    return await this.expect('acl', { type: 'getACL', path: valid(path) }, path);
  }

  async setAcl(path: string, acl: readonly Acl[], version: number): Promise<Stat> {
    refuseEmpty(acl, path);
    const { stat } = await this.expect('stat', { type: 'setACL', path: valid(path), acl, version }, path);
    return stat;
  }

  async sync(path: string): Promise<void> {
    await this.answer({ type: 'sync', path: valid(path) }, path);
  }

  async addAuth(scheme: string, auth: Bytes | null): Promise<void> {
    await this.answer({ type: 'auth', scheme, auth }, null);
  }

  async whoAmI(): Promise<BodyOf<'who'>['users']> {
    return (await this.expect('who', { type: 'whoAmI' }, null)).users;
  }

  /** @returns Those of this session. */
  async getEphemerals(prefix: string): Promise<readonly string[]> {
    const { paths } = await this.expect(
      'ephemerals',
      { type: 'getEphemerals', prefix: valid(prefix) },
      prefix,
    );
    return paths.map((path) => this.chroot.outer(path));
  }

  /** @returns How many znodes are below it, at any depth. */
  async countBelow(path: string): Promise<number> {
    return (await this.expect('number', { type: 'getAllChildrenNumber', path: valid(path) }, path)).number;
  }

  async addWatch(path: string, mode: 'persistent' | 'recursive'): Promise<void> {
    await this.answer({ type: 'addWatch', path: valid(path), mode: mode === 'persistent' ? 0 : 1 }, path);
  }

  /** @param kind - 1: children; 2: data; 3: any; 4: persistent; 5: persistent and recursive. */
  async removeWatches(path: string, kind: number, isLocalEnough: boolean): Promise<void> {
    try {
      await this.answer({ type: 'removeWatches', path: valid(path), kind }, path);
    } catch (error) {
      const isLost = error instanceof KeeperError && error.code === 'CONNECTIONLOSS';
      if (!isLost || !isLocalEnough) throw error;
      this.session.forgetWatches(this.chroot.inner(path), kind);
    }
  }

  private async expect<Type extends ReplyBody['type']>(
    type: Type,
    request: Asked,
    path: string | null,
  ): Promise<BodyOf<Type>> {
    return bodyOf(type, await this.session.ask(this.chroot.request(request)), path);
  }

  private async answer(request: Asked, path: string | null): Promise<ReplyBody | null> {
    return answered(await this.session.ask(this.chroot.request(request)), path);
  }
}

/** @throws KeeperError with the path as the user wrote it. */
function answered(outcome: Reply | ClientError, path: string | null): ReplyBody | null {
  if (typeof outcome === 'string') throw new KeeperError(outcome, path);
  if (outcome.error !== 'OK') throw new KeeperError(outcome.error, path);
  return outcome.body;
}

function bodyOf<Type extends ReplyBody['type']>(
  type: Type,
  outcome: Reply | ClientError,
  path: string | null,
): BodyOf<Type> {
  const body = answered(outcome, path);
  if (body === null || body.type !== type) throw new KeeperError('MARSHALLINGERROR', path);
  return body as BodyOf<Type>;
}

/** @throws PathError where a client would refuse the path. */
function valid(path: string): string {
  const mistake = pathMistake(path);
  if (mistake !== null) throw new PathError(mistake);
  return path;
}

/** A client does not send such a list. */
function refuseEmpty(acl: readonly Acl[], path: string): void {
  if (acl.length === 0) throw new KeeperError('INVALIDACL', path);
}

/** As Java compares texts. */
const byUnit = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0);
