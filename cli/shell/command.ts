/** What a command of the shell is made of. */
import type { Clients } from './clients.ts';
import type { CommandName } from '../language/shellCommands.ts';
import type { ZooKeeper } from './client/zooKeeper.ts';
import { CommandError } from '../../scenarios/intervention/zkCli/parse.ts';
import type { Typed } from '../../scenarios/intervention/zkCli/parse.ts';

/** What commands act on. */
export interface Shell {
  /** @throws CommandError while there is no session. */
  readonly zooKeeper: ZooKeeper;
  readonly clients: Clients;
  readonly history: History;
  /** Whether events are printed. */
  printsWatches: boolean;
  readonly print: (line: string) => void;
  /** Prints on standard error. */
  readonly complain: (line: string) => void;
  readonly execute: (line: string) => Promise<void>;
  /** @param name - Of a command; null: all are listed. */
  help(name: string | null): void;
  quit(): void;
}

/** Lines by number. */
export interface History {
  readonly lines: readonly string[];
  /** Replaces the last line. */
  amend(line: string): void;
}

export interface Command {
  readonly name: CommandName;
  /** What follows the name, as the list of commands shows it. */
  readonly usage: string;
  /** Letters, a colon after those with a value. */
  readonly options?: string;
  /** Options of several letters, each with a value. */
  readonly longOptions?: readonly string[];
  /** How many arguments it needs. */
  readonly needs?: number;
  run(typed: Typed, shell: Shell): Promise<void> | void;
}

/** @returns The whole number that is the value of an option; `otherwise` without that option. */
export function numberOf(typed: Typed, option: string, otherwise: number): number {
  const text = typed.valueOf(option);
  if (text === null) return otherwise;
  const value = Number(text);
  if (/^[+-]?\d{1,10}$/.test(text) && Math.trunc(value) === (value | 0)) return value;
  throw new CommandError(`-${option} argument must be an int value`);
}
