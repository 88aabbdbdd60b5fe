/** Stories as the compiler sees them in a plain `const`. */
import type { Scenario } from './scenario.ts';

/** Each word is any text, each number any number, and each pair any list. */
type Widened<Value> = Value extends string
  ? string
  : Value extends number
    ? number
    : Value extends boolean
      ? boolean
      : Value extends readonly (infer Item)[]
        ? readonly Widened<Item>[]
        : { readonly [Key in keyof Value]: Widened<Value[Key]> };

/** A story with or without the type `Scenario`. Its words and numbers are checked when it is resolved. */
export type PlainStory = Scenario | Widened<Scenario>;

/** @returns The same object, for code that resolves it or only copies it. */
export const asScenario = (story: PlainStory): Scenario => story as Scenario;

/** A story that may name a `zooCfgFile` and sites, as a story file can. */
export interface WrittenStory extends Partial<Record<keyof Scenario, unknown>> {
  /** By name: ids, and patterns of host names such as `*.east.*`. Or one pattern that finds the names: `*.{site}.example`. */
  readonly sites?: string | Readonly<Record<string, number | string | readonly (number | string)[]>>;
  /** `site`, `leader`, `order`, or several of them. */
  readonly forEach?: string | readonly string[];
}

/** A story whose steps include a `roll`. */
export type Procedure = Omit<Widened<Scenario>, 'steps'> & {
  readonly steps: readonly (
    | PlainStory['steps'][number]
    | ({ readonly roll: unknown } & Record<string, unknown>)
  )[];
};
