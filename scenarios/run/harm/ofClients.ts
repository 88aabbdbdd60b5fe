/** What ZooKeeper allows, and applications often rule out. A run has one of these monitors only if it is played for it. */
import type { ZabProcess } from '../../../model/index.ts';
import { type RequestEvent, type Requests, requests } from '../../../model/client/outcomes/requests.ts';
import { type Property, property, type SeenObservation } from '../../../sim/index.ts';
import type { ZabRun } from '../runWith.ts';
import { type StaleRead, StaleReads } from '../staleReads.ts';
import { Holders, type TwoHolders } from '../twoHolders.ts';

export const clientGuarantees = ['two-lock-holders', 'stale-read'] as const;
export type ClientGuarantee = (typeof clientGuarantees)[number];

/** What stands in place of a property's name, also in capsules. */
export const propertyOfClients: Readonly<Record<ClientGuarantee, string>> = {
  'two-lock-holders': 'a lock has one holder',
  'stale-read': 'a read after sync is fresh',
};

export const isOfClients = ({ property: name }: { readonly property: string }): boolean =>
  Object.values(propertyOfClients).includes(name);

export type SeenByClients = { readonly row: number } & (
  | ({ readonly name: 'two-lock-holders' } & TwoHolders)
  | ({ readonly name: 'stale-read' } & StaleRead)
);

interface Ghost<Finder> {
  readonly finder: Finder;
  seen: SeenByClients | null;
}

function monitor<Finder extends { copy(): Finder }>(
  name: ClientGuarantee,
  begin: () => Finder,
  find: (
    finder: Finder,
    event: RequestEvent,
    seen: SeenObservation,
    view: Readonly<Requests>,
  ) => SeenByClients | null,
): Property<ZabProcess> {
  return property<Ghost<Finder>, ZabProcess, Requests>({
    name: propertyOfClients[name],
    mood: 'always',
    watches: requests.watches,
    knows: requests,
    init: () => ({ finder: begin(), seen: null }),
    copy: ({ finder, seen }) => ({ finder: finder.copy(), seen }),
    observe(ghost, seen, _states, view) {
      for (const event of view.latest) ghost.seen ??= find(ghost.finder, event, seen, view);
      return ghost.seen && { rows: [seen.row], values: {} };
    },
  });
}

export const clientMonitors: readonly Property<ZabProcess>[] = [
  monitor(
    'two-lock-holders',
    () => new Holders(),
    (holders, event, seen, view) => {
      const [two] = holders.note(event, seen, view);
      return two ? { name: 'two-lock-holders', row: seen.row, ...two } : null;
    },
  ),
  monitor(
    'stale-read',
    () => new StaleReads(),
    (reads, event, seen) => {
      const read = reads.note(event, seen);
      return read?.isAfterSync === true ? { name: 'stale-read', row: seen.row, ...read } : null;
    },
  ),
];

/** @param run - It has the monitor of this guarantee. */
export const seenByClients = (run: ZabRun, name: ClientGuarantee): SeenByClients | null =>
  (run.ghostOf(propertyOfClients[name]) as Ghost<unknown>).seen;
