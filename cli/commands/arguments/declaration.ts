/** The declaration of a command. Its parser, its help, its reference page and the types of its action follow from it. */
import type { TextsOf } from '../../../scenarios/text/catalogue.ts';
import { translated } from '../../../scenarios/text/translated.ts';
import type { Context } from '../../terminal/context.ts';
import type { FileKinds } from '../../../scenarios/story/syntax/fileKinds.ts';
import type { CliMessage } from '../../terminal/language/message.ts';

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

export const flag = (text: string) => ({ kind: 'flag', text }) as const;

/** @param value - Its placeholder in the help. @param example - Printed when the value is missing. */
export const valued = (value: string, example: string, text: string) =>
  ({ kind: 'valued', value, example, text }) as const;

/** An option whose values are collected. Any other option is refused if it has two values. */
export const repeated = (value: string, example: string, text: string) =>
  ({ kind: 'repeated', value, example, text }) as const;

/** An option that works for saved commands, and is not in the help. */
export const unlisted = <Listed>(option: Listed) => ({ ...option, isUnlisted: true }) as const;

type Option = (ReturnType<typeof flag> | ReturnType<typeof valued> | ReturnType<typeof repeated>) & {
  readonly isUnlisted?: true;
};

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
