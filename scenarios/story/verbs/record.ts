/** The record of a verb of stories. The validator, the schema, `--do`, searches, the shrinker, the docs and the page's menu read it. */
import type { DiskFault, Fault } from '../../../sim/index.ts';
import type { Path } from '../../text/mistakes/scenarioError.ts';
import type { ButtonName, FaultName } from '../../text/narration/faults.ts';
import type { Time } from '../authored/values.ts';
import type { Fields, Part } from '../intervention/parts.ts';
import type { Cast } from '../resolve/servers.ts';
import type { Shape } from '../shape/shape.ts';
import type { Drawing } from './drawing.ts';
import type { Preconditions } from './preconditions.ts';

export type VerbGroup = 'process' | 'link' | 'message' | 'disk' | 'client';

/** A part of a line of `--do`. */
export interface Written {
  readonly part: Part;
  /** The word before its value; null if the value needs none. */
  readonly key: string | null;
  /** It stands at its place after the verb. The others follow in any order. */
  readonly isPlaced?: true;
}

/** How the value of a key is written in a line of `--do`. */
export type Writing = (key: string) => readonly Written[];

type PartOf = (key: string) => Part;

/** `apart 100ms`. */
export const named =
  (partOf: PartOf): Writing =>
  (key) => [{ key, part: partOf(key) }];
/** `torn`. */
export const bare =
  (partOf: PartOf): Writing =>
  (key) => [{ key: null, part: partOf(key) }];
/** The `50ms` of `slowDisk 2 50ms`. */
export const placed =
  (partOf: PartOf): Writing =>
  (key) => [{ key: null, part: partOf(key), isPlaced: true }];

/** A key of a step beside its verb. Verbs that have the same key share its field. */
export interface Field<Value = unknown, IsRequired extends boolean = boolean> {
  readonly shape: Shape;
  readonly description: string;
  readonly written: Writing;
  readonly isRequired: IsRequired;
  /** The other field without which it means nothing. */
  readonly beside?: string;
  /** Never set: it carries the type. */
  readonly value?: Value;
}

export const field = <Value>(
  declared: Pick<Field, 'shape' | 'written' | 'description'>,
): Field<Value, false> => ({
  ...declared,
  isRequired: false,
});

export const required = <Value>(optional: Field<Value>): Field<Value, true> => ({
  ...optional,
  isRequired: true,
});

/** Where a step stands. */
export interface Place {
  readonly cast: Cast;
  /** Of the step. */
  readonly path: Path;
  readonly verb: string;
  readonly step: Fields;
}

/** What follows the verb: `Authored` in a story, and `Whom` once it is checked against the ensemble. */
export interface Argument<Authored = unknown, Whom = unknown> {
  readonly kind: /** One or more servers, each affected separately. */
    | 'servers'
    /** The same, where searches draw only ids. */
    | 'ids'
    /** Servers that are affected together. */
    | 'members'
    | 'server'
    | 'pair'
    | 'sides'
    | 'client'
    | 'name'
    /** An object with what a client asks for. */
    | 'request';
  readonly shape: Shape;
  /** Null: a line cannot express it. */
  readonly written: Writing | null;
  /** Of the keys of an object. */
  readonly descriptions?: Readonly<Record<string, string>>;
  /** @throws ScenarioError if the story has no such server or client. */
  resolve(authored: Authored, place: Place): Whom;
}

type FieldsByKey = Readonly<Record<string, Field>>;
type ValueOf<Of> = Of extends Field<infer Value> ? Value : never;

export type Values<Of> = {
  readonly [Key in keyof Of as Of[Key] extends Field<unknown, true> ? Key : never]: ValueOf<Of[Key]>;
} & {
  readonly [Key in keyof Of as Of[Key] extends Field<unknown, true> ? never : Key]?: ValueOf<Of[Key]>;
};

export interface Lasting {
  /** How long, until it is undone. */
  readonly for?: Time;
}

/** What follows the verb, the other keys, and a step that must follow the end. */
type Drawn<Authored, Keys> = readonly [Authored, Keys?, Fields?];

/** How searches draw a fault. They expect ZooKeeper to recover from it. */
export interface Draw<Authored = unknown, Keys = object> {
  readonly forms: readonly ((drawing: Drawing) => Drawn<Authored, Keys>)[];
  /** For a client's fault: at a write, at any request, after a reply, or at either. */
  readonly aim?: 'write' | 'request' | 'reply' | 'either';
  /** The longest that it may last. */
  readonly msMax?: number;
}

/** A run reports these violations as it does all others, but names the fault as their cause. */
export interface Violations {
  /** By their names. */
  readonly properties: readonly string[];
  /** The kinds of its faults, by which a run knows the verb. */
  readonly by: readonly DiskFault['kind'][];
  /** Lines of `--do` that lose the write that three servers have answered at 1 s. A test plays them. */
  readonly shownBy: readonly string[];
}

interface Declared<Authored, Whom, Of, Effect, More> {
  readonly group: VerbGroup;
  /** For editors and `docs/reference/verbs.md`. */
  readonly description: string;
  /** The rest of a line of `--do` for three servers. The docs show it, and a test plays it. */
  readonly example: string;
  readonly takes: Argument<Authored, Whom>;
  readonly fields: Of;
  /** Fields of which a step has at least one. */
  readonly someOf?: readonly string[];
  /** Faults of the kernel. What each kind of them hinders is in `sim/faults/fault.ts`. */
  readonly effect: (whom: Whom, values: Values<Of>, place: Place) => readonly Effect[];
  /** What ZooKeeper does not promise after this fault; by default, it promises all. */
  readonly violates?: Violations;
  /** Lines of `--do` without which its example, at 2 s, shows no effect. A test plays them. */
  readonly trial?: readonly string[];
  /** When menus and `help` offer it. */
  readonly possible: Preconditions;
  /** The label of a button in the page's menu of a server; null if it has a control of its own there, or none. */
  readonly button: ButtonName | null;
  /** Null: no search draws it by itself. */
  readonly draw: Draw<Authored, Values<Of> & More> | null;
  /** What it adds to the complexity of a story, from 0 to 50. The shrinker prefers light verbs. */
  readonly weight: number;
  /** What the shrinker tries in its place, the simplest first. Keys that are undefined are left out. */
  readonly simpler: (
    authored: Authored,
    values: Values<Of> & More & { readonly on?: string },
    ids: readonly number[],
  ) => readonly Fields[];
}

interface End<Effect> {
  /** The verbs that undo it. */
  readonly by: readonly FaultName[];
  /** What `for` does to each of its faults. */
  of(fault: Effect): Fault;
}

/** `Authored` and `Keys` are the types of its steps. */
export interface Verb<Authored = unknown, Keys = unknown>
  extends Declared<unknown, unknown, FieldsByKey, Fault, Fields> {
  readonly end: End<Fault> | null;
  /** Never set: it carries the types. */
  readonly types?: { readonly authored: Authored; readonly keys: Keys };
}

/** A verb that does not take `for`. */
export const verb = <Authored, Whom, Of extends FieldsByKey>(
  declared: Declared<Authored, Whom, Of, Fault, unknown>,
): Verb<Authored, Values<Of>> => erased({ ...declared, end: null });

/** A verb that `for` can undo. */
export const verbWithEnd = <Authored, Whom, Of extends FieldsByKey, Effect extends Fault>(
  declared: Declared<Authored, Whom, Of, Effect, Lasting> & { readonly end: End<Effect> },
): Verb<Authored, Values<Of> & Lasting> => erased(declared);

/** Readers get steps that have been checked against the record, so they need not know its types. */
const erased = <Authored, Keys>(declared: object): Verb<Authored, Keys> => declared as Verb<Authored, Keys>;

type Flat<Of> = { [Key in keyof Of]: Of[Key] };

/** The steps that these verbs make, without their moments. */
export type StepsOf<Verbs> = {
  [Name in keyof Verbs]: Verbs[Name] extends Verb<infer Authored, infer Keys>
    ? Flat<{ readonly [Key in Name]: Authored } & Keys>
    : never;
}[keyof Verbs];

export const nothingSimpler = (): readonly Fields[] => [];
