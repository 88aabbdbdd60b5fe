/** Requests through preparation and application, as one server without a quorum takes them. */
import type { Identity } from '../../../model/znodes/requests/identity.ts';
import { FRAME_BYTES_MAX } from '../../../model/configuration/processSettings.ts';
import { nothingOutstanding, type Outstanding } from '../../../model/znodes/requests/outstanding.ts';
import { prepare } from '../../../model/znodes/requests/prepare.ts';
import type { CreateRequest, PartRequest, WriteRequest } from '../../../model/znodes/requests/request.ts';
import type { Release } from '../../../model/release.ts';
import { serviceRulesOf, type ServiceSettings } from '../../../model/znodes/requests/serviceRules.ts';
import { type Application, applyTransaction } from '../../../model/znodes/tree/applyTransaction.ts';
import { type DataTree, emptyTree } from '../../../model/znodes/tree/dataTree.ts';
import type { Transaction } from '../../../model/znodes/tree/transaction.ts';
import type { Acl } from '../../../model/znodes/tree/znode.ts';

export const everyone: readonly Acl[] = [{ perms: 31, scheme: 'world', id: 'anyone' }];

export const defaultSettings = (release: Release): ServiceSettings => ({
  rules: serviceRulesOf(release),
  extendedTypes: false,
  enforceQuota: false,
  skipAcl: false,
  superDigest: null,
  reconfigEnabled: false,
  frameBytesMax: FRAME_BYTES_MAX,
});

export const settings: ServiceSettings = { ...defaultSettings('3.9.5'), extendedTypes: true };

/** @returns A request for a persistent znode, unless `over` says otherwise. */
export const create = (
  path: string,
  over: Partial<Pick<CreateRequest, 'data' | 'acl' | 'flags'>> = {},
): CreateRequest => ({ type: 'create2', path, data: '', acl: everyone, flags: 0, ...over });

export const remove = (path: string, version = -1): PartRequest => ({ type: 'delete', path, version });

export const setData = (path: string, version = -1, data = ''): PartRequest => ({
  type: 'setData',
  path,
  data,
  version,
});

export interface Sender {
  readonly session?: string;
  readonly ids?: readonly Identity[];
  readonly refused?: 'SESSIONEXPIRED' | 'SESSIONMOVED';
}

/** A server's tree, with what its leader has prepared and not applied. */
export class TestLeader {
  tree: DataTree = emptyTree();
  outstanding: Outstanding = nothingOutstanding;
  settings: ServiceSettings;
  readonly log: Transaction[] = [];

  constructor(given: ServiceSettings = settings) {
    this.settings = given;
  }

  /** Prepares a write and leaves it outstanding. */
  propose(request: WriteRequest, { session = 's', ids = [], refused }: Sender = {}): Transaction {
    const lastZxid = this.log.at(-1)?.zxid ?? this.tree.lastZxid;
    const prepared = prepare(
      { tree: this.tree, outstanding: this.outstanding, settings: this.settings, lastZxid },
      { request, session, cxid: 1, ids, refused: refused ?? null },
      1_000 + this.log.length,
    );
    this.outstanding = prepared.outstanding;
    this.log.push(prepared.transaction);
    return prepared.transaction;
  }

  /** Prepares a write and applies it. */
  write(request: WriteRequest, sender: Sender = {}): Application {
    const application = applyTransaction(this.tree, this.propose(request, sender));
    this.tree = application.tree;
    this.outstanding = nothingOutstanding;
    return application;
  }

  /** @returns The error of a write; `OK` if it has none. */
  error(request: WriteRequest, sender: Sender = {}): string {
    return this.write(request, sender).result.error;
  }
}
