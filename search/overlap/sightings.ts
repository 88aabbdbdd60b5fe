/** What clients see at the side of an old leader, while a newer one is established. */
import type { EnsembleConfig, ZabProcess } from '../../model/index.ts';
import { CONFIG_PATH } from '../../model/configuration/membership.ts';
import { type ClientRequest, writtenPaths } from '../../model/client/outcomes/replies.ts';
import {
  type Pending,
  type RequestEvent,
  type Requests,
  requests,
} from '../../model/client/outcomes/requests.ts';
import { type ProcessId, type Property, property, type SeenObservation } from '../../sim/index.ts';
import { clientLabel } from '../../scenarios/run/narration/processes.ts';
import type { ZabStates } from '../../scenarios/run/serverFacts.ts';
import { type StaleRead, StaleReads } from '../../scenarios/run/staleReads.ts';
import { Holders, type Party, type TwoHolders } from '../../scenarios/run/twoHolders.ts';
import { type SightingKind, sightingKinds } from './facts.ts';
import { sidesIn } from './leaders.ts';
import { DATA, LOCK, WRITER } from './variation.ts';

export type Sighting = { readonly row: number } & (
  | { readonly kind: 'staleRead' | 'staleAfterSync' | 'oldMembers'; readonly read: StaleRead }
  | ({ readonly kind: 'twoHolders' } & TwoHolders)
  /** `lostUs`: when the client learned that no answer will come. */
  | {
      readonly kind: 'unansweredWrite';
      readonly path: string;
      readonly asked: Party;
      readonly lostUs: number;
    }
);

type Answer = Extract<RequestEvent, { readonly kind: 'answered' }>;

const pathOf = (request: ClientRequest): string | null => ('path' in request ? request.path : null);

/** Follows one run of a variation, which cannot be forked. */
export class Sightings {
  readonly watcher: Property<ZabProcess>;
  private readonly scenario: { readonly run: { readonly ensemble: EnsembleConfig } };
  private readonly stale = new StaleReads();
  private readonly found = new Map<SightingKind, Sighting>();
  private readonly chances = new Set<SightingKind>();
  /** The requests that were sent to the old side: their servers, and what each can show. */
  private readonly sent = new Map<
    Pending,
    { readonly server: ProcessId; readonly kind: SightingKind | null }
  >();
  /** The paths that the client of the new side has changed. */
  private readonly changed = new Set<string>();
  private readonly holders = new Holders();

  constructor(ensemble: EnsembleConfig) {
    this.scenario = { run: { ensemble } };
    this.watcher = property<null, ZabProcess, Requests>({
      name: 'sightings of clients',
      mood: 'sometimes',
      watches: requests.watches,
      init: () => null,
      copy: () => null,
      knows: requests,
      observe: (_ghost, seen, states, view) => {
        for (const event of view.latest) {
          this.note(event, seen, states);
          for (const two of this.holders.note(event, seen, view))
            if (isOnOldSide(two.first.server, states))
              this.see({ kind: 'twoHolders', row: seen.row, ...two });
        }
        return null;
      },
    });
  }

  /** The first of each kind. */
  get seen(): readonly Sighting[] {
    return sightingKinds.flatMap((kind) => this.found.get(kind) ?? []);
  }

  /** The kinds for which the request that would show them was made in time, and has come to its end. */
  get tried(): readonly SightingKind[] {
    return sightingKinds.filter((kind) => this.chances.has(kind) || this.found.has(kind));
  }

  private note(event: RequestEvent, seen: SeenObservation, states: ZabStates): void {
    const read = this.stale.note(event, seen);
    const { client } = event.caller;
    if (event.kind === 'session' || event.kind === 'notified') return;
    const { pending } = event;
    if (event.kind === 'asked') return this.noteAsked(event, pending, states);
    const { server, kind: tried = null } = this.sent.get(pending) ?? {};
    this.sent.delete(pending);
    if (tried !== null) this.chances.add(tried);
    const { row, atUs } = seen;
    const [path] = writtenPaths(pending.request);
    if (event.kind === 'answered') this.noteAnswer(event, states);
    else if (server !== undefined && path !== undefined)
      this.see({
        kind: 'unansweredWrite',
        row,
        path,
        asked: { client, server, atUs: pending.atUs },
        lostUs: atUs,
      });
    if (read === null || read.server !== server) return;
    const kind = read.path === CONFIG_PATH ? 'oldMembers' : read.isAfterSync ? 'staleAfterSync' : 'staleRead';
    this.see({ kind, row, read });
  }

  private noteAsked({ caller }: RequestEvent, pending: Pending, states: ZabStates): void {
    if (caller.connectedUs === null || !isOnOldSide(caller.server, states)) return;
    this.sent.set(pending, { server: caller.server, kind: this.shownBy(pending.request) });
  }

  private shownBy(request: ClientRequest): SightingKind | null {
    if (writtenPaths(request).length > 0) return 'unansweredWrite';
    if (!this.changed.has(pathOf(request) ?? '')) return null;
    if (request.type === 'sync') return 'staleAfterSync';
    return pathOf(request) === DATA ? 'staleRead' : 'oldMembers';
  }

  private noteAnswer({ caller: { client }, answered }: Answer, states: ZabStates): void {
    const { request, reply } = answered;
    if (reply.error !== 'OK') return;
    const name = clientLabel(this.scenario, client);
    const isTaken = writtenPaths(request).includes(LOCK);
    if (name !== WRITER) return;
    if (request.type === 'reconfig' || request.type === 'setData')
      this.changed.add(pathOf(request) ?? CONFIG_PATH);
    if (pathOf(request) !== LOCK) return;
    // It has found the lock taken, and waits for it.
    if (!isTaken && sidesIn(states).length > 1) this.chances.add('twoHolders');
  }

  private see(sighting: Sighting): void {
    if (!this.found.has(sighting.kind)) this.found.set(sighting.kind, sighting);
  }
}

const isOnOldSide = (id: ProcessId, states: ZabStates): boolean =>
  sidesIn(states)
    .slice(0, -1)
    .some(({ server, followers }) => server === id || followers.includes(id));
