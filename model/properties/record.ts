/** What is declared of a built-in property. Its file has one such record, and `all.ts` lists it. */
import { type Property, type PropertyDefinition, property } from '../../sim/index.ts';
import type { ZabProcess } from '../server/server.ts';
import type { Protected } from '../safetySteps.ts';
import type { DamageSentence, DamageKind } from './harm.ts';
import type { ZabObservation } from '../server/observation.ts';
import { type Guards, withGuards } from './guards/guard.ts';

export type PropertyRecord = RequiredProperty | Situation;

interface Described {
  /** Stored files have it, so a property that is renamed needs an entry in `scenarios/story/oldNames.ts`. */
  readonly name: string;
  readonly sentence: string;
  readonly check: Check;
  /** Local checks of single decisions of a server. They have their own headlines, and add no cases. */
  readonly guards?: Guards<unknown> | undefined;
}

/** What must be true, now or in the end. Its check returns `HELD` for each case that it judges, and null where there is none. */
export interface RequiredProperty extends Described {
  readonly mood: 'always' | 'eventually';
  readonly protects: Protected;
  readonly harm: DamageKind;
  /** The headline of a violation. */
  readonly damage: DamageSentence;
  /** How the answer of `run --fuzz` begins, before "if …"; by default, it says that the property is violated. */
  readonly consequence?: string;
  readonly about?: readonly Topic[];
}

/** What happens in some runs. */
interface Situation extends Described {
  readonly mood: 'sometimes';
  /** The bug without which no run reaches it. */
  readonly onlyWith?: string;
}

/** What analyses of a violation attend to. */
export type Topic =
  /** Committed data are lost: `diagnose` calls the run unsafe, and an explanation shows the acknowledgements behind the commit. */
  | 'loss'
  /** An explanation shows the answers to clients. */
  | 'answers'
  /** The evidence shows znodes instead of logs. */
  | 'trees'
  /** The evidence marks the transaction as removed. */
  | 'removal'
  /** The evidence marks what a server lacks. */
  | 'lag';

/** An event by the name that traces use; `docs/reference/events.md` has it in brackets. */
export type Watched =
  | ZabObservation['kind']
  | 'start'
  | 'boot'
  | 'kill'
  | 'exit'
  | 'powerOff'
  | 'pause'
  | 'resume'
  | 'hang'
  | 'clockChange'
  | 'diskFault'
  | 'linkCut'
  | 'linkHeal'
  | 'retransmitted'
  | 'messageHeld'
  | 'messageReleased'
  /** A wait of the story has reached its time limit. */
  | 'gaveUp'
  /** An operation on the disk has ended. */
  | `input ${'write' | 'save' | 'truncate' | 'remove'}`
  | 'fault'
  | 'command';

type CheckOf<Ghost, Known, Also> = Omit<
  PropertyDefinition<Ghost, ZabProcess, Known, Also>,
  'name' | 'mood' | 'countsCases' | 'watches'
> & { readonly watches: readonly Watched[] };

export type Check = CheckOf<unknown, unknown, unknown>;

/** Hides the types of the ghost and of shared knowledge, so that all checks fit in one list. */
export const check = <Ghost, Known = null, Also = null>(definition: CheckOf<Ghost, Known, Also>): Check =>
  definition;

const nothing = (): null => null;

/** A check without a ghost of its own. */
export const statelessCheck = <Known = null, Also = null>(
  definition: Omit<CheckOf<null, Known, Also>, 'init' | 'copy'>,
): Check => check({ init: nothing, copy: nothing, ...definition });

/** @returns What a run calls: it has none of the texts. */
export function propertyOf({ check: own, name, mood, guards }: PropertyRecord): Property<ZabProcess> {
  const definition = { ...own, name, mood, countsCases: mood !== 'sometimes' };
  return property(guards === undefined ? definition : withGuards(definition, guards));
}
