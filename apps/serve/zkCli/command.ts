/** What a command of the shell is made of. */
import type { CommandName } from '../../../scenarios/story/intervention/zkCli/syntax.ts';
import type { ZooKeeper } from '../../../clients/session/zooKeeper.ts';
import type { Typed } from '../../../scenarios/story/intervention/zkCli/parse.ts';

/** What commands act on. */
export interface Shell {
  /** @throws CommandError while there is no session. */
  readonly zooKeeper: ZooKeeper;
  readonly clients: {
    connect(server: string | null): Promise<void>;
    use(name: string, server: string | null): Promise<void>;
  };
  /** Of zablab. */
  readonly version: string;
  readonly history: History;
  /** Whether events are printed. */
  printsWatches: boolean;
  readonly print: (line: string) => void;
  /** Prints on standard error. */
  readonly complain: (line: string) => void;
  readonly execute: (line: string) => Promise<void>;
  /** @throws CommandError if the file cannot be read. */
  readonly readText: (path: string) => string;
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

/** What each command does. */
export type Commands = Readonly<Record<CommandName, (typed: Typed, shell: Shell) => Promise<void> | void>>;
