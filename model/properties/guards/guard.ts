/**
 * Local checks of the guards of the protocol. Each judges what one server has sent or stored by what it had received, and calls none of
 * the rule's code. A wrong guard often does harm only after a second race, so the properties of the whole ensemble rarely notice it.
 */
import type { PropertyDefinition, SeenObservation } from '../../../sim/index.ts';
import { type Call, lastCall } from '../../../sim/replay/lastCall.ts';
import { isAnyInjected, isOn, type VariantName } from '../../bugs/variants.ts';
import type { ZabObservation } from '../../server/observation.ts';
import { asServer, type Server, type ZabProcess } from '../../server/server.ts';
import type { ZabVocabulary } from '../../server/vocabulary.ts';
import { type ByProcess, setFor } from '../byProcess.ts';
import { isBrokenByBug } from './brokenByBugs.ts';
import type { GuardName } from './sentences.ts';

export type Of<Kind> = Extract<ZabObservation, { readonly kind: Kind }>;
export type ZabCall = Call<ZabVocabulary>;
export type Checked = Readonly<Server>;

/** The guard that a server has broken, with the values for its sentence; null if it has broken none. */
export type Broken = Readonly<{ guard: GuardName; what?: GuardName; [key: string]: unknown }> | null;

/** `Known` is what the checks remember of one server. The state of the server is that after the event. */
export interface Guards<Known = never> {
  readonly watches: readonly string[];
  /** An injected bug replaces a rule on purpose, and its run goes on to the harm. So such a run is judged only if its bug is this one. */
  readonly bug?: VariantName;
  judge(this: void, seen: SeenObservation, server: Checked, call: ZabCall, known?: Known): Broken;
  /** Called after `judge`. */
  remember?(this: void, seen: SeenObservation, server: Checked, known?: Known): Known | undefined;
}

type Definition = PropertyDefinition<unknown, ZabProcess, unknown, unknown>;

interface Ghost {
  readonly own: unknown;
  readonly known: ByProcess<unknown>;
}

/** @returns A property without deadlines that is also violated when a server breaks one of these guards. */
export function withGuards(own: Definition, guards: Guards<unknown>): Definition {
  const watches = [...new Set([...own.watches, ...guards.watches])];
  // Tuned: read once, because the records have different shapes.
  const { judge, remember, bug } = guards;
  const observe = own.observe.bind(own);
  const readers = new Map(
    watches.map((kind) => [
      kind,
      { isOwn: own.watches.includes(kind), isGuarded: guards.watches.includes(kind) },
    ]),
  );
  return {
    ...own,
    watches,
    init: (): Ghost => ({ own: own.init(), known: [] }),
    copy: (ghost: Ghost): Ghost => ({ own: own.copy(ghost.own), known: ghost.known.slice() }),
    forget: (ghost: Ghost, before, gone) => own.forget?.(ghost.own, before, gone),
    observe(ghost: Ghost, seen, states, known, also) {
      const reader = readers.get(seen.kind);
      const finding = reader?.isOwn === true ? observe(ghost.own, seen, states, known, also) : null;
      if (reader?.isGuarded !== true || (finding !== null && finding.isHeld !== true)) return finding;
      const server = asServer(states.stateOf(seen.process));
      const call = lastCall<ZabVocabulary>(states);
      if (server === null || call === undefined) return finding;
      if (isAnyInjected(server.config) && (bug === undefined || !isOn(server.config, bug))) return finding;
      const before = server.id < ghost.known.length ? ghost.known[server.id] : undefined;
      const broken = judge(seen, server, call, before);
      if (remember !== undefined) setFor(ghost.known, server.id, remember(seen, server, before));
      if (broken === null || isBrokenByBug(server.config, broken.what ?? broken.guard)) return finding;
      return { rows: [seen.row], values: { server: seen.process, ...broken } };
    },
  };
}
