/** One client below a path of its own, which asks what only one answer is right for. */
import type { Reply } from '../../../model/index.ts';
import type { RequestedAcl } from '../../../model/znodes/requests/request.ts';
import { bytesOf } from '../../../model/znodes/wire/utf8.ts';
import { equalValues } from '../../../sim/index.ts';
import type { Session } from '../../session/session.ts';
import type { ConnectOptions, ProgramClient } from '../programClient.ts';
import { ProgramZooKeeper } from '../programZooKeeper.ts';

export type Asked = Parameters<Session['ask']>[0];

export const OPEN = [{ perms: 31, scheme: 'world', id: 'anyone' }] as const;

export const create = (path: string, flags = 0, acl: readonly RequestedAcl[] | null = OPEN) =>
  ({ type: 'create', path, data: '', acl, flags }) as const;

export const createTtl = (path: string, flags: number, ttlMs: number) =>
  ({ ...create(path, flags), type: 'createTTL', ttlMs }) as const;

export const setData = (path: string, data = '') =>
  ({ type: 'setData', path, data: bytesOf(data), version: -1 }) as const;

export const remove = (path: string) => ({ type: 'delete', path, version: -1 }) as const;

export const getData = (path: string) => ({ type: 'getData', path, watch: false }) as const;

/** A fault has come between, so what the znodes are like is no longer known. */
export class Interrupted extends Error {}

/** Any request can end like this. */
const OF_FAULTS = ['CONNECTIONLOSS', 'SESSIONEXPIRED', 'SESSIONMOVED', 'RECONFIGINPROGRESS'];

export class Examination {
  readonly root: string;
  private readonly client: ProgramClient;
  private readonly zk: ProgramZooKeeper;

  private constructor(client: ProgramClient, zk: ProgramZooKeeper, root: string) {
    this.client = client;
    this.zk = zk;
    this.root = root;
  }

  static async begin(
    client: ProgramClient,
    root: string,
    options: ConnectOptions = {},
  ): Promise<Examination> {
    return new Examination(
      client,
      await client.connect({ timeout: 20_000, readOnly: false, ...options }),
      root,
    );
  }

  get isConnected(): boolean {
    return this.zk.state === 'CONNECTED';
  }

  /** @returns Another session, which sees all that this one has written. */
  async another(): Promise<Examination> {
    const other = await Examination.begin(this.client, this.root);
    await other.expect({ type: 'sync', path: '/' });
    return other;
  }

  sleep(ms: number): Promise<void> {
    return this.zk.sleep(ms);
  }

  /** @returns The error of a multi is that of the part that has failed. @throws Interrupted */
  async ask(request: Asked): Promise<{ readonly error: string; readonly body: Reply['body'] }> {
    const outcome = await ProgramZooKeeper.sessionOf(this.zk).ask(request);
    const { error, body } = typeof outcome === 'string' ? { error: outcome, body: null } : outcome;
    const parts = request.type === 'multi' && body?.type === 'results' ? body.results : [];
    const [first = error] = parts.flatMap((part) =>
      part.type === 'error' && part.error !== 'OK' ? [part.error] : [],
    );
    if (OF_FAULTS.includes(first)) throw new Interrupted();
    return { error: first, body };
  }

  /** @throws Error if the request ends in another way. */
  async expect(request: Asked, error = 'OK'): Promise<Reply['body']> {
    const { error: found, body } = await this.ask(request);
    requireEqual(JSON.stringify(request), found, error);
    return body;
  }
}

export function requireEqual(what: string, found: unknown, expected: unknown): void {
  if (!equalValues(found, expected))
    throw new Error(`${JSON.stringify(found)} instead of ${JSON.stringify(expected)} for ${what}`);
}
