/**
 * Finds two holders of an ephemeral znode, such as a lock: one client creates it while the one that created it before has not given it
 * up, and takes its own session for connected. ZooKeeper allows this, so it is no property.
 */
import { writtenPaths } from '../../model/client/outcomes/replies.ts';
import { ofSession, type RequestEvent, type Requests } from '../../model/client/outcomes/requests.ts';
import type { ProcessId, SeenObservation } from '../../sim/index.ts';
import { writesAnsweredIn } from './answeredWrites.ts';

export interface Party {
  readonly client: ProcessId;
  readonly server: ProcessId;
  readonly atUs: number;
}

/** `first.server`: the one to which it is connected when the second gets the znode. */
export interface TwoHolders {
  readonly path: string;
  readonly first: Party;
  readonly second: Party;
}

/** Follows one run. */
export class Holders {
  private byPath = new Map<string, { readonly session: string; readonly atUs: number }>();

  copy(): Holders {
    const other = new Holders();
    other.byPath = new Map(this.byPath);
    return other;
  }

  /** @param view - It has noted this row. @returns The znodes that get their second holder there. */
  note(event: RequestEvent, seen: SeenObservation, view: Readonly<Requests>): readonly TwoHolders[] {
    const { client, session } = event.caller;
    if (event.kind === 'asked') {
      const { request } = event.pending;
      // Its reply may be lost.
      const parts = request.type === 'multi' ? request.parts : [request];
      const deleted = parts.filter(({ type }) => type === 'delete').flatMap(writtenPaths);
      for (const path of request.type === 'closeSession' ? this.byPath.keys() : deleted)
        if (this.byPath.get(path)?.session === session) this.byPath.delete(path);
    }
    if (event.kind !== 'answered') return [];
    const { atUs } = seen;
    return writesAnsweredIn(seen).flatMap(({ type, path, ephemeral }) => {
      if (type === 'set') return [];
      const before = this.byPath.get(path);
      this.byPath.delete(path);
      if (!ephemeral || session === null) return [];
      this.byPath.set(path, { session, atUs });
      if (before === undefined || before.session === session) return [];
      const holder = ofSession(view, before.session).find(
        ({ caller }) => caller.connectedUs !== null,
      )?.caller;
      if (holder === undefined) return [];
      const first = { client: holder.client, server: holder.server, atUs: before.atUs };
      return [{ path, first, second: { client, server: event.answered.server, atUs } }];
    });
  }
}
