/** The declaration of a command. Its parser, its help, its reference page and the types of its action follow from it. */
import type { TextsOf } from '../../scenarios/text/catalogue.ts';
import { translated } from '../../scenarios/text/translated.ts';
import type { Context } from '../terminal/context.ts';
import type { FileKinds } from '../../scenarios/story/syntax/fileKinds.ts';
import type { OutputKind } from '../files/outputKinds.ts';
import type { CliMessage } from '../terminal/language/message.ts';

/** What is typed, and what it means. A list of pairs, if the first column is translated too. */
export type Rows = Readonly<Record<string, string>> | readonly (readonly [term: string, meaning: string])[];

export interface Section {
  readonly heading: string;
  readonly rows: Rows;
}

/** The type of the translation of a declaration, or of a part of one. */
export type Help<Declared> = TextsOf<
  Declared,
  'title' | 'usage' | 'text' | 'examples' | 'notes' | 'exitCodes'
>;

/** @param option - As typed, for messages. @throws An input error if the word is not such a value. */
export type Reader<Value> = (word: string, option: string) => Value;

/** `values.ts` applies them. Other options are named by their keys. */
export interface Rules {
  /** Its type and its range; by default any text. */
  readonly read?: Reader<unknown>;
  readonly needs?: string;
  readonly excludes?: readonly string[];
  /** The kinds of input that take it; by default all. `model`: no file. `clients`: that profile. `command`: of `--exec`. */
  readonly inputs?: readonly ('model' | 'clients' | 'story' | 'program' | 'command')[];
  /** `run`: each command that repeats a run has it. `search`: it selects or judges the runs. */
  readonly determines?: 'run' | 'search';
  /** It names an output file, which may exist only if it is empty or of one of these kinds. */
  readonly writes?: readonly OutputKind[];
  /** It works for saved commands, and is not in the help. */
  readonly isUnlisted?: true;
}

type With<Own, Kind, Texts extends string> = NoInfer<Own> & Readonly<{ kind: Kind } & Record<Texts, string>>;

export const flag = <const Own extends Rules = object>(
  text: string,
  rules = {} as Own,
): With<Own, 'flag', 'text'> => ({ kind: 'flag', text, ...rules });

const withValue =
  <Kind>(kind: Kind) =>
  /** @param value - Its placeholder in the help. @param example - Printed when the value is missing. */
  <const Own extends Rules = object>(
    value: string,
    example: string,
    text: string,
    rules = {} as Own,
  ): With<Own, Kind, 'value' | 'example' | 'text'> => ({ kind, value, example, text, ...rules });

export const valued = withValue('valued' as const);

/** An option whose values are collected. Any other option is refused if it has two values. */
export const repeated = withValue('repeated' as const);

type Option = Rules & { readonly text: string } & (
    | { readonly kind: 'flag'; readonly value?: never }
    | { readonly kind: 'valued' | 'repeated'; readonly value: string; readonly example: string }
  );

export type Options = Readonly<Record<string, Option>>;

/** `maxRounds` is typed as `--max-rounds`. */
export const optionName = (key: string): string => `--${key.replaceAll(/[A-Z]/g, '-$&').toLowerCase()}`;

export interface Declaration {
  readonly name: string;
  readonly title: string;
  /** The part of the manual that describes it. */
  readonly group: 'start' | 'learn' | 'test' | 'operate' | 'find';
  readonly argument?: {
    readonly usage: string;
    readonly max: number;
    /** The error if none is given. Without it the argument is optional. */
    readonly missing?: CliMessage;
    /** The story to which `--do` adds its steps if none is given. */
    readonly withSteps?: string;
    readonly takes?: FileKinds;
    /** The arguments are a command with options of its own: `zablab shell ls -s /`. */
    readonly isCommandLine?: true;
  };
  readonly options: Options;
  readonly examples: Rows;
  readonly notes?: readonly Section[];
  /** Those that mean more here than the main help page says. */
  readonly exitCodes?: Rows;
}

interface ValueByKind {
  readonly flag: boolean;
  readonly valued: string;
  readonly repeated: readonly string[];
}

/** The values of options, as typed. */
export type Values<Declared extends Options> = {
  readonly [Key in keyof Declared]?: ValueByKind[Declared[Key]['kind']];
};

export type OptionsOf<Declared extends Declaration> = Values<Declared['options']> & {
  readonly lang?: string;
};

/** The arguments of a command that needs at least one. */
export type Words = readonly [string, ...string[]];

type ArgumentsOf<Declared extends Declaration> = Declared['argument'] extends { readonly missing: object }
  ? Words
  : readonly string[];

/** @returns The exit code. */
type Action<Declared extends Declaration> = (
  words: ArgumentsOf<Declared>,
  options: OptionsOf<Declared>,
  context: Context,
) => number | Promise<number>;

export interface Command extends Declaration {
  readonly inChinese: () => Declaration;
  readonly load: () => Promise<Action<Declaration>>;
}

export const commandOf = <Declared extends Declaration>(
  declaration: Declared,
  chinese: NoInfer<Help<Declared>>,
  load: () => Promise<Action<NoInfer<Declared>>>,
): Command => ({
  ...declaration,
  inChinese: () => translated(declaration, chinese),
  // The parser passes only what the declaration allows.
  load: load as unknown as Command['load'],
});
