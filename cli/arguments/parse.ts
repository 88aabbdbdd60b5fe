/** Reads a command line as the declaration of its command describes it. */
import { suggest } from '../../scenarios/text/suggest.ts';
import { InputError } from '../terminal/errors.ts';
import { type Declaration, optionName, type Options, type Values } from './declaration.ts';
import { ensembleOptions, globalOptions } from './sharedOptions.ts';
import { conflict } from './values.ts';

export const isOption = (word: string): boolean => word.startsWith('-') && word !== '-';

/**
 * @param argv - The words after `zablab`, without the name of the command.
 * @param all - All commands, for the error about an option of another one.
 * @throws InputError if an option is unknown, or if there are too few or too many arguments.
 */
export function parse(
  argv: readonly string[],
  command: Declaration,
  all: readonly Declaration[],
): { readonly words: readonly string[]; readonly options: Values<Options> } {
  const { max = 0, missing, withSteps, isCommandLine = false } = command.argument ?? {};
  const declared = Object.entries<Options[string]>({ ...command.options, ...globalOptions });
  const words: string[] = [];
  const options: Record<string, boolean | string | readonly string[]> = {};
  const rest = [...argv];
  for (let word = rest.shift(); word !== undefined && word !== '--'; word = rest.shift()) {
    const [name = '', attached] = word.split(/=(.*)/s);
    const [key = '', option] = declared.find(([one]) => optionName(one) === name) ?? [];
    if (option === undefined) {
      if (isOption(word) && !(isCommandLine && words.length > 0)) throw misplacedOption(word, command, all);
      words.push(word);
    } else if (option.kind === 'flag') {
      if (attached !== undefined)
        throw new InputError({ id: 'wrong.optionWithValue', params: { option: name } });
      options[key] = true;
    } else {
      const value = attached ?? rest.shift();
      // In `--trace --json`, the name of the file is missing.
      if (value === undefined || (option.writes !== undefined && attached === undefined && isOption(value)))
        throw new InputError({
          id: 'wrong.optionWithoutValue',
          params: { option: name, example: option.example },
        });
      const before = options[key];
      if (typeof before === 'string' && before !== value && key !== 'lang')
        throw new InputError({ id: 'wrong.optionTwice', params: { option: name } });
      options[key] =
        option.kind === 'valued' ? value : [...(typeof before === 'object' ? before : []), value];
    }
  }
  words.push(...rest);
  const argument = words[max];
  if (argument !== undefined)
    throw new InputError({
      id: 'wrong.tooManyArguments',
      params: { command: command.name, argument, expected: max },
    });
  if (words.length === 0 && withSteps !== undefined && 'do' in options) words.push(withSteps);
  if (words.length === 0 && missing !== undefined) throw new InputError(missing);
  // A command with a `--set` of its own compares with it.
  if (command.options['set'] === ensembleOptions.set) requireOneValue(options);
  return { words, options };
}

/** @throws InputError if a setting has an option of its own, and `--set` gives it another value. */
function requireOneValue(options: Values<Options>): void {
  for (const setting of typeof options['set'] === 'object' ? options['set'] : []) {
    const [key = '', value] = setting.split(/=(.*)/s).map((part) => part.trim());
    // A remedy is the typed command with `--set release=…` after it.
    if (key !== 'release' && typeof options[key] === 'string' && options[key] !== value)
      throw conflict(optionName(key), `--set ${key}`);
  }
}

const namesOf = (command?: Declaration): readonly string[] =>
  Object.keys(command?.options ?? {}).map(optionName);

/** @returns The error for an option that is before its command, belongs to other commands, or does not exist. */
export function misplacedOption(
  word: string,
  command: Declaration | undefined,
  all: readonly Declaration[],
): InputError {
  const [option = ''] = word.split('=');
  const others = all.filter((one) => namesOf(one).includes(option)).map(({ name }) => name);
  if (command !== undefined && others.length > 0) {
    const params = { option, command: command.name, others };
    return new InputError(
      others.includes(command.name)
        ? { id: 'wrong.optionTooEarly', params }
        : { id: 'wrong.optionOfOthers', params },
    );
  }
  const suggestion = suggest(option, [...namesOf(command), '--lang', '--help', '--version']);
  return new InputError({ id: 'wrong.option', params: { option, suggestion } });
}
